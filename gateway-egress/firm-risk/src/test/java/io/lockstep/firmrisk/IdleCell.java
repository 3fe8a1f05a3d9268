package io.lockstep.firmrisk;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.BudgetMessages;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A real engine with one leased account and a priced BTC perpetual, and without orders. */
final class IdleCell {
    static final Venue VENUE = VenueRegistry.DEFAULT.perpetual();
    static final long LIFETIME_NS = 2_000_000_000L;

    final String name;
    final int accountId;

    private final EngineHost host =
            new EngineHost(Strategies::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
    private final LogWriter[] writers = new LogWriter[Role.values().length];
    private long position;
    private long nowNs;

    IdleCell(String name, int accountId, long nowNs) {
        this.name = name;
        this.accountId = accountId;
        this.nowNs = nowNs;
        host.onNewTerm(0, Levels.NEWEST);
        Stream.of(Role.FEED, Role.OPERATOR, Role.GATEWAY, Role.RISK).forEach(this::connect);
        send(
                Role.FEED,
                new InstrumentDefinedEncoder(),
                m -> PlainInstrument.encode(m, 0, "BTC", 1_000_000)
                        .symbol("BTCUSDT")
                        .venue(VENUE)
                        .kind(InstrumentKind.LINEAR_PERPETUAL));
        send(Role.FEED, new FeedStatusEncoder(), m -> m.state(FeedState.SYNCED));
        send(
                Role.OPERATOR,
                new ShardDefinedEncoder(),
                m -> m.accountId(accountId).positionSide(PositionSide.NET));
        send(
                Role.GATEWAY,
                new LeaseRequestEncoder(),
                m -> m.accountId(accountId).gatewayId(1));
    }

    EngineState state() {
        return host.state();
    }

    /** Renews the lease, and quotes a price at which a lot is worth 1 USDT. */
    void keepAlive(long newNowNs) {
        nowNs = newNowNs;
        send(Role.GATEWAY, new LeaseRenewEncoder(), m -> m.accountId(accountId).epoch(1));
        send(
                Role.FEED,
                new BestQuoteEncoder(),
                m -> m.receiveTimeNs(nowNs)
                        .venueSequence(position)
                        .bidTicks(9_999_990)
                        .bidLots(1)
                        .askTicks(10_000_010)
                        .askLots(1));
    }

    void onGrant(long previousSerial, Grant grant) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
        ingress(Role.RISK).offer(buffer, 0, BudgetMessages.encode(buffer, previousSerial, LIFETIME_NS, grant));
    }

    private void connect(Role role) {
        host.onSessionOpened(++position, nowNs, role.ordinal(), (role + ":test").getBytes(StandardCharsets.US_ASCII));
        final LogWriter writer = new LogWriter(role.ordinal(), 1, 1 << 18);
        writer.onSessionOpened(nowNs);
        writer.poll(nowNs, ingress(role));
        writer.onWelcome(nowNs, 0);
        writers[role.ordinal()] = writer;
    }

    private <E extends MessageEncoderFlyweight> void send(Role role, E encoder, Consumer<E> fields) {
        final LogWriter writer = writers[role.ordinal()];
        fields.accept(writer.begin(encoder));
        writer.commit(encoder);
        writer.poll(nowNs, ingress(role));
        writer.onAck(nowNs, writer.lastSequence());
    }

    private LogWriter.Ingress ingress(Role role) {
        return (buffer, offset, length) -> {
            host.onMessage(++position, nowNs, role.ordinal(), buffer, offset, length);
            return true;
        };
    }
}
