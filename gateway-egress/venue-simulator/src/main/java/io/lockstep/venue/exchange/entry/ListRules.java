package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.OrderType;
import io.lockstep.venue.exchange.order.Stop;
import io.lockstep.venue.exchange.request.ListKind;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.List;

/** The venue's rules for the orders that a list may combine. */
final class ListRules {
    private static final int LISTED = 500;
    private static final int LISTED_MAX = 1_000;

    private ListRules() {}

    /** @param terms in the order of the list: of a pair the upper one first, but where it is asked for in the old way */
    static void check(ListKind kind, List<OrderTerms> terms) throws Refusal {
        final OrderType first = terms.getFirst().type();
        if (kind.contingency().equals("OTO") && first != OrderType.LIMIT && first != OrderType.LIMIT_MAKER) {
            throw new Refusal(VenueError.COMPOSITION);
        }
        switch (kind) {
            case OCO -> checkPair(terms.getFirst(), terms.getLast());
            case OTOCO -> checkPair(terms.get(1), terms.getLast());
            case OTO, OLD_OCO -> {}
        }
    }

    private static void checkPair(OrderTerms above, OrderTerms below) throws Refusal {
        final boolean isBuy = above.side() == OrderSide.BUY;
        for (final OrderTerms terms : List.of(above, below)) {
            if (terms.type() == OrderType.LIMIT || terms.type() == OrderType.MARKET) {
                throw new Refusal(VenueError.OCO_TYPE);
            }
        }
        if (above.type() == OrderType.LIMIT_MAKER && below.type() == OrderType.LIMIT_MAKER) {
            throw new Refusal(VenueError.OCO_TWO_LIMITS);
        }
        final OrderTerms worse = isBuy ? above : below;
        final OrderTerms better = isBuy ? below : above;
        if (worse.type() == OrderType.LIMIT_MAKER) {
            throw new Refusal(isBuy ? VenueError.OCO_BUY_LIMIT : VenueError.OCO_SELL_LIMIT);
        }
        if (better.type().isLoss()) {
            throw new Refusal(isBuy ? VenueError.OCO_BUY_STOP : VenueError.OCO_SELL_STOP);
        }
        if (!worse.type().isLoss()) {
            throw new Refusal(isBuy ? VenueError.OCO_BUY_PROFIT : VenueError.OCO_SELL_PROFIT);
        }
    }

    /** Of a pair one price lies above the last one, and one below. */
    static void checkPrices(List<OrderTerms> pair, long lastTicks) throws Refusal {
        for (final OrderTerms terms : pair) {
            final Stop stop = terms.stop();
            final long ticks = stop == null ? terms.priceTicks() : stop.ticks();
            final boolean isAbove =
                    (terms.side() == OrderSide.BUY) == terms.type().isLoss();
            if (ticks > 0 && (isAbove ? ticks <= lastTicks : ticks >= lastTicks)) {
                throw new Refusal(VenueError.OCO_PRICES);
            }
        }
    }

    /** From an id on the oldest first, otherwise the latest. */
    static List<OrderList> select(Parameters parameters, List<OrderList> lists) throws Refusal {
        final long fromId = parameters.findNumber("fromId", 0);
        final long startMs = parameters.findNumber("startTime", 0);
        final long endMs = parameters.findNumber("endTime", Long.MAX_VALUE);
        if (parameters.find("fromId") != null && (startMs > 0 || endMs < Long.MAX_VALUE)) {
            throw new Refusal(VenueError.CONTRADICTION);
        }
        final int limit = Math.clamp(parameters.findNumber("limit", LISTED), 1, LISTED_MAX);
        final List<OrderList> found = lists.stream()
                .filter(list -> list.listId() >= fromId)
                .filter(list ->
                        VenueTime.toMs(list.acceptedNs()) >= startMs && VenueTime.toMs(list.acceptedNs()) <= endMs)
                .toList();
        if (found.size() <= limit) {
            return found;
        }
        return parameters.find("fromId") == null
                ? found.subList(found.size() - limit, found.size())
                : found.subList(0, limit);
    }
}
