package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Passes a session's account queries to its venue's implementation, and logs those that fail. */
public abstract class LoggedQueries implements AccountQueries {
    private final QueryFailures failures;

    LoggedQueries(QueryFailures failures) {
        this.failures = failures;
    }

    /** The venue's REST queries. */
    protected abstract AccountQueries queries();

    /** Whether the venue refuses something because it does not list the symbol, or no longer. */
    protected abstract boolean isUnlisted(int code);

    protected abstract void at(long nowNs);

    /** ... and there is nothing to be listed: that must not keep the account's other symbols from being traded. */
    private <T> Consumer<VenueAnswer<List<T>>> orNone(Consumer<VenueAnswer<List<T>>> then) {
        return answer -> then.accept(
                answer instanceof VenueAnswer.Refused<List<T>>(var code, var _) && isUnlisted(code)
                        ? new VenueAnswer.Ok<>(List.of())
                        : answer);
    }

    @Override
    public final void openOrders(long atNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        queries().openOrders(atNs, shard, orNone(failures.logging(atNs, "open orders", then)));
    }

    @Override
    public final void openStops(long atNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        queries().openStops(atNs, shard, orNone(failures.logging(atNs, "conditional orders", then)));
    }

    @Override
    public final void stopHistory(long atNs, VenueShard shard, Consumer<VenueAnswer<Map<Long, String>>> then) {
        queries().stopHistory(atNs, shard, failures.logging(atNs, "triggered stops", then));
    }

    @Override
    public final void latestOrders(long atNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        queries().latestOrders(atNs, symbol, orNone(failures.logging(atNs, "order history", then)));
    }

    @Override
    public final void latestStops(long atNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        queries().latestStops(atNs, symbol, orNone(failures.logging(atNs, "stop history", then)));
    }

    @Override
    public final void trades(long atNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        queries().trades(atNs, shard, fromId, orNone(failures.logging(atNs, "trades", then)));
    }

    @Override
    public final void orders(long atNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        queries().orders(atNs, shard, fromId, orNone(failures.logging(atNs, "order history", then)));
    }

    @Override
    public final void bookings(long atNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        queries().bookings(atNs, fromNs, failures.logging(atNs, "funding and transfers", then));
    }

    @Override
    public final void balances(long atNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        queries().balances(atNs, failures.logging(atNs, "balances", then));
    }

    @Override
    public final void positions(long atNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        queries().positions(atNs, failures.logging(atNs, "positions", then));
    }

    @Override
    public final void isHedging(long atNs, Consumer<VenueAnswer<Boolean>> then) {
        queries().isHedging(atNs, then);
    }

    @Override
    public final int tradesAtOnce() {
        return queries().tradesAtOnce();
    }

    @Override
    public final void margin(long atNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        at(atNs);
        queries().margin(atNs, shard, then);
    }

    @Override
    public final void accountOrders(long atNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        queries().accountOrders(atNs, failures.logging(atNs, "open orders of all symbols", then));
    }

    @Override
    public final void accountTrades(
            long atNs,
            List<VenueShard> shards,
            long fromNs,
            Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> then) {
        queries().accountTrades(atNs, shards, fromNs, then);
    }

    @Override
    public final void transferHistory(long atNs, long fromNs, Consumer<VenueAnswer<List<VenueTransfer>>> then) {
        queries().transferHistory(atNs, fromNs, failures.logging(atNs, "transfer history", then));
    }

    @Override
    public void statement(long atNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        queries().statement(atNs, fromNs, failures.logging(atNs, "account statement", then));
    }

    @Override
    public void setMargin(long atNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        queries().setMargin(atNs, shard, change, then);
    }
}
