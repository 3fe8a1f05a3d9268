package io.lockstep.simulation.firm;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.venue.VenuePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The venue's own record of one cell's orders and positions. Prices never move, so the limits must hold exactly. */
final class FirmVenue {
    static final List<String> ASSETS = List.of("BTC", "ETH");

    /** At this price a lot is worth one of the currency. */
    static final long MID_TICKS = 100_000_00;

    record Order(long id, int attempt, int shard, Side side, long lots) {
        long signedLots() {
            return side == Side.BUY ? lots : -lots;
        }
    }

    final List<Order> open = new ArrayList<>();
    final long[] positions = new long[ASSETS.size()];

    long workingLots(int shard, Side side) {
        return open.stream()
                .filter(order -> order.shard == shard && order.side == side)
                .mapToLong(Order::lots)
                .sum();
    }

    /** If all open orders of the worse side were filled. */
    long exposure(int shard) {
        return Math.max(
                positions[shard] + workingLots(shard, Side.BUY), workingLots(shard, Side.SELL) - positions[shard]);
    }

    /** Whether an order, with the open ones on its side, can only bring the position closer to zero. */
    boolean onlyReduces(Order order) {
        return order.lots + workingLots(order.shard, order.side)
                <= (order.side == Side.BUY ? -1 : 1) * positions[order.shard];
    }

    List<VenuePosition> report() {
        return IntStream.range(0, positions.length)
                .mapToObj(shard -> new VenuePosition(
                        ASSETS.get(shard) + "USDT", VenuePosition.Side.BOTH, positions[shard] * 1_000, 0))
                .toList();
    }
}
