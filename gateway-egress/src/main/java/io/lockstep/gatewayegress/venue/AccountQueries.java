package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What can be asked about an account at a venue. Questions may wait for the venue's limits; each gets exactly one answer. */
public interface AccountQueries {
    /** The response of an adapter without {@link #accountOrders}. */
    String ONLY_BY_SYMBOL = "this venue lists orders only by symbol";

    void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then);

    /** The client order ids of the shard's latest triggered stops, by the venue's ids of the orders that they placed. */
    default void stopHistory(long nowNs, VenueShard shard, Consumer<VenueAnswer<Map<Long, String>>> then) {
        then.accept(new VenueAnswer.Ok<>(Map.of()));
    }

    /** One page of a symbol's most recent orders. The symbol need not have a shard. */
    default void latestOrders(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    /** A symbol's most recent stops, with their terms. The list may include other orders. */
    default void latestStops(long nowNs, String symbol, Consumer<VenueAnswer<List<PastOrder>>> then) {
        latestOrders(nowNs, symbol, then);
    }

    /** The open conditional orders that {@link #openOrders} does not list, because the venue keeps them separately. */
    default void openStops(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    /** The account's trades from a {@link VenueTrade#cursor} on, oldest first, as many as the venue gives at once. */
    void trades(long nowNs, VenueShard shard, long fromCursor, Consumer<VenueAnswer<List<VenueTrade>>> then);

    /** The account's orders from the venue's number of one on, open or ended, oldest first, as many as it gives at once. */
    void orders(long nowNs, VenueShard shard, long fromVenueOrderId, Consumer<VenueAnswer<List<VenueOrder>>> then);

    /**
     * All that was booked on the account beside trades from a time on, oldest first: funding of any symbol, and what else came
     * in and went out. A market whose stream tells it, {@link VenueSession.Listener#onTransfer}, has none here.
     */
    void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then);

    /** What the account has, of every asset that the venue lists; of one that it does not list, it has none. */
    void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then);

    /**
     * The account's positions, of any symbol; where none is listed there is none. A market without positions has none.
     */
    void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then);

    /**
     * Whether the account has two positions of each instrument, one for each direction (hedging mode). A market without
     * positions has not.
     */
    default void isHedging(long nowNs, Consumer<VenueAnswer<Boolean>> then) {
        then.accept(new VenueAnswer.Ok<>(false));
    }

    /** How many trades the venue gives at once: as many mean that there may be more. */
    int tradesAtOnce();

    /** Leverage, margin mode and brackets of a derivative shard. */
    default void margin(long nowNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        then.accept(new VenueAnswer.Unknown<>("this venue has no margin terms"));
    }

    /** The open orders and stops of all symbols of the market. */
    default void accountOrders(long nowNs, Consumer<VenueAnswer<List<ListedOrder>>> then) {
        then.accept(new VenueAnswer.Unknown<>(ONLY_BY_SYMBOL));
    }

    /**
     * The trades of many shards from one list of the account, oldest first, by shard id. It fails if the venue has no such list, or if
     * that is so long that {@link #trades} is quicker.
     *
     * @param fromNs earlier trades may be left out; 0 reads as far back as {@link #trades} does without a cursor
     */
    default void accountTrades(
            long nowNs,
            List<VenueShard> shards,
            long fromNs,
            Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> then) {
        then.accept(new VenueAnswer.Unknown<>("this venue lists trades only by symbol"));
    }

    /** The history of the transfers that the stream reports and {@link #bookings} lacks. Their ids differ from those on the stream. */
    default void transferHistory(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueTransfer>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    /** As {@link #bookings}, with each trade's {@link TradePayment}s, and for up to three months. */
    default void statement(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        bookings(nowNs, fromNs, then);
    }

    /** Responds with false, and changes nothing, if open positions or orders prevent a change of the mode. */
    default void setMargin(long nowNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        then.accept(new VenueAnswer.Refused<>(-1, "this venue has no margin settings"));
    }
}
