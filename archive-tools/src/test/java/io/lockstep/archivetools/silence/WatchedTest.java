package io.lockstep.archivetools.silence;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.ConfigurationInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.InstrumentKind;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.market.InstrumentTerms;
import io.lockstep.statemachine.engine.market.Venue;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A reason that a strategy gives once a bar explains the many quotes in between. */
final class WatchedTest {
    private static final long MINUTE_NS = 60_000_000_000L;

    private final EngineHost host =
            new EngineHost(Strategies::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});

    private Watched watch() {
        final ConfigurationInputs configuration = host.engine().configuration();
        configuration.onInstrument(new InstrumentTerms(
                0,
                Venue.BINANCE_SPOT,
                InstrumentKind.SPOT,
                0,
                0,
                InstrumentStatus.TRADING,
                1,
                1,
                1,
                100,
                0,
                0,
                100_000_000,
                0,
                0,
                0,
                0,
                0,
                0,
                "BTCUSDT",
                "BTC",
                "USDT",
                "USDT"));
        configuration.onShard(0, 0, 0, PositionSide.NET);
        configuration.onStrategy(1, 0, Shard.NONE, "momentum", "mine");
        return new Watched(Objects.requireNonNull(host.state().strategies().find(1)));
    }

    private void quotes(Watched watched, int minute) {
        for (int i = 0; i < 50; i++) {
            watched.look(StrategyState.RUNNING, RejectReason.NONE, host.state().orders());
        }
        watched.close(minute * MINUTE_NS, (minute + 1) * MINUTE_NS);
    }

    @Test
    void shouldKeepAReasonUntilTheStrategyActs() {
        final Watched watched = watch();
        watched.said("edgeBp", 3, 10, 0);
        quotes(watched, 0);
        quotes(watched, 1);
        watched.decided(RejectReason.NONE, "");
        quotes(watched, 2);
        quotes(watched, 3);
        final List<Silence> silences = watched.finish().silences();
        assertThat(silences).extracting(Silence::gate).containsExactly("edgeBp", "UNSAID");
        assertThat(silences.getFirst().toNs()).isEqualTo(2 * MINUTE_NS);
    }

    @Test
    void shouldShowTheInstrumentThatCameNearest() {
        final Watched watched = watch();
        watched.signalled(" on BTC", new Signal("RSI", 45, Relation.BELOW, 30), 0);
        watched.signalled(" on ETH", new Signal("RSI", 31.5, Relation.BELOW, 30), 0);
        watched.signalled(" on SOL", new Signal("RSI", Double.NaN, Relation.BELOW, 30), 0);
        quotes(watched, 0);
        watched.signalled("", new Signal("weekend", 0, null, 0), MINUTE_NS);
        quotes(watched, 1);
        assertThat(watched.finish().silences())
                .extracting(Silence::why)
                .containsExactly(
                        "RSI had to be below 30, and was 31.5 at best on ETH, at 00:00:00",
                        "it recorded \"weekend\", at 00:01:00");
    }
}
