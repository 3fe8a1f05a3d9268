package io.lockstep.benchmarks.cell;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellFiles;
import io.lockstep.cell.Harness;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cell with a spot market and a perpetual for each of many synthetic coins, and a market maker on every instrument. */
record ScaleCell(int instruments, int accounts) {
    /** The market also plays while the cell starts. */
    private static final int START_SECONDS = 60;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final CellConfig.Limits LIMITS =
            new CellConfig.Limits("1", "10000", 10_000, "10", 50, SECOND_NS, 10 * SECOND_NS, 5 * SECOND_NS);

    /** Writes the cell file, and a market of {@code rate} events a second that lasts for {@code seconds} after the start. */
    Cell.Plan plan(Harness harness, int rate, int seconds, Path directory) throws IOException {
        final List<String> coins = new ArrayList<>(List.of("BTC", "ETH"));
        IntStream.range(2, instruments / 2).forEach(coin -> coins.add("C" + coin));
        final String source =
                coins.stream().map(coin -> coin + "USDT").collect(Collectors.joining(",", "synthetic:", ""));
        final String recordings =
                EncodedMarket.write(source, rate, START_SECONDS + seconds, directory.resolve("market"));
        final String name = CellFiles.save(config(coins), Files.createDirectories(directory));
        return new Cell.Plan(new Cell.Market(recordings, "1", 1), name, 1).with(harness);
    }

    private CellConfig config(List<String> coins) {
        // Each side requotes at most this often, which bounds the cell at 50 orders a second.
        final String interval = 40 * instruments + "ms";
        final List<CellConfig.Instrument> listed = new ArrayList<>();
        final List<CellConfig.Shard> shards = new ArrayList<>();
        final List<CellConfig.Strategy> strategies = new ArrayList<>();
        for (int id = 0; id < instruments; id++) {
            final var venue = id % 2 == 0 ? VenueRegistry.DEFAULT.spot() : VenueRegistry.DEFAULT.perpetual();
            listed.add(new CellConfig.Instrument(id, venue, coins.get(id / 2) + "USDT"));
            shards.add(new CellConfig.Shard(id, id % accounts, id, LIMITS));
            final Map<String, String> parameters = Map.of(
                    "quantityLots",
                    "0.02",
                    "maxPositionLots",
                    "1",
                    "halfSpreadPpm",
                    "50",
                    "requotePpm",
                    "1",
                    "requoteIntervalNs",
                    interval);
            strategies.add(
                    new CellConfig.Strategy(id + 1, "maker-" + id, "market-maker", List.of(id), true, parameters));
        }
        return new CellConfig(listed, shards, strategies);
    }
}
