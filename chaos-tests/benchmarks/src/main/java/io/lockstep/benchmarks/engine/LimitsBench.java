package io.lockstep.benchmarks.engine;

import io.lockstep.benchmarks.workload.MarketRing;
import io.lockstep.codecs.log.RiskLimit;
import java.io.IOException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A quote and an order life, under the cell's limits on gross and net exposure. Every other shard has a resting order. */
public class LimitsBench {
    @State(Scope.Thread)
    public static class LimitedLives extends EngineBench.Lives {
        @Param({"4", "1000"})
        int instruments;

        @Override
        public void define() throws IOException {
            desk.open(instruments);
            ring = MarketRing.ofQuotes(instruments);
            for (int shard = 0; shard < instruments; shard++) {
                ring.put(log);
            }
            for (int shard = 1; shard < instruments; shard++) {
                desk.restingOrder(shard, shard);
                restingOrders++;
            }
            venue.answerAll(log);
            desk.cellLimit(RiskLimit.GROSS_EXPOSURE_UNITS);
            desk.cellLimit(RiskLimit.NET_EXPOSURE_UNITS);
        }
    }

    @Benchmark
    public long orderLife(LimitedLives world) {
        world.ring.put(world.log);
        return world.live();
    }
}
