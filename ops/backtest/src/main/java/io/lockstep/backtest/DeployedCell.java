package io.lockstep.backtest;

import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.venue.exchange.order.Fees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a backtest takes from a deployment file.
 *
 * @param cell its instruments, shards and limits, as the next {@code apply} would set them
 * @param fees those of the paper venue
 * @param walletUnits the paper venue's starting balances by asset, in 10^-8 of it
 */
public record DeployedCell(
        CellConfig cell, List<Entry> entries, PerExchange<Fees> fees, PerExchange<Map<String, Long>> walletUnits) {
    /** The module that reads deployment files implements this. */
    public interface Reader {
        DeployedCell read(Path file) throws IOException;
    }

    /**
     * A strategy or bot, by its name in the file.
     *
     * @param copies its strategies in the cell. Only an included strategy can have several
     * @param bot null for a Java strategy
     * @param jars empty for a bot or an included strategy
     * @param pairList null if its pairs are fixed
     * @param stakeUnits the value of each quantity parameter that follows from a stake, in 10^-8 of the quote asset
     */
    public record Entry(
            String name,
            List<CellConfig.Strategy> copies,
            @Nullable Bot bot,
            List<Path> jars,
            @Nullable PairRule pairList,
            Map<String, Long> stakeUnits) {}

    /** @param file {@code FILE.py} or {@code FILE.py:CLASS} */
    public record Bot(Path file, @Nullable Path freqtradeConfig) {}

    DeployedCell with(List<Entry> selected) {
        return new DeployedCell(cell, selected, fees, walletUnits);
    }

    List<CellConfig.Strategy> strategies() {
        return entries.stream().flatMap(each -> each.copies.stream()).toList();
    }

    /** The shards of its strategies, in their order. */
    List<CellConfig.Shard> shards() {
        return strategies().stream()
                .flatMap(each -> each.shardIds().stream())
                .distinct()
                .map(cell::shard)
                .toList();
    }

    CellConfig.Instrument instrument(CellConfig.Shard shard) {
        final CellConfig.Instrument instrument = cell.instrument(shard.instrumentId());
        if (instrument == null) {
            throw new IllegalArgumentException("shard " + shard.id() + " has instrument " + shard.instrumentId()
                    + ", which is not in cell.instruments: add it there");
        }
        return instrument;
    }
}
