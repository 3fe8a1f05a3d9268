package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.List;

/**
 * The rules for reduce-only orders. As at Binance and OKX, an order that is larger than the position is shrunk to it, on arrival
 * and whenever the position gets smaller, and then ends as FILLED with less than was ordered. An order with nothing to reduce is
 * rejected, or expires.
 */
public final class ReduceOnlyRules implements OrderRecorder.Settling {
    private final PaperMarket market;
    private final OrderRecorder recorder;

    public ReduceOnlyRules(PaperMarket market, OrderRecorder recorder) {
        this.market = market;
        this.recorder = recorder;
    }

    /** Whether an order fits the account's position mode, and, where it may only reduce, finds something to reduce. */
    static void check(PaperAccount account, Holding holding, OrderTerms terms) throws Refusal {
        final boolean isHedged = account.settings().isHedged();
        if (isHedged == (terms.positionSide() == PositionSide.BOTH)) {
            throw new Refusal(VenueError.USDM_POSITION_SIDE);
        }
        if (isHedged && terms.isReduceOnly()) {
            throw new Refusal(VenueError.notRequired("reduceOnly"));
        }
        if (terms.mustReduce() && leftLots(holding, terms) <= 0) {
            throw new Refusal(VenueError.USDM_REDUCE_ONLY);
        }
    }

    /** Returns the terms of a new order with its quantity limited to the position, if it is reduce-only. */
    static OrderTerms shrunk(Holding holding, OrderTerms terms) {
        final long closableLots = holding.position(terms.positionSide()).closableLots(terms.side());
        return terms.mustReduce() && closableLots < terms.quantityLots()
                ? terms.with(terms.priceTicks(), closableLots)
                : terms;
    }

    /** The resting orders that give way to a triggered stop, because they have reserved its whole position. */
    static List<PaperOrder> displacedBy(Holding holding, OrderTerms terms) {
        return !terms.mustReduce() || leftLots(holding, terms) > 0
                ? List.of()
                : holding.open().stream()
                        .filter(order -> competes(order.terms(), terms))
                        .toList();
    }

    private static boolean competes(OrderTerms other, OrderTerms terms) {
        return other.mustReduce() && other.side() == terms.side() && other.positionSide() == terms.positionSide();
    }

    /** What of the position no other such order is there for. */
    private static long leftLots(Holding holding, OrderTerms terms) {
        long lots = holding.position(terms.positionSide()).closableLots(terms.side());
        for (final PaperOrder order : holding.open()) {
            if (terms.stop() == null && !order.isDormant() && competes(order.terms(), terms)) {
                lots -= order.leavesLots();
            }
        }
        return lots;
    }

    @Override
    public void settle(Holding holding) {
        for (final PaperOrder order : List.copyOf(holding.open())) {
            if (order.fillableLots() < order.leavesLots()) {
                shrink(holding, order);
            }
        }
    }

    private void shrink(Holding holding, PaperOrder order) {
        final long fillableLots = order.fillableLots();
        if (fillableLots == 0) {
            market.book(holding.listing()).remove(order);
            if (holding.trades().getLast().orderId() != order.orderId()) {
                recorder.expire(order, "REDUCE_ONLY"); // another order closed the position
                return;
            }
        }
        final OrderTerms terms = order.terms().with(order.terms().priceTicks(), order.filledLots() + fillableLots);
        recorder.amend(order, terms, order.clientOrderId(), "");
    }
}
