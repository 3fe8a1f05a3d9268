package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account that trades all of its coins must not close the gate. */
final class ThinBalanceTest {
    private static final long NOW_NS = 1_000;
    private static final long ONE = VenueSession.ONE;
    private static final VenueShard SHARD =
            new VenueShard(0, 0, Venue.BINANCE_SPOT, "BTCUSDT", -2, 0, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    private final AssetRiskGate gate;

    ThinBalanceTest(@TempDir Path directory) {
        gate = new AssetRiskGate(
                new KillFiles(directory.resolve("kill"), 0), new GateLimits(100, 100, Long.MAX_VALUE / 2, 10));
    }

    private @Nullable NotSentCause sell(long orderId, long lots, long committedNs) {
        final PlaceRequest request = new PlaceRequest(
                new AttemptId(0, orderId, 1),
                1,
                Side.SELL,
                OrderType.LIMIT,
                TimeInForce.GTC,
                false,
                false,
                100,
                lots,
                committedNs,
                Long.MAX_VALUE,
                0);
        final AssetRiskGate.Refusal refusal = gate.refusal(committedNs, request, SHARD);
        if (refusal == null) {
            gate.count(committedNs, request, SHARD);
        }
        return refusal == null ? null : refusal.cause();
    }

    @Test
    void shouldReplaceAnOrderBeforeTheVenueReportsItsCoinsAsFree() {
        gate.onBalance(new VenueBalance("BTC", ONE, 0, 1));
        gate.onEnded(new AttemptId(0, 1, 1));

        assertThat(sell(2, 1, NOW_NS)).isNull();
        assertThat(sell(3, 1, NOW_NS)).as("more than the wallet").isEqualTo(NotSentCause.FUNDS);
    }

    @Test
    void shouldTrustTheNextBalanceAgain() {
        gate.onEnded(new AttemptId(0, 1, 1));
        gate.onBalance(new VenueBalance("BTC", ONE, 0, 1));

        assertThat(sell(2, 1, NOW_NS)).isEqualTo(NotSentCause.FUNDS);
    }

    @Test
    void shouldOnlyRefuseAnOrderFromBeforeTheEngineKnewTheWallet() {
        gate.onBalance(new VenueBalance("BTC", 0, 0, 1));
        gate.onReconciled(NOW_NS);

        assertThat(sell(1, 1, NOW_NS)).isEqualTo(NotSentCause.NOT_READY);
        assertThat(sell(2, 1, NOW_NS + 2_000_000_000L)).isEqualTo(NotSentCause.FUNDS);
    }
}
