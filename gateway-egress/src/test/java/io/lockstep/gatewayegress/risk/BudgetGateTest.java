package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AccountBudget;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BudgetGateTest {
    private static final long NOW_NS = 1_000;
    private static final VenueShard SPOT =
            new VenueShard(0, 0, Venue.BINANCE_SPOT, "BTCUSDT", -2, 0, PositionSide.NET, "BTC", "USDT", "USDT", 0);
    private static final VenueShard PERPETUAL =
            new VenueShard(1, 1, Venue.BINANCE_USDM, "BTCUSDT", -2, 0, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    private final Set<AttemptId> atVenue = new HashSet<>();
    private final AssetRiskGate gate;
    private long orderId;

    BudgetGateTest(@TempDir Path directory) {
        gate = new AssetRiskGate(
                new KillFiles(directory.resolve("kill"), 0), new GateLimits(100, 100, Long.MAX_VALUE / 2, 10));
    }

    /** At a price of 10, with a line for the asset and one for the perpetuals' venue. */
    private void grant(long expiresNs, double asset, double venue) {
        final long perpetuals = 1L << PERPETUAL.venue().value();
        gate.budget()
                .onBudget(
                        new AccountBudget(
                                expiresNs,
                                List.of(
                                        new AccountBudget.Line("BTC", 0, asset, 10),
                                        new AccountBudget.Line("venue", perpetuals, venue, 0))),
                        atVenue::contains);
    }

    private boolean sends(VenueShard shard, Side side, long lots) {
        final PlaceRequest request = new PlaceRequest(
                new AttemptId(shard.shardId(), ++orderId, 1),
                1,
                side,
                OrderType.MARKET,
                TimeInForce.GTC,
                false,
                false,
                0,
                lots,
                NOW_NS,
                NOW_NS,
                0);
        gate.onContract(shard, VenueSession.ONE);
        final AssetRiskGate.Refusal refusal = gate.refusal(NOW_NS, request, shard);
        if (refusal != null) {
            assertThat(refusal.cause()).isEqualTo(NotSentCause.FIRM_BUDGET);
            assertThat(gate.isClosed()).isFalse();
            return false;
        }
        gate.count(NOW_NS, request, shard);
        return atVenue.add(request.id());
    }

    @Test
    void shouldCountTheVenuesPositionAndOpenOrdersUntilTheyEnd() {
        grant(NOW_NS + 1, 1_000, 100);
        gate.onPosition(PERPETUAL, 4);

        assertThat(sends(PERPETUAL, Side.BUY, 6)).isTrue();
        assertThat(sends(PERPETUAL, Side.BUY, 1)).isFalse();
        atVenue.clear();
        assertThat(sends(PERPETUAL, Side.BUY, 6)).isTrue();
    }

    @Test
    void shouldNotCountAFillTwice() {
        grant(NOW_NS + 1, 100, 1_000);
        assertThat(sends(PERPETUAL, Side.SELL, 8)).isTrue();
        gate.budget().onFill(new AttemptId(1, 1, 1), 5);
        gate.onPosition(PERPETUAL, -5);

        assertThat(sends(PERPETUAL, Side.SELL, 3)).isFalse();
        assertThat(sends(PERPETUAL, Side.SELL, 2)).isTrue();
    }

    @Test
    void shouldCountTheSpotWallet() {
        grant(NOW_NS + 1, 100, 0);
        gate.onBalance(new VenueBalance("BTC", 9 * VenueSession.ONE, 9 * VenueSession.ONE, 0));

        assertThat(sends(SPOT, Side.BUY, 2)).isFalse();
        assertThat(sends(SPOT, Side.BUY, 1)).isTrue();
    }

    @Test
    void shouldOnlyReduceAfterTheExpiryUntilNoBudgetIsRequired() {
        grant(NOW_NS, 1_000, 1_000);
        gate.onPosition(PERPETUAL, 4);

        assertThat(sends(PERPETUAL, Side.BUY, 1)).isFalse();
        assertThat(sends(PERPETUAL, Side.SELL, 4)).isTrue();
        assertThat(sends(SPOT, Side.SELL, 1)).isTrue();
        gate.budget().onBudget(AccountBudget.NOT_REQUIRED, atVenue::contains);
        assertThat(sends(PERPETUAL, Side.BUY, 500)).isTrue();
    }

    @Test
    void shouldSendAnOffsetExitWithoutABudget() {
        grant(NOW_NS, 1_000, 1_000);
        final PlaceRequest exit = new PlaceRequest(
                new AttemptId(1, 9, 1),
                1,
                Side.SELL,
                OrderType.MARKET,
                TimeInForce.GTC,
                false,
                false,
                0,
                4,
                NOW_NS,
                NOW_NS,
                0,
                true,
                0);

        assertThat(sends(PERPETUAL, Side.SELL, 4)).isFalse();
        assertThat(gate.refusal(NOW_NS, exit, PERPETUAL)).isNull();
    }
}
