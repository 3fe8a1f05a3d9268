package io.lockstep.benchmarks.engine;

import io.lockstep.benchmarks.workload.EngineSetup;
import io.lockstep.benchmarks.workload.MarketRing;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TradeStopSetEncoder;
import io.lockstep.services.PlainOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.session.Role;
import java.io.IOException;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The same inputs for ten positions, in a cell with 10 or 1,000. Each position has its own shard, a stop and a confirmed backstop. */
public class ProtectionBench {
    static final String FEW = "10";
    static final String MANY = "1000";

    @State(Scope.Thread)
    public static class ProtectedPositions extends EngineBench.World {
        private static final int INSTRUMENTS = 1_000;
        private static final int BUSY_INSTRUMENTS = 10;
        private static final int INPUTS_PER_BACKGROUND_QUOTE = 100;
        private static final long LOTS = 1_000;
        private static final long STOP_TICKS = EngineSetup.MID_TICKS * 97 / 100;

        @Param({FEW, MANY})
        int positions;

        private final MarketRing busy = MarketRing.ofQuotes(BUSY_INSTRUMENTS);
        private final BestQuoteEncoder quote = new BestQuoteEncoder();
        private final TradeStopSetEncoder stop = new TradeStopSetEncoder();
        private long inputs;

        @Setup
        public void define() throws IOException {
            desk.open(INSTRUMENTS);
            desk.cellLimit(RiskLimit.BACKSTOP_PPM, 10_000);
            for (int shard = 0; shard < INSTRUMENTS; shard++) {
                refresh(shard);
            }
            for (int shard = 0; shard < positions; shard++) {
                buy(shard);
                setStop(shard, STOP_TICKS);
            }
            check();
        }

        private void refresh(int instrument) {
            if (instrument < BUSY_INSTRUMENTS) {
                busy.put(log);
            } else {
                log.send(
                        Role.FEED,
                        log.begin(Role.FEED, quote)
                                .instrumentId(instrument)
                                .receiveTimeNs(log.timeNs())
                                .venueSequence(inputs + 1)
                                .bidTicks(EngineSetup.MID_TICKS - 1)
                                .bidLots(LOTS)
                                .askTicks(EngineSetup.MID_TICKS + 1)
                                .askLots(LOTS));
            }
        }

        private void buy(int shard) {
            final SubmitOrdersEncoder order = log.begin(Role.OPERATOR, new SubmitOrdersEncoder());
            PlainOrder.encode(order, shard, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, EngineSetup.MID_TICKS, LOTS);
            log.send(Role.OPERATOR, order);
            venue.answerAll(log);
            log.send(
                    Role.GATEWAY,
                    venue.begin(log, venue.lastOrderId(), 1, shard)
                            .kind(ExecutionKind.FILL)
                            .tradeId(1)
                            .priceTicks(EngineSetup.MID_TICKS)
                            .quantityLots(LOTS));
        }

        private void setStop(int shard, long stopTicks) {
            log.send(
                    Role.OPERATOR,
                    log.begin(Role.OPERATOR, stop)
                            .shardId(shard)
                            .strategyId(SyntheticOrder.NO_STRATEGY)
                            .stopTicks(stopTicks)
                            .target(0));
            venue.answerAll(log);
        }

        private void moveNextStop() {
            setStop((int) (inputs % BUSY_INSTRUMENTS), STOP_TICKS + inputs / BUSY_INSTRUMENTS % 2);
        }

        /** Every instrument is quoted once a second, so that no stop lacks prices. */
        @Override
        void beforeInput() {
            super.beforeInput();
            if (++inputs % INPUTS_PER_BACKGROUND_QUOTE == 0) {
                refresh((int) (inputs / INPUTS_PER_BACKGROUND_QUOTE % INSTRUMENTS));
            }
        }

        @Override
        public void check() {
            super.check();
            final long count = Stream.of(new Protection(host.state()).positions())
                    .filter(each ->
                            each.state() == StopState.ARMED && each.backstop().state() == BackstopState.CONFIRMED)
                    .count();
            if (count != positions) {
                throw new IllegalStateException(
                        "only " + count + " of " + positions + " positions have a stop and a confirmed backstop");
            }
        }
    }

    @Benchmark
    public long protectedQuote(ProtectedPositions world) {
        world.beforeInput();
        world.busy.put(world.log);
        return world.host.hash();
    }

    @Benchmark
    public long stopMove(ProtectedPositions world) {
        world.beforeInput();
        world.moveNextStop();
        return world.host.hash();
    }
}
