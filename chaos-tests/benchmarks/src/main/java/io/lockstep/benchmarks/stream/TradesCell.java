package io.lockstep.benchmarks.stream;

import io.lockstep.benchmarks.workload.AcceptingVenue;
import io.lockstep.benchmarks.workload.EngineSetup;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TradeStopSetEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.testkit.EngineDriver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** An engine in this process, which trades to fill an edge's history. The edge can read it, but has no principal to send commands as. */
final class TradesCell implements Replica, Desk {
    static final int SOURCE = 200;
    private static final long LOTS = 1_000;

    private final CellHistory history = new CellHistory(SOURCE);
    private final AcceptingVenue venue = new AcceptingVenue();
    private final EngineDriver log = new EngineDriver(Strategies::create, this::onOutput);
    private final EventDecoder decoder = new EventDecoder(log.host(), history);
    private final EngineSetup setup;
    private final int shards;
    private long sequence;

    /** Each open trade has its own shard and a stop. */
    TradesCell(int open, int closed) throws IOException {
        shards = open;
        EngineSetup.connectRoles(log.start(Levels.NEWEST)).at(ProcessClock.epochNs());
        setup = new EngineSetup(log);
        setup.open(open);
        quote();
        for (int i = 0; i < closed; i++) {
            trade(i % open, Side.BUY);
            trade(i % open, Side.SELL);
        }
        for (int shard = 0; shard < open; shard++) {
            trade(shard, Side.BUY);
            send(
                    Role.OPERATOR,
                    log.begin(new TradeStopSetEncoder())
                            .shardId(shard)
                            .strategyId(SyntheticOrder.NO_STRATEGY)
                            .stopTicks(EngineSetup.MID_TICKS * 9 / 10));
        }
        venue.requireNothingRejected();
    }

    private void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        venue.onOutput(sessionId, buffer, offset, length);
        decoder.onOutput(sessionId, buffer, offset, length);
    }

    private void send(Role role, MessageEncoderFlyweight message) {
        log.advance(1_000);
        decoder.beginEntry(++sequence, log.timeNs());
        log.send(role, message);
        decoder.endEntry();
    }

    private void trade(int shard, Side side) {
        send(Role.OPERATOR, log.marketOrder(shard, side, LOTS));
        venue.ignoreAll();
        send(
                Role.GATEWAY,
                venue.begin(log, venue.lastOrderId(), 1, shard)
                        .kind(ExecutionKind.FILL)
                        .side(side)
                        .tradeId(sequence)
                        .priceTicks(EngineSetup.MID_TICKS + sequence % 997)
                        .quantityLots(LOTS));
    }

    /** Brings the log's time, the leases and the prices up to the present, so that the page shows current data. */
    synchronized void catchUp() {
        for (long lagNs = ProcessClock.epochNs() - log.timeNs(); lagNs > 0; lagNs -= TimeUnit.SECONDS.toNanos(1)) {
            log.advance(Math.min(lagNs, TimeUnit.SECONDS.toNanos(1)));
            setup.renew();
        }
        quote();
    }

    private void quote() {
        for (int id = 0; id < shards; id++) {
            send(
                    Role.FEED,
                    log.quote(id, sequence + 1, EngineSetup.MID_TICKS - 1, EngineSetup.MID_TICKS + 1, LOTS)
                            .receiveTimeNs(log.timeNs()));
        }
    }

    CellHistory history() {
        return history;
    }

    @Override
    public synchronized <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
        return question.apply(log.host());
    }

    @Override
    public List<String> principals() {
        return List.of();
    }

    @Override
    public void submit(String principal, long writerId, LogInput input, boolean isUrgent) {
        throw new IllegalStateException("this cell has no principals");
    }

    @Override
    public List<String> storePackage(String principal, byte[] zip) throws IOException {
        throw new IOException("this cell stores no packages");
    }

    @Override
    public byte[] loadPackage(String digest) throws IOException {
        throw new IOException("this cell stores no packages");
    }

    @Override
    public void close() {}
}
