package io.lockstep.cell.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.BlockingSession;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.concurrent.TimeUnit;

/** Places the smallest valid order a few percent away from the market, and cancels it. It buys, except on a SHORT shard. */
final class TestOrder {
    /** Most venues refuse prices that are five percent away. */
    private static final BigDecimal AWAY = new BigDecimal("0.04");

    /** So that it is worth enough also when the price falls. */
    private static final BigDecimal ENOUGH = new BigDecimal("0.94");

    private static final long TAKES_AT_MOST_NS = TimeUnit.SECONDS.toNanos(5);

    private final BlockingSession client;
    private final VenueShard shard;
    private final FeedInstrument instrument;
    private final Side side;

    TestOrder(BlockingSession client, VenueShard shard, FeedInstrument instrument) {
        this.client = client;
        this.shard = shard;
        this.instrument = instrument;
        side = shard.positionSide() == PositionSide.SHORT ? Side.SELL : Side.BUY;
    }

    /** @return what became of it. @throws IOException where it was refused, or could not be cancelled */
    String run(BigDecimal lastPrice) throws IOException {
        final BigDecimal step = CellFit.amount(instrument.priceStepTicks(), instrument.priceExponent());
        final BigDecimal price = lastPrice
                .multiply(side == Side.BUY ? BigDecimal.ONE.subtract(AWAY) : BigDecimal.ONE.add(AWAY))
                .divide(step, 0, RoundingMode.FLOOR)
                .multiply(step);
        final BigDecimal quantity = CellFit.leastQuantity(instrument, lastPrice.multiply(ENOUGH));
        final long ticks = price.scaleByPowerOfTen(-instrument.priceExponent()).longValueExact();
        final long lots =
                quantity.scaleByPowerOfTen(-instrument.quantityExponent()).longValueExact();
        final String what = quantity.toPlainString() + " " + instrument.symbol() + " at " + price.toPlainString();
        final VenueOrder placed = client.ask(
                "placing a test order for " + what,
                (session, nowNs, then) -> session.place(nowNs, request(nowNs, ticks, lots), shard, then));
        final VenueOrder cancelled = client.ask(
                "cancelling the test order for " + what + ", which is open",
                (session, nowNs, then) -> session.cancel(nowNs, id(placed), shard, then));
        return "placed and cancelled: " + what + ", venue order id " + cancelled.venueOrderId();
    }

    private AttemptId id(VenueOrder placed) {
        return AttemptId.of(ClientOrderId.parse(placed.clientOrderId()));
    }

    private PlaceRequest request(long nowNs, long ticks, long lots) {
        return new PlaceRequest(
                new AttemptId(shard.shardId(), TimeUnit.NANOSECONDS.toMillis(nowNs), 1),
                0,
                side,
                OrderType.LIMIT,
                TimeInForce.GTC,
                true,
                false,
                ticks,
                lots,
                nowNs,
                nowNs + TAKES_AT_MOST_NS,
                0);
    }
}
