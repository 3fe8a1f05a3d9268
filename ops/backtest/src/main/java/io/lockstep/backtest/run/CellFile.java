package io.lockstep.backtest.run;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Restricts a cell to the instruments of the data. Shards and strategies on other instruments are left out. */
public final class CellFile {
    private CellFile() {}

    /** @throws IOException if the file is invalid, or no strategy of it can run on the data */
    public static CellConfig load(Path file, List<FeedInstrument> instruments) throws IOException {
        return fit(read(file), instruments);
    }

    public static CellConfig read(Path file) throws IOException {
        try {
            return CellConfig.load(file, List.of());
        } catch (RuntimeException e) {
            throw new IOException("--cell " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * @param instruments of the data, whose ids replace those of the cell
     * @throws IOException if no strategy of the cell can run on the data
     */
    public static CellConfig fit(CellConfig cell, List<FeedInstrument> instruments) throws IOException {
        final Map<Integer, Integer> numbers = new HashMap<>();
        final List<CellConfig.Instrument> known = new ArrayList<>();
        for (final FeedInstrument each : instruments) {
            known.add(new CellConfig.Instrument(each.instrumentId(), each.venue(), each.symbol()));
            for (final CellConfig.Instrument wanted : cell.instruments()) {
                if (wanted.venue() == each.venue() && wanted.symbol().equals(each.symbol())) {
                    numbers.put(wanted.id(), each.instrumentId());
                }
            }
        }
        final List<CellConfig.Shard> shards = new ArrayList<>();
        final Set<Integer> ids = new HashSet<>();
        for (final CellConfig.Shard shard : cell.shards()) {
            final Integer number = numbers.get(shard.instrumentId());
            if (number != null && shard.positionSide() != PositionSide.NET) {
                throw new IOException("shard " + shard.id() + " has position-side = " + shard.positionSide()
                        + ", but backtests do not simulate hedge mode. Use one shard without position-side");
            } else if (number != null) {
                shards.add(new CellConfig.Shard(
                        shard.id(), shard.accountId(), number, shard.limits(), PositionSide.NET, shard.leverage()));
                ids.add(shard.id());
            }
        }
        final List<CellConfig.Strategy> strategies = cell.strategies().stream()
                .filter(each -> ids.containsAll(each.shardIds()))
                .toList();
        if (strategies.isEmpty()) {
            throw new IOException(
                    "no strategy of the cell can run on this data: the cell trades "
                            + names(cell.instruments()) + ", but the data has " + names(known)
                            + ". Add the missing instruments to --source, or set the market of the files with --market. A folder named after an exchange assigns its files to it");
        }
        return new CellConfig(known, shards, strategies);
    }

    private static String names(List<CellConfig.Instrument> instruments) {
        return instruments.stream()
                .map(each -> each.symbol() + " (" + each.venue() + ")")
                .collect(Collectors.joining(", "));
    }
}
