package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Measurements;
import io.lockstep.backtest.result.ShardLabels;
import io.lockstep.statemachine.engine.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes the positions of instruments whose prices end before the test does. A position in one that resumes stays open, so that it
 * bears the move across the gap.
 */
final class Delistings {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final PastMarket market;
    private final long toNs;
    private final Cell cell;
    private final Measurements measurements;
    private final List<Shard> delisted = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Read only when a held instrument pauses, because it takes a pass over the data. */
    private @Nullable LastPrices lastPrices;

    private long dueNs;

    Delistings(PastMarket market, long toNs, Cell cell, Measurements measurements) {
        this.market = market;
        this.toNs = toNs;
        this.cell = cell;
        this.measurements = measurements;
    }

    void review(long nowNs) throws IOException {
        if (nowNs < dueNs) {
            return;
        }
        dueNs = nowNs + DAY_NS;
        for (int id = 0; id < cell.engine().shards().end(); id++) {
            final Shard shard = cell.engine().shards().find(id);
            if (shard != null && shard.position().lots() != 0 && hasEnded(shard, nowNs - DAY_NS - market.pauseNs())) {
                measurements.setSettling(true);
                delisted.add(shard);
                cell.delist(shard);
                measurements.setSettling(false);
                if (shard.position().lots() == 0) {
                    warnings.add(new ShardLabels(cell.engine()).of(id)
                            + " counts as delisted: its position was closed at the last price,"
                            + " which a real holder may not have got");
                }
            }
        }
    }

    private boolean hasEnded(Shard shard, long beforeNs) throws IOException {
        if (shard.book().updatedNs() >= beforeNs || delisted.contains(shard)) {
            return false;
        }
        if (lastPrices == null) {
            lastPrices = new LastPrices(market, toNs);
        }
        return lastPrices.timeNs(shard.instrument().instrumentId()) < beforeNs;
    }

    List<String> warnings() {
        return warnings;
    }
}
