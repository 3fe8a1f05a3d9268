package io.lockstep.testkit;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

final class EngineDriverTest {
    private static EngineDriver started() {
        return new EngineDriver(Strategies::create, (_, _, _, _) -> {})
                .checkInvariants()
                .start(Levels.NEWEST);
    }

    private static EngineDriver withOpenOrder(EngineDriver log) {
        log.connect("FEED:feed", "GATEWAY:gateway", "OPERATOR:operator");
        log.send(FEED, log.wholeUnitInstrument(0, InstrumentKind.SPOT, 100));
        log.send(FEED, log.feedSynced(0));
        log.send(OPERATOR, log.shard(0, 0));
        log.send(OPERATOR, log.shardLimits(0, 50_000, InputLog.UNLIMITED));
        log.send(GATEWAY, log.leaseRequest(0));
        log.send(FEED, log.quote(0, 1, 99, 101, 50));
        log.send(OPERATOR, log.limitOrder(0, Side.BUY, 100, 10));
        return log;
    }

    private static EngineHost finish(EngineDriver log) {
        log.advance(1_000).tick();
        log.send(GATEWAY, log.fill(0, 1, Side.BUY, 1, 100, 10).epoch(1));
        log.closeSession(log.openSession("READER:reader"));
        return log.host();
    }

    @Test
    void shouldContinueToTheSameHashAfterARestart() {
        final EngineDriver log = withOpenOrder(started());
        final EngineHost before = log.host();
        log.restart();

        assertThat(finish(log).hash())
                .isEqualTo(finish(withOpenOrder(started())).hash());
        assertThat(before.state().orders().openCount()).isOne();
        assertThat(log.state().orders().openCount()).isZero();
    }

    @Test
    void shouldReplayInterceptedInputsToTheSameHash() {
        final List<LoggedInput> inputs = new ArrayList<>();
        final EngineDriver log = started();
        log.intercept(inputs::add);
        assertThat(finish(withOpenOrder(log)).inputCount()).isZero();

        inputs.forEach(input -> input.applyTo(log.host()));

        final EngineHost direct = finish(withOpenOrder(started()));
        assertThat(log.host().hash()).isEqualTo(direct.hash());
        assertThat(log.host().position()).isEqualTo(direct.position());
    }

    @Test
    void shouldLeaveNoFieldOfTheLastMessageInAGroup() {
        final SubmitOrdersEncoder order = withOpenOrder(started()).begin(new SubmitOrdersEncoder());
        final int group = order.limit();

        assertThat(EngineDriver.copy(order.buffer(), group, 64).byteArray()).containsOnly(0);
    }

    @Test
    void shouldRefuseAnIncompleteSnapshot() {
        final EngineDriver log = withOpenOrder(started());
        final List<UnsafeBuffer> rows = log.snapshot();

        assertThatThrownBy(() -> log.restore(rows.subList(0, rows.size() - 1)))
                .hasMessage("the snapshot is incomplete");
    }
}
