package io.lockstep.simulation.explore;

import io.lockstep.codecs.log.ExecutionKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * A venue with one instrument. Open spot sales lock their coins, reduce-only is enforced, and a stop that would trigger at once is
 * rejected. Requests wait until {@link #respond}, while resting orders go on trading.
 */
final class TinyVenue {
    /** Receives the execution reports, in the order of the venue's ledger. */
    interface Reports {
        void onStatus(VenueOrder order, ExecutionKind kind);

        void onFill(VenueOrder order, long lots, long priceTicks);
    }

    private record Request(VenueOrder order, boolean isCancel) {}

    private static final int MAX_REQUESTS_AT_ONCE = 100;

    private final boolean isSpot;
    private final Reports reports;
    private final Queue<Request> requests = new ArrayDeque<>();
    private final List<VenueOrder> received = new ArrayList<>();
    private final List<VenueOrder> book = new ArrayList<>();
    private long priceTicks = Prices.START;
    /** The wallet's coins, or the derivative position. */
    private long heldLots;

    TinyVenue(Setup setup, Reports reports) {
        this.reports = reports;
        isSpot = setup.isSpot();
        heldLots = setup.openingLots();
    }

    long priceTicks() {
        return priceTicks;
    }

    long restingLots(VenueOrder.Type type, int sign) {
        long lots = 0;
        for (VenueOrder order : book) {
            lots += order.type == type && order.sign == sign ? order.openLots : 0;
        }
        return lots;
    }

    long unlockedLots() {
        return heldLots - restingLots(VenueOrder.Type.LIMIT, -1) - restingLots(VenueOrder.Type.BACKSTOP, -1);
    }

    boolean hasRequests() {
        return !requests.isEmpty();
    }

    void place(VenueOrder order) {
        received.add(order);
        requests.add(new Request(order, false));
    }

    void cancel(long orderId, int attempt) {
        for (VenueOrder order : received) {
            if (order.id == orderId && order.attempt == attempt) {
                requests.add(new Request(order, true));
            }
        }
    }

    /** Requests what a gateway requests when it finds its kill file. */
    void cancelLimitOrders() {
        for (VenueOrder order : received) {
            if (order.type == VenueOrder.Type.LIMIT && order.openLots > 0) {
                requests.add(new Request(order, true));
            }
        }
    }

    /** Executes the waiting requests, and those that their reports cause. */
    void respond() {
        for (int count = 0; hasRequests(); count++) {
            Verdict.require(count < MAX_REQUESTS_AT_ONCE, "rule 8: requests are repeated without a pause");
            final Request request = requests.remove();
            if (!request.isCancel) {
                accept(request.order);
            } else if (request.order.openLots > 0) {
                end(request.order, ExecutionKind.CANCELLED);
            } else {
                reports.onStatus(request.order, ExecutionKind.CANCEL_REJECTED);
            }
        }
        book.forEach(order -> order.isOvertaken = false);
    }

    /** A limit order fills completely if the price passes it, and by one lot if the price only touches it. */
    void movePrice(long newTicks) {
        priceTicks = newTicks;
        for (VenueOrder order : List.copyOf(book)) {
            if (order.type == VenueOrder.Type.LIMIT && isExecutable(order)) {
                execute(order, order.priceTicks == priceTicks ? 1 : order.openLots, order.priceTicks);
            }
        }
    }

    void triggerBackstops() {
        for (VenueOrder order : List.copyOf(book)) {
            if (order.type == VenueOrder.Type.BACKSTOP && isExecutable(order)) {
                execute(order, order.openLots, priceTicks);
            }
        }
    }

    void tradeOutside(long signedLots) {
        received.forEach(order -> order.isOvertaken = true);
        execute(
                new VenueOrder(VenueOrder.OUTSIDE, 0, VenueOrder.Type.MARKET, signedLots, 0, false),
                Math.abs(signedLots),
                priceTicks);
    }

    private void accept(VenueOrder order) {
        final boolean lacksCoins = isSpot && order.sign < 0 && order.openLots > unlockedLots();
        if (lacksCoins || fillableLots(order) == 0 || (order.type == VenueOrder.Type.BACKSTOP && isExecutable(order))) {
            end(order, ExecutionKind.REJECTED);
            return;
        }
        book.add(order);
        reports.onStatus(order, ExecutionKind.ACCEPTED);
        if (isExecutable(order)) {
            execute(order, order.openLots, priceTicks);
        }
    }

    private boolean isExecutable(VenueOrder order) {
        return switch (order.type) {
            case MARKET -> true;
            case LIMIT -> order.sign * (order.priceTicks - priceTicks) >= 0;
            case BACKSTOP -> order.sign * (priceTicks - order.priceTicks) >= 0;
        };
    }

    private long fillableLots(VenueOrder order) {
        return order.isReduceOnly && !isSpot ? Math.clamp(-order.sign * heldLots, 0, order.openLots) : order.openLots;
    }

    private void execute(VenueOrder order, long offeredLots, long atTicks) {
        final long lots = Math.min(offeredLots, fillableLots(order));
        heldLots += order.sign * lots;
        order.openLots -= lots;
        if (order.openLots == 0) {
            book.remove(order);
        }
        if (lots > 0) {
            reports.onFill(order, lots, atTicks);
        }
        if (lots < offeredLots) {
            end(order, ExecutionKind.EXPIRED);
        }
    }

    private void end(VenueOrder order, ExecutionKind kind) {
        book.remove(order);
        order.openLots = 0;
        reports.onStatus(order, kind);
    }
}
