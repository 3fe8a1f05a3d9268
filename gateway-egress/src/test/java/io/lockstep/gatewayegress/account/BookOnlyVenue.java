package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A venue on whose book orders lie until they are cancelled: nobody trades there. What it is asked it answers at once. */
final class BookOnlyVenue implements VenueSession {
    private static final int UNKNOWN_ORDER = -2013;

    final Map<AttemptId, VenueOrder> open = new LinkedHashMap<>();
    private final Map<AttemptId, VenueOrder> ended = new HashMap<>();
    private final Map<AttemptId, Runnable> onTheWay = new LinkedHashMap<>();
    private final Listener listener;
    private final int cell;
    final List<VenueTrade> trades = new ArrayList<>();
    Consumer<Consumer<VenueAnswer<VenueOrder>>> onQueryByNumber =
            then -> then.accept(new VenueAnswer.Refused<>(UNKNOWN_ORDER, "Order does not exist."));
    int cancelsAsked;

    /** How many cancels it refuses from now on. */
    int refusals;

    /** Whether orders stay on the way to it, until {@link #arrive}. */
    boolean isFar;

    BookOnlyVenue(Listener listener, int cell) {
        this.listener = listener;
        this.cell = cell;
    }

    @Override
    public void place(long nowNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        final AttemptId id = request.id();
        final VenueOrder order = new VenueOrder(id.clientOrderId(cell), id.orderId() + 1_000, VenueOrder.Status.OPEN);
        onTheWay.put(id, () -> {
            open.put(id, order);
            then.accept(new VenueAnswer.Ok<>(order));
        });
        if (!isFar) {
            arrive();
        }
    }

    /** What was on the way is there, and answered. */
    void arrive() {
        onTheWay.values().forEach(Runnable::run);
        onTheWay.clear();
    }

    @Override
    public void cancel(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        cancelsAsked++;
        final VenueOrder order = open.get(id);
        if (order == null || refusals > 0) {
            refusals = Math.max(0, refusals - 1);
            then.accept(new VenueAnswer.Refused<>(-2011, "Unknown order sent."));
            return;
        }
        final VenueOrder cancelled =
                new VenueOrder(order.clientOrderId(), order.venueOrderId(), VenueOrder.Status.CANCELLED);
        open.remove(id);
        ended.put(id, cancelled);
        then.accept(new VenueAnswer.Ok<>(cancelled));
        listener.onOrder(shard, cancelled, nowNs);
    }

    @Override
    public void query(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        final VenueOrder order = open.getOrDefault(id, ended.get(id));
        then.accept(
                order == null
                        ? new VenueAnswer.Refused<>(UNKNOWN_ORDER, "Order does not exist.")
                        : new VenueAnswer.Ok<>(order));
    }

    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(open.entrySet().stream()
                .filter(each -> each.getKey().shardId() == shard.shardId())
                .map(Map.Entry::getValue)
                .toList()));
    }

    @Override
    public void shards(List<VenueShard> shards) {}

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isHeldUp() {
        return false;
    }

    @Override
    public void onTimer(long nowNs) {}

    @Override
    public void query(long nowNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        onQueryByNumber.accept(then);
    }

    @Override
    public void trades(long nowNs, VenueShard shard, long from, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.copyOf(trades)));
    }

    @Override
    public void orders(long nowNs, VenueShard shard, long from, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of(new VenueBalance("USDT", 1L << 50, 1L << 50, nowNs))));
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    @Override
    public boolean hasDeadManSwitch() {
        return false;
    }

    @Override
    public void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        throw new IllegalStateException("it has none");
    }

    @Override
    public SessionFigures figures(long nowNs) {
        throw new IllegalStateException("nobody asks how it stands");
    }

    @Override
    public void close() {}

    @Override
    public int unknownOrderCode() {
        return UNKNOWN_ORDER;
    }

    @Override
    public int tradesAtOnce() {
        return 1_000;
    }
}
