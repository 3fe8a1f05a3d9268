package io.lockstep.backtest.run;

import io.lockstep.backtest.result.ShardLabels;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds the funding times at which a perpetual was held, and for which the data has no rate. */
final class MissingFunding {
    /** A payment may be stamped this much later than its funding time. */
    private static final long LATE_NS = TimeUnit.MINUTES.toNanos(30);
    /** Data that ends at a funding time need not have its rate. */
    private static final long AT_END_NS = TimeUnit.MINUTES.toNanos(1);
    /** Every funding interval divides this one. */
    private static final long LONGEST_INTERVAL_NS = TimeUnit.HOURS.toNanos(8);

    private final EngineState engine;
    private final List<Perpetual> perpetuals = new ArrayList<>();
    private final long firstOrderId;
    private long reviewNs;

    MissingFunding(EngineState engine) {
        this.engine = engine;
        firstOrderId = engine.orders().nextOrderId();
        for (int id = 0; id < engine.shards().end(); id++) {
            final Shard shard = engine.shards().find(id);
            if (shard != null
                    && !shard.instrument().kind().isSpot()
                    && !shard.instrument().kind().isDated()) {
                perpetuals.add(new Perpetual(shard));
            }
        }
    }

    /** To be called while the positions are still those from before the new time. */
    void beforeAdvance(long nowNs) {
        if (nowNs >= reviewNs) {
            reviewNs = Long.MAX_VALUE;
            perpetuals.forEach(each -> reviewNs = Math.min(reviewNs, each.review(nowNs)));
        }
    }

    void finish(long endNs, List<String> warnings, List<String> notes) {
        final ShardLabels labels = new ShardLabels(engine);
        // Missing rates may be why a strategy never traded.
        final boolean isIdle = engine.orders().nextOrderId() == firstOrderId;
        for (final Perpetual each : perpetuals) {
            if (endNs > each.awaitedNs + AT_END_NS) {
                each.judge();
            }
            final String label = labels.of(each.shard.shardId());
            final long count = each.certainCount + each.likelyCount;
            if (count > 0) {
                warnings.add(label + " was held across " + (count == 1 ? "a funding time" : count + " funding times")
                        + " without funding rates in the data, so no funding was booked, first at "
                        + EventText.time(each.certainCount > 0 ? each.firstCertainNs : each.firstLikelyNs)
                        + ": add its funding rates to --source");
            } else if (isIdle && each.hasPassedFunding && each.shard.book().nextFundingNs() == 0) {
                notes.add("the data has no funding rates for " + label);
            }
        }
    }

    private static final class Perpetual {
        private final Shard shard;
        private long intervalNs;
        private long dueNs;
        /** The funding time that has passed with a position, and whose rate may still follow; 0 if there is none. */
        private long awaitedNs;

        private boolean hasPassedFunding;
        private long certainCount;
        private long firstCertainNs;
        /** Between the times of the longest interval. They were no funding times if the interval turns out to have grown. */
        private long likelyCount;

        private long firstLikelyNs;

        Perpetual(Shard shard) {
            this.shard = shard;
        }

        /** Returns when the next review is needed. */
        long review(long nowNs) {
            if (shard.instrument().fundingPeriodNs() != intervalNs) {
                if (shard.instrument().fundingPeriodNs() > intervalNs) {
                    likelyCount = 0;
                }
                intervalNs = shard.instrument().fundingPeriodNs();
                dueNs = Math.ceilDiv(dueNs == 0 ? nowNs : dueNs, intervalNs) * intervalNs;
            }
            for (; dueNs <= nowNs; dueNs += intervalNs) {
                judge();
                hasPassedFunding = true;
                awaitedNs = shard.position().lots() == 0 ? 0 : dueNs;
            }
            if (nowNs > awaitedNs + LATE_NS) {
                judge();
            }
            return awaitedNs == 0 ? dueNs : awaitedNs + LATE_NS;
        }

        /** A payment makes the book announce the following one. */
        void judge() {
            if (awaitedNs != 0 && shard.book().nextFundingNs() <= awaitedNs + LATE_NS) {
                if (awaitedNs % LONGEST_INTERVAL_NS == 0) {
                    firstCertainNs = certainCount++ == 0 ? awaitedNs : firstCertainNs;
                } else {
                    firstLikelyNs = likelyCount++ == 0 ? awaitedNs : firstLikelyNs;
                }
            }
            awaitedNs = 0;
        }
    }
}
