package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.Stop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Stop orders: open and in the ledger, but not in the book until a market trade triggers them. A trailing stop's best
 * price is not in the ledger, so after a restart it trails from the next trade.
 */
public final class StopOrders implements MarketTape.Listener {
    private final PaperMarket market;
    private final OrderRecorder recorder;
    private final GoodTillDateExpiry goodTill;
    private final Predicate<PaperOrder> isCovered;

    /** By listing and in the order of arrival. */
    private final Map<Listing, Map<PaperOrder, StopTrigger>> waiting = new HashMap<>();

    public StopOrders(
            PaperMarket market, OrderRecorder recorder, GoodTillDateExpiry goodTill, Predicate<PaperOrder> isCovered) {
        this.isCovered = isCovered;
        this.market = market;
        this.recorder = recorder;
        this.goodTill = goodTill;
    }

    /** An order must wait for something that is not so already. */
    public void check(Listing listing, Stop stop) throws Refusal {
        final MarketTape.Print last = market.tape(listing).last();
        if (last != null && !stop.isTrailing() && stop.isReached(last.priceTicks())) {
            throw new Refusal(VenueError.WOULD_TRIGGER);
        }
    }

    /** An order that was accepted, or released, begins: it waits for its price, or comes to the book. */
    public void begin(PaperOrder order) {
        if (order.terms().stop() != null && !order.isWorking()) {
            await(order, order.terms().stop());
        } else {
            work(order);
        }
    }

    private void await(PaperOrder order, Stop stop) {
        final StopTrigger watch = new StopTrigger(stop);
        final MarketTape.Print last = market.tape(order.listing()).last();
        if (last != null && stop.isTrailing()) {
            watch.sees(last.priceTicks());
        }
        waiting.computeIfAbsent(order.listing(), _ -> new LinkedHashMap<>()).put(order, watch);
    }

    @Override
    public void onPrint(MarketTape tape, MarketTape.Print print) {
        final Map<PaperOrder, StopTrigger> orders = waiting.get(tape.listing());
        if (orders == null) {
            return;
        }
        final List<PaperOrder> met = new ArrayList<>();
        for (final Iterator<Map.Entry<PaperOrder, StopTrigger>> each =
                        orders.entrySet().iterator();
                each.hasNext(); ) {
            final Map.Entry<PaperOrder, StopTrigger> next = each.next();
            if (!next.getKey().status().isOpen()) {
                each.remove(); // its owner took it off
            } else if (next.getValue().sees(print.priceTicks())) {
                each.remove();
                met.add(next.getKey());
            }
        }
        met.forEach(this::trigger);
    }

    private void trigger(PaperOrder order) {
        if (order.status().isOpen() && order.isDormant() && !isCovered.test(order)) {
            recorder.expire(order, "NO_FUNDS");
        } else if (order.status().isOpen()) {
            recorder.trigger(order);
            recorder.settle(); // the other of its pair goes first
            work(order);
        }
    }

    /** The order takes what it can, and waits on the book or is over. */
    private void work(PaperOrder order) {
        final PaperBook book = market.book(order.listing());
        final OrderTerms terms = order.terms();
        if (!terms.isAllOrNothing() || book.canFill(terms)) {
            book.take(order);
        }
        if (order.status().isOpen() && terms.canRest()) {
            rest(order);
        } else if (order.status().isOpen()) {
            recorder.expire(
                    order,
                    terms.type().isMarket()
                            ? "NO_LIQUIDITY"
                            : terms.timeInForce().name());
        }
    }

    /** The order waits on the book. */
    public void rest(PaperOrder order) {
        market.book(order.listing()).rest(order);
        goodTill.add(order);
    }
}
