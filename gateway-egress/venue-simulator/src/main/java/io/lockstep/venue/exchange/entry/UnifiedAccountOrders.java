package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.exchange.service.RequestPipeline;
import java.util.List;

/**
 * Order handling for accounts with one wallet for all markets, as at OKX: an order that the market does not allow is accepted
 * and then ended, price and size can be amended in every market, and cancel-all covers all symbols.
 */
public final class UnifiedAccountOrders {
    /** What an account asks of itself. */
    @FunctionalInterface
    public interface Question {
        Outcome ask(PaperAccount account) throws Refusal;
    }

    private final RequestPipeline path;
    private final Listings listings;
    private final OrderRecorder recorder;
    private final OrderEntry entry;
    private final OrderChanges changes;

    public UnifiedAccountOrders(
            RequestPipeline path, Listings listings, OrderRecorder recorder, OrderEntry entry, OrderChanges changes) {
        this.path = path;
        this.listings = listings;
        this.recorder = recorder;
        this.entry = entry;
        this.changes = changes;
    }

    /** Places an order. One that may only be the maker and would take, or that cannot fill at once, is taken and expires. */
    public void place(Caller caller, Parameters parameters, Outcome.Answer answer) {
        final Fact.Received order = recorder.receive(caller.market(), caller.apiKey(), parameters);
        try {
            final ReceiveWindow window = path.admit(caller, Operation.PLACE_UNIFIED, parameters);
            final OrderTerms terms = entry.checkOnArrival(caller.market(), order, parameters);
            final PaperAccount account = path.account(caller);
            account.unify();
            if (!entry.acceptsDuplicateIds
                    && account.holding(listings.require(caller.market(), order.symbol()))
                                    .find(order.clientOrderId())
                            != null) {
                throw new Refusal(VenueError.DUPLICATE_ORDER); // also where the other has ended
            }
            path.enter(caller, answer, () -> entry.placeOrEnd(order, terms, window));
        } catch (Refusal refusal) {
            recorder.reject(order.orderId(), refusal.error());
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
        recorder.commit();
    }

    /** An order gets another price or quantity, as far as the request names one. */
    public void amend(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.AMEND, parameters, answer, window -> {
            listings.require(caller.market(), parameters.find("symbol"));
            OrderEntry.checkNamesOrder(parameters);
            return changes.amend(caller, parameters, window);
        });
    }

    /** Answers as the account stands when the question has come to the matching engine. */
    public void ask(Caller caller, Parameters parameters, Outcome.Answer answer, Question question) {
        path.ask(caller, Operation.GENERAL, parameters, answer, _ -> {
            final PaperAccount account = path.account(caller);
            account.unify();
            return question.ask(account);
        });
    }

    /**
     * Cancels all orders of an account, now.
     *
     * @param tag that they must have; empty for all
     * @param name of the cancels
     */
    public void cancelAll(PaperAccount account, String tag, String name) {
        for (final Market market : Market.values()) {
            for (final Holding holding : account.holdings(market)) {
                for (final PaperOrder order : List.copyOf(holding.open())) {
                    final boolean isMeant = tag.isEmpty() || tag.equals(order.text("tag", ""));
                    if (isMeant && order.status().isOpen()) { // its list may have gone with another
                        entry.cancel(order, name);
                    }
                }
            }
        }
        recorder.commit();
    }

    /** Cancels an order at once, if it is open. */
    public void cancel(PaperOrder order) {
        if (order.status().isOpen()) {
            entry.cancel(order, null);
        }
    }

    /** From now on, no account's client order ids need to be unique. */
    public void acceptDuplicateIds() {
        entry.acceptsDuplicateIds = true;
    }

    public void rejectOversizedExits() {
        entry.rejectsOversizedExits = true;
    }
}
