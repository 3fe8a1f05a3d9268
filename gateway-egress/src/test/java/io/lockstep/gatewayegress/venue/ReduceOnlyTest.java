package io.lockstep.gatewayegress.venue;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order that may only close a position says so to Binance; OKX's session has the same among its own tests. */
final class ReduceOnlyTest {
    /** Spot has no positions, and in hedging mode the side of the position says it: there the word is refused. */
    @ParameterizedTest
    @CsvSource({
        "BINANCE_USDM, NET, true, true",
        "BINANCE_USDM, NET, false, false",
        "BINANCE_USDM, LONG, true, false",
        "BINANCE_SPOT, NET, true, false",
    })
    void shouldSayThatItOnlyCloses(Venue venue, PositionSide side, boolean reduceOnly, boolean isSaid) {
        final VenueShard shard = new VenueShard(0, 0, venue, "BTCUSDT", -2, -5, side, "BTC", "USDT", "USDT", 0);
        final PlaceRequest request = new PlaceRequest(
                new AttemptId(0, 1, 1),
                1,
                Side.SELL,
                OrderType.MARKET,
                TimeInForce.GTC,
                false,
                reduceOnly,
                0,
                100,
                0,
                0,
                0);
        assertThat(OrderParameters.load().place(1, request, shard).containsKey("reduceOnly"))
                .isEqualTo(isSaid);
    }
}
