package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.List;
import java.util.function.Consumer;

/**
 * An account at a venue, in whatever protocol it speaks. A core without socket, thread or clock: its shell brings bytes
 * and time. Every request ends in exactly one answer; nothing is ever sent twice by the session itself.
 */
public interface VenueSession extends AccountQueries, AutoCloseable {
    /** The code of a refusal of our own side: there was no connection, and nothing was sent. */
    int NOT_CONNECTED = 0;

    /** The code of a refusal of our own side: a limit of the venue is near, and nothing was sent. */
    int OVER_BUDGET = 1;

    /** The code of a refusal of our own side: the venue said to wait, and nothing was sent. */
    int TOLD_TO_WAIT = 2;

    /** Whether a refusal's code is one of our own side. A venue's codes are negative. */
    static boolean isNotSent(int code) {
        return code >= NOT_CONNECTED;
    }

    /** Of any asset, in units. */
    long ONE = 100_000_000;

    /** The {@link #contractUnits} of an instrument whose size is unreadable. Exits can do without the size, and entries cannot. */
    long UNREADABLE_CONTRACT = 1;

    /** Opens an account's session; each needs the other. */
    @FunctionalInterface
    interface Opener {
        VenueSession open(Listener listener);
    }

    /** Told what the venue says unasked. */
    interface Listener {
        /** Requests can be made, and the account's own events come in. */
        void onReady();

        /** Neither can be relied on: what happens until the next {@link #onReady} must be asked for then. */
        void onDown();

        void onTrade(VenueShard shard, VenueTrade trade);

        /** An order changed: without a trade, or by the one that was told just before. */
        void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs);

        /** What is available of an asset changed. */
        void onBalance(VenueBalance balance);

        /** A position changed. */
        void onPosition(VenuePosition position);

        /** Something came into the account, or went out of it. */
        void onTransfer(VenueTransfer transfer);

        /** Something else was booked than trades, such as funding: {@link #bookings} will list it. */
        default void onBooked() {}

        /** The account's leverage on a symbol has changed: {@link #margin} returns the new terms. */
        default void onMarginChanged(String symbol) {}

        /** Something was said of an order of ours that made no sense: where it stands must be asked for. */
        void onUnclear(VenueShard shard, String clientOrderId);
    }

    /** What it is about: each shard is told before the first request about it, and may be told again. */
    void shards(List<VenueShard> shards);

    boolean isReady();

    /** From now on, lists leave out their unreadable items instead of failing. */
    default void skipUnreadable(Skipping.Listener listener) {}

    /** Units of the asset that a quantity of one is: less or more than one where contracts are traded; 0 where not known yet. */
    default long contractUnits(VenueShard shard) {
        return ONE;
    }

    /** Whether requests wait for the venue's limits: to ask again would only make the line longer. */
    boolean isHeldUp();

    /** Whether every fill passes through the gateway, which reconciling a trading account relies on. */
    default boolean reportsAllFills() {
        return true;
    }

    /** Stops wait for a takeover, so its queries may use more of the rate limit than routine ones. */
    default void setTakingOver(boolean isTakingOver) {}

    default boolean hasTransferHistory() {
        return false;
    }

    /** Whether {@link #statement} also has the trades of the shards' symbols. */
    default boolean listsOwnTrades() {
        return false;
    }

    /** Whether all symbols of the account have one margin mode. */
    default boolean sharesMarginMode() {
        return false;
    }

    /** The next {@link #statement} must not rely on events, because some were missed. */
    default void onEventsMissed() {}

    /** False while a rate limit spreads an outage's trades over further calls of {@link #statement}. */
    default boolean isStatementComplete() {
        return true;
    }

    /** For a venue at which each order names its margin mode. An open position's mode takes precedence. */
    default void useMarginMode(VenueShard shard, boolean isIsolated) {}

    /** Whether an error code means that the API key is invalid, expired, or lacks a permission. */
    default boolean isKeyRejected(int code) {
        return false;
    }

    /** Time passes: connects, keeps alive, gives up on answers. */
    void onTimer(long nowNs);

    /** Both lists of open orders. */
    default void openOrdersAndStops(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        final Consumer<VenueAnswer<List<VenueOrder>>> joined = VenueAnswer.joining(2, then);
        openOrders(nowNs, shard, joined);
        openStops(nowNs, shard, joined);
    }

    /** Whether a triggered stop places orders under other names. {@link #triggeredOrders} then identifies them. */
    default boolean renamesTriggeredStops() {
        return false;
    }

    /** The venue's ids of the orders that a stop has placed. Refused with {@link #unknownOrderCode} if it does not know the stop. */
    default void triggeredOrders(long nowNs, AttemptId stop, Consumer<VenueAnswer<List<Long>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    /** Whether the dead-man switch is known to leave stops alone. Otherwise it is off for a symbol that has one. */
    default boolean countdownSparesStops() {
        return false;
    }

    /** Sends an attempt: a MARKET or LIMIT order, or a STOP_MARKET order if {@link AttemptId#isStop}. */
    void place(long nowNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then);

    void cancel(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then);

    /** Refused with {@link #unknownOrderCode} where the venue does not know it. */
    void query(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then);

    /** The same, by the venue's own number. */
    void query(long nowNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then);

    /**
     * Whether the venue cancels a symbol's orders by itself when it hears nothing for a while; {@link #countDown} tells it.
     */
    boolean hasDeadManSwitch();

    /** Shards with the same scope share one countdown. */
    default String countdownScope(VenueShard shard) {
        return shard.symbol();
    }

    /** The longest countdown that the venue accepts. */
    default long maxCountdownNs() {
        return Long.MAX_VALUE;
    }

    /**
     * The venue cancels the orders in the shard's {@link #countdownScope} when so much time has passed, unless it is told
     * again before. Answered with what the venue counts down, in nanoseconds.
     *
     * @param lengthNs 0 stops it
     */
    void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then);

    /** The venue's error code for an order that it does not know. */
    int unknownOrderCode();

    /** How it stands, as of now. */
    SessionFigures figures(long nowNs);

    /** Ends all connections; what waits for an answer gets none. */
    @Override
    void close();
}
