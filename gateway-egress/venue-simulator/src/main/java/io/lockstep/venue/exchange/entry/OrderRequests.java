package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;
import io.lockstep.venue.exchange.service.AccountService;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.exchange.service.RequestPipeline;

/** Handles requests that place, change, cancel or query single orders. */
public final class OrderRequests {
    private final VenueTime time;
    private final Listings listings;
    private final RequestPipeline path;
    private final OrderRecorder recorder;
    private final OrderEntry entry;
    private final OrderChanges changes;
    private final AlgoOrders algos;
    private final AccountService accounts;
    private final DeadManSwitch deadMan;
    private boolean countdownCancelsAlgos;

    public OrderRequests(
            VenueTime time,
            Listings listings,
            RequestPipeline path,
            OrderRecorder recorder,
            OrderEntry entry,
            OrderChanges changes,
            AlgoOrders algos,
            AccountService accounts) {
        this.time = time;
        this.listings = listings;
        this.path = path;
        this.recorder = recorder;
        this.entry = entry;
        this.changes = changes;
        this.algos = algos;
        this.accounts = accounts;
        deadMan = new DeadManSwitch(path, changes);
    }

    /** Records the arrival and rejection of an order that failed an earlier check. */
    public void refuseOrder(Caller caller, Parameters parameters, VenueError error) {
        final Fact.Received order = recorder.receive(caller.market(), caller.apiKey(), parameters);
        recorder.reject(order.orderId(), error);
        recorder.commit();
    }

    public void place(Caller caller, Parameters parameters, Outcome.Answer answer) {
        final Fact.Received order = recorder.receive(caller.market(), caller.apiKey(), parameters);
        try {
            final ReceiveWindow window = path.admit(caller, Operation.PLACE, parameters);
            final OrderTerms terms = entry.checkOnArrival(caller.market(), order, parameters);
            path.enter(caller, answer, () -> entry.place(order, terms, window));
        } catch (Refusal refusal) {
            recorder.reject(order.orderId(), refusal.error());
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
        recorder.commit();
    }

    /** Validates an order without placing it. */
    public void test(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.PLACE, parameters, answer, _ -> {
            entry.checkOnArrival(
                    caller.market(), recorder.describe(0, caller.market(), caller.apiKey(), parameters), parameters);
            return parameters.isTrue("computeCommissionRates") ? accounts.commissionOfOrder() : new Outcome.Done();
        });
    }

    public void cancel(Caller caller, Parameters parameters, Outcome.Answer answer) {
        askAboutOrder(caller, Operation.CANCEL, parameters, answer, window -> entry.cancel(caller, parameters, window));
    }

    /** Cancels all open orders of a symbol. */
    public void cancelAll(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.CANCEL_ALL, parameters, answer, window -> {
            window.checkAtMatching(caller.market(), time.epochNs());
            final Holding holding = holding(caller, parameters);
            if (caller.market() == Market.SPOT && holding.open().isEmpty()) {
                throw new Refusal(VenueError.UNKNOWN_ORDER);
            }
            return changes.cancelAll(holding);
        });
    }

    public void cancelReplace(Caller caller, Parameters parameters, Outcome.Answer answer) {
        final Fact.Received order = recorder.receive(caller.market(), caller.apiKey(), parameters);
        try {
            final ReceiveWindow window = path.admit(caller, Operation.CANCEL_REPLACE, parameters);
            parameters.require("cancelReplaceMode");
            final OrderTerms terms = entry.checkOnArrival(caller.market(), order, parameters);
            path.enter(caller, answer, () -> changes.replace(caller, parameters, order, terms, window));
        } catch (Refusal refusal) {
            recorder.reject(order.orderId(), refusal.error());
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
        recorder.commit();
    }

    /** Spot: reduces an order's quantity and keeps its queue priority. */
    public void shrink(Caller caller, Parameters parameters, Outcome.Answer answer) {
        askAboutOrder(
                caller, Operation.SHRINK, parameters, answer, window -> changes.shrink(caller, parameters, window));
    }

    /** USD-M: changes an order's price and quantity; it loses its queue priority. */
    public void modify(Caller caller, Parameters parameters, Outcome.Answer answer) {
        askAboutOrder(
                caller, Operation.MODIFY, parameters, answer, window -> changes.modify(caller, parameters, window));
    }

    public void status(Caller caller, Parameters parameters, Outcome.Answer answer) {
        askAboutOrder(
                caller,
                Operation.STATUS,
                parameters,
                answer,
                _ -> new Outcome.Found(entry.find(caller, parameters, VenueError.NO_SUCH_ORDER)));
    }

    /** Sets the dead-man switch of a USD-M symbol. */
    public void countDown(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.COUNTDOWN, parameters, answer, _ -> {
            parameters.require("countdownTime");
            final Holding holding = holding(caller, parameters);
            return deadMan.set(holding, parameters.findNumber("countdownTime", 0), () -> {
                if (countdownCancelsAlgos) {
                    algos.cancelAll(caller.apiKey(), holding.listing());
                }
            });
        });
    }

    /** Makes USD-M's dead-man switch cancel conditional orders too. Binance does not document whether it does. */
    public void cancelAlgosOnCountdown() {
        countdownCancelsAlgos = true;
    }

    /** Conditional orders of USD-M. */
    public void algo(Caller caller, AlgoRequest request, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.ALGO, parameters, answer, window -> {
            window.checkAtMatching(caller.market(), time.epochNs());
            return request.run(algos, caller, parameters);
        });
    }

    /** Conditional orders of an account with one wallet, on either market. */
    public void unifiedAlgo(Caller caller, AlgoRequest request, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.ALGO_UNIFIED, parameters, answer, window -> {
            window.checkAtMatching(caller.market(), time.epochNs());
            path.account(caller).unify();
            return request.run(algos, caller, parameters);
        });
    }

    private void askAboutOrder(
            Caller caller,
            Operation operation,
            Parameters parameters,
            Outcome.Answer answer,
            RequestPipeline.Step step) {
        try {
            final ReceiveWindow window = path.admit(caller, operation, parameters);
            listings.require(caller.market(), parameters.find("symbol"));
            OrderEntry.checkNamesOrder(parameters);
            ClientOrderIds.check(caller.market(), "newClientOrderId", parameters.find("newClientOrderId"));
            path.enter(caller, answer, () -> step.run(window));
        } catch (Refusal refusal) {
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
    }

    private Holding holding(Caller caller, Parameters parameters) throws Refusal {
        return path.account(caller).holding(listings.require(caller.market(), parameters.find("symbol")));
    }
}
