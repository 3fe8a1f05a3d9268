package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.SilentListener;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Trades that no order of ours led to, as OKX lists them. */
final class TradeReaderTest {
    private static final VenueShard SHARD =
            new VenueShard(3, 3, Venue.OKX_SWAP, "BTC-USDT-SWAP", -1, -2, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    private static final long STARTED_NS = 2;

    private final BookOnlyVenue venue = new BookOnlyVenue(new SilentListener(), 1);
    private final List<String> told = new ArrayList<>();
    private final TradeReader reader = new TradeReader(
            1,
            STARTED_NS,
            venue,
            this::noOrders,
            (id, trade) -> told.add(trade.tradeId() + " of " + id.orderId() + " " + trade.origin()),
            _ -> {},
            new UnreadableItems(List.of(SHARD), _ -> false));

    private KnownOrders noOrders() {
        return new KnownOrders(
                new ReportWriter(0, new LogWriter(1, 1, 1 << 20)),
                reader,
                new Doubts(
                        0,
                        0,
                        new Inquiry(
                                venue,
                                Map.of(),
                                reader,
                                new FillCompletion(List.of(), reader, this::noOrders),
                                this::noOrders)),
                new Cancels(venue, Map.of(), (_, _) -> {}, _ -> {}),
                Map.of(),
                _ -> {});
    }

    @Test
    void shouldPreferTheOrderIdToAWrongName() {
        reader.startAt(3, 4);
        reader.learn(7, new AttemptId(3, 40, 1));
        venue.trades.add(trade("manual", 7, 5, FillOrigin.ORDER));
        venue.trades.add(trade(new AttemptId(3, 41, 1).clientOrderId(1), 7, 6, FillOrigin.ORDER));
        assertThat(read()).containsExactly("5 of 40 ORDER", "6 of 40 ORDER");
    }

    private static VenueTrade trade(String name, long orderId, long tradeId, FillOrigin origin) {
        return new VenueTrade(name, orderId, tradeId, Side.SELL, 100, 1, 0, "", false, 1, origin);
    }

    private List<String> read() {
        told.clear();
        reader.read(0, SHARD, () -> {}, () -> {});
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

    @ParameterizedTest
    @EnumSource(names = {"ORDER", "LIQUIDATION", "DELEVERAGING"})
    void shouldReportAnOutageFillIfALeaseBeginsDuringTheRead(FillOrigin origin) {
        final List<Consumer<VenueAnswer<VenueOrder>>> queries = new ArrayList<>();
        venue.onQueryByNumber = queries::add;
        venue.trades.add(trade("before-the-cell", 6, 40, FillOrigin.ORDER));
        venue.trades.add(trade(new AttemptId(3, 9, 1).clientOrderId(1), 7, 41, FillOrigin.ORDER));
        venue.trades.add(trade("", 8, 47, FillOrigin.ORDER));
        venue.trades.add(trade("foreign", 9, 48, origin));
        reader.startAt(3, 0);
        assertThat(read()).containsExactly("41 of 9 ORDER");

        reader.startAt(3, 0);
        told.clear();
        queries.getFirst().accept(new VenueAnswer.Ok<>(new VenueOrder("algo-2", 8, VenueOrder.Status.FILLED)));
        reader.read(0, SHARD, () -> {}, () -> {});
        assertThat(told).containsExactly("41 of 9 ORDER", "47 of 0 ORDER", "48 of 0 " + origin);
    }

    @Test
    void shouldHoldAStreamedFillUntilTheEarlierOnesAreReported() {
        reader.startAt(3, 4);
        venue.trades.add(trade("", 0, 5, FillOrigin.ORDER));
        reader.afterFirstRead(SHARD, () -> told.add("streamed"));
        assertThat(read()).containsExactly("5 of 0 ORDER", "streamed");
        assertThat(read()).isEmpty();
    }

    @Test
    void shouldNotAskForAnOrderWhereThereIsNone() {
        venue.trades.add(trade("", 0, 5, FillOrigin.ORDER));
        assertThat(read()).as("a block trade").containsExactly("5 of 0 ORDER");
    }

    @Test
    void shouldKeepEqualOrderNumbersOfTwoSymbolsApart() {
        reader.learn(7, new AttemptId(3, 40, 1));
        reader.learn(7, new AttemptId(4, 41, 1));
        venue.trades.add(trade("", 7, 5, FillOrigin.ORDER));
        assertThat(read()).containsExactly("5 of 40 ORDER");
    }

    @Test
    void shouldReadUnorderedIdsByTimeAndFindOneThatWasListedLate() {
        final VenueShard shard =
                new VenueShard(3, 3, Venue.BYBIT_LINEAR, "BTCUSDT", -1, -2, PositionSide.NET, "BTC", "USDT", "USDT", 0);
        final long nowNs = 1_800_000_000_000_000_000L;
        for (final long id : List.of(900L, 20L, 500L)) {
            final long timeNs = nowNs - TimeUnit.SECONDS.toNanos(venue.trades.size());
            venue.trades.addFirst(new VenueTrade(
                    "manual",
                    7,
                    id,
                    Side.SELL,
                    100,
                    1,
                    0,
                    "",
                    false,
                    timeNs,
                    FillOrigin.ORDER,
                    new VenueTrade.OriginalIds("t" + id, "o"),
                    0));
            reader.read(nowNs, shard, () -> {}, () -> {});
        }
        assertThat(told).containsExactly("900 of 0 ORDER", "20 of 0 ORDER", "500 of 0 ORDER");
    }
}
