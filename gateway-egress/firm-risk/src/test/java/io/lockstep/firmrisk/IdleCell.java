package io.lockstep.firmrisk;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.BudgetMessages;
import io.lockstep.testkit.EngineDriver;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** A real engine with one leased account and a priced BTC perpetual, and without orders. */
final class IdleCell {
    static final Venue VENUE = VenueRegistry.DEFAULT.perpetual();
    static final long LIFETIME_NS = 2_000_000_000L;

    final String name;
    final int accountId;

    private final EngineDriver log = new EngineDriver(Strategies::create, (_, _, _, _) -> {}).request(true, true);

    IdleCell(String name, int accountId, long nowNs) {
        this.name = name;
        this.accountId = accountId;
        log.at(nowNs).start(Levels.NEWEST);
        Stream.of(FEED, OPERATOR, GATEWAY, Role.RISK).forEach(role -> log.connect(role.ordinal(), role + ":test", 1));
        log.send(
                FEED,
                log.instrument(0, InstrumentKind.LINEAR_PERPETUAL, "BTC", 1_000_000)
                        .symbol("BTCUSDT"));
        log.send(FEED, log.feedSynced(0));
        log.send(OPERATOR, log.shard(0, accountId));
        log.send(GATEWAY, log.leaseRequest(accountId));
    }

    EngineState state() {
        return log.state();
    }

    /** Renews the lease, and quotes a price at which a lot is worth 1 USDT. */
    void keepAlive(long nowNs) {
        log.at(nowNs).send(GATEWAY, log.leaseRenewal(accountId, 1));
        log.send(FEED, log.quote(0, log.position(), 9_999_990, 10_000_010, 1).receiveTimeNs(nowNs));
    }

    void onGrant(long previousSerial, Grant grant) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
        log.put(Role.RISK.ordinal(), buffer, 0, BudgetMessages.encode(buffer, previousSerial, LIFETIME_NS, grant));
    }
}
