package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Trades that no order of ours led to, as OKX lists them. */
final class TradeReaderTest {
    private static final VenueShard SHARD =
            new VenueShard(3, 3, Venue.OKX_SWAP, "BTC-USDT-SWAP", -1, -2, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    private final BookOnlyVenue venue = new BookOnlyVenue(new SilentListener(), 1);
    private final List<String> told = new ArrayList<>();
    private final TradeReader reader = new TradeReader(
            1,
            0,
            venue,
            (id, trade) -> told.add(trade.tradeId() + " of " + id.orderId() + " " + trade.origin()),
            _ -> {});

    private static VenueTrade trade(String name, long orderId, long tradeId, FillOrigin origin) {
        return new VenueTrade(name, orderId, tradeId, Side.SELL, 100, 1, 0, "", false, 1, origin);
    }

    private List<String> read() {
        told.clear();
        reader.read(0, SHARD, () -> {});
        return told;
    }

    @Test
    void shouldHandOnceOnWhatIsNumberedApart() {
        reader.startAt(3, 949);
        venue.trades.add(trade("", 8, -5, FillOrigin.LIQUIDATION));
        venue.trades.add(trade(new AttemptId(3, 40, 2).clientOrderId(1), 7, 950, FillOrigin.ORDER));
        assertThat(read()).containsExactly("-5 of 0 LIQUIDATION", "950 of 40 ORDER");
        venue.trades.removeLast();
        venue.trades.add(trade("", 9, -4, FillOrigin.DELEVERAGING));
        assertThat(read()).containsExactly("-4 of 0 DELEVERAGING");
        reader.startAt(3, 949);
        assertThat(read()).as("a new lease").hasSize(2);
    }

    @Test
    void shouldNotAskForAnOrderWhereThereIsNone() {
        venue.trades.add(trade("", 0, 5, FillOrigin.ORDER));
        assertThat(read()).as("a block trade").containsExactly("5 of 0 ORDER");
    }
}
