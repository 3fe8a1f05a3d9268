package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.MarginEstimate;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.service.RequestPipeline;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes a backtest's market and IOC orders from numbers instead of request text, and keeps no record of the orders themselves.
 * Filters, matching, fees and bookings are those of every other order. An order that might be rejected is left to the ordinary
 * request path, which gives the exact answer.
 */
public final class ImmediateOrders {
    /** The outcome of an order; whatever its trades did not fill has expired. */
    public record Executed(long orderId, List<PaperTrade> trades) {}

    private final OrderTable table;
    private final OrderRecorder recorder;
    private final OrderEntry entry;
    private final FundingPayments funding;
    private final RequestPipeline path;

    public ImmediateOrders(
            OrderTable table, OrderRecorder recorder, OrderEntry entry, FundingPayments funding, RequestPipeline path) {
        this.table = table;
        this.recorder = recorder;
        this.entry = entry;
        this.funding = funding;
        this.path = path;
    }

    /** Runs an action when a request that is sent now reaches the matching engine. */
    public void onArrival(Lane lane, Runnable action) {
        path.onArrival(lane, action);
    }

    /**
     * Executes an order that has arrived.
     *
     * @param terms of a market or IOC order in one-way position mode
     * @return null, with nothing changed, if the order needs the ordinary request path
     */
    public @Nullable Executed execute(PaperAccount account, PaperBook book, OrderTerms terms) {
        final Holding holding = account.holding(book.listing());
        if (!isCertainlyAccepted(account, holding, book, terms)) {
            return null;
        }
        final long orderId = table.takeOrderId();
        final List<PaperTrade> trades = new ArrayList<>(1);
        book.take(
                terms,
                (priceTicks, lots) ->
                        trades.add(recorder.bookTakerFill(account, holding, orderId, terms.side(), priceTicks, lots)));
        return new Executed(orderId, trades);
    }

    /** Expires the reduce-only orders that an execution has left without a position. To be called after {@link #execute}. */
    public void settle() {
        recorder.commit();
    }

    private boolean isCertainlyAccepted(PaperAccount account, Holding holding, PaperBook book, OrderTerms terms) {
        final Listing listing = book.listing();
        final long bestTicks = book.referenceTicks(terms.side());
        if (bestTicks == 0 || holding.open().size() >= listing.caps().orders()) {
            return false;
        }
        try {
            OrderEntry.checkOpen(listing);
            entry.checkFilters(listing, terms, bestTicks);
            if (listing.market() == Market.USDM) {
                ReduceOnlyRules.check(account, holding, terms);
            } else {
                Filters.checkPosition(account, holding, terms);
            }
        } catch (Refusal refusal) {
            return false;
        }
        final long notionalUnits = listing.notionalUnits(Math.max(bestTicks, terms.priceTicks()), terms.quantityLots());
        if (listing.market() == Market.SPOT) {
            final boolean isBuy = terms.side() == OrderSide.BUY;
            final String asset =
                    isBuy ? listing.rules().quoteAsset() : listing.rules().baseAsset();
            final long neededUnits = isBuy ? notionalUnits : listing.baseUnits(terms.quantityLots());
            return neededUnits <= account.balance(Market.SPOT, asset) - account.lockedUnits(asset);
        }
        return terms.isReduceOnly()
                ? terms.quantityLots() <= holding.position(PositionSide.BOTH).closableLots(terms.side())
                : MarginEstimate.of(account, listing.rules().terms().settleAsset(), funding)
                        .isAmpleFor(notionalUnits);
    }
}
