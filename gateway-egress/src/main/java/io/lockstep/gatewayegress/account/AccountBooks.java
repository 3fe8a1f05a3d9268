package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the venue books on the account: trades, funding and whatever else, read into the log. */
final class AccountBooks implements HoldingsCheck.Books, OutsideSales.Books {
    private static final VenueAnswer<Map<Integer, List<VenueTrade>>> NO_LIST =
            new VenueAnswer.Unknown<>("each shard is read separately");

    private final Collection<VenueShard> shards;
    private final TradeReader trades;
    private final BookingReader bookings;
    private final VenueSession session;
    private final EndedBackstops ended;
    private final Bookings booked;
    private final OutsideTrades outsideTrades = new OutsideTrades();
    private final LedgerWallets ledger;
    private final OutsideSales sales;
    private @Nullable MissedTransfers missed;
    private @Nullable HistoryMark mark;
    private int leases;
    private long baselineNs;

    /** @param shards the account's, live */
    AccountBooks(
            VenueSession session,
            Collection<VenueShard> shards,
            TradeReader trades,
            EndedBackstops ended,
            Bookings booked,
            LedgerWallets ledger) {
        this.ledger = ledger;
        sales = new OutsideSales(this, ledger, this::report);
        this.booked = booked;
        this.ended = ended;
        this.shards = shards;
        this.trades = trades;
        this.session = session;
        bookings = new BookingReader(this::query, this::book);
        trades.setDeposits(this::reportDeposits);
    }

    /** Without a mark, the engine does not know the wallet yet, so no sale takes a position's coins. */
    private boolean mayTakeCoins(VenueShard shard, VenueTrade trade) {
        return mark != null && shard.isSpot() && trade.side() == Side.SELL;
    }

    @Override
    public boolean isExplained(VenueShard shard, VenueTrade sale) {
        if (mark == null || sale.venueTimeNs() < mark.comparedNs() || sale.tradeId() == shard.lastTradeId()) {
            return true;
        }
        // In a recovery, stops wait for the comparison with the ledger, so one query must do.
        return bookings.hasDepositsUntil(sale.venueTimeNs(), isRecovering())
                && (isRecovering() || missed().filter(MissedTransfers::hasGap).isEmpty());
    }

    @Override
    public void readDeposits(long nowNs, boolean hadSurplus, Runnable then) {
        missed().filter(_ -> hadSurplus).ifPresent(each -> each.onEventsLost(0, nowNs));
        bookings.read(nowNs, then, then);
    }

    @Override
    public void readWallets(long nowNs, Consumer<VenueAnswer<Holdings>> then) {
        Holdings.query(nowNs, session, unreadable(), then);
    }

    LedgerWallets ledger() {
        return ledger;
    }

    OutsideSales sales() {
        return sales;
    }

    @Override
    public boolean hasWaitingSales() {
        return !sales.isEmpty();
    }

    /** Lets a read report most sales in their place among the other fills. */
    private boolean reportDeposits(long nowNs, VenueShard shard, VenueTrade trade, Runnable retry) {
        if (!mayTakeCoins(shard, trade)) {
            return true;
        }
        missed().filter(_ -> sales.isEmpty()).ifPresent(MissedTransfers::endPause);
        return bookings.handOnOldest(
                nowNs, each -> each.venueTimeNs() <= trade.venueTimeNs() && !withdrawsCoins(each), retry);
    }

    /** Such a booking must not precede the purchase of its coins, which may not be read yet. */
    private boolean withdrawsCoins(VenueBooking booking) {
        return booking.amountUnits() < 0
                && shards.stream().anyMatch(shard -> shard.baseAsset().equals(booking.asset()));
    }

    private void query(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (missed == null) {
            list(nowNs, fromNs, then);
        } else {
            missed.bookings(nowNs, fromNs, then);
        }
    }

    /** Without a mark it is unknown which trades the opening balances include, so trades outside the cell are not booked. */
    private void list(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> whenComplete) {
        // A new lease resumes after the latest booking in the log, so none may overtake an unreadable one.
        final Consumer<VenueAnswer<List<VenueBooking>>> then = unreadable().whole(Kind.BOOKING, whenComplete);
        if (mark == null) {
            session.bookings(nowNs, fromNs, then);
        } else {
            final long sinceNs = mark.sinceNs();
            session.statement(nowNs, fromNs, VenueAnswer.map(all -> relevant(nowNs, all, sinceNs), then));
        }
    }

    private List<VenueBooking> relevant(long nowNs, List<VenueBooking> all, long sinceNs) {
        final Set<String> symbols = shards.stream().map(VenueShard::symbol).collect(Collectors.toSet());
        outsideTrades.onShards(symbols);
        final List<String> wallets = Holdings.assets(shards);
        final List<VenueBooking> relevant = new ArrayList<>();
        for (final VenueBooking booking : all) {
            if (!(booking instanceof TradePayment trade)) {
                relevant.add(booking);
            } else if (trade.venueTimeNs() > sinceNs
                    && !trade.symbol().isEmpty()
                    && !symbols.contains(trade.symbol())) {
                outsideTrades.onFound(nowNs, trade.symbol(), isRecovering());
                if (wallets.contains(trade.asset())) {
                    relevant.add(trade);
                }
            }
        }
        relevant.sort(Comparator.comparingLong(VenueBooking::venueTimeNs));
        return relevant;
    }

    UnreadableItems unreadable() {
        return trades.unreadable();
    }

    MissedFills missedFills() {
        return trades.missedFills();
    }

    OutsideTrades outsideTrades() {
        return outsideTrades;
    }

    /** Whether the last successful read covered every outage. */
    boolean isComplete() {
        return !hasUnreadTrades() && missed().filter(MissedTransfers::hasGap).isEmpty();
    }

    private boolean hasUnreadTrades() {
        return (mark != null && !session.isStatementComplete()) || unreadable().affectsAny(Kind.FILL);
    }

    void onMark(HistoryMark newMark) {
        mark = newMark;
        ended.onMark(newMark);
    }

    @Override
    public boolean isRecovering() {
        return mark != null && mark.isRecovering();
    }

    EndedBackstops endedBackstops() {
        return ended;
    }

    boolean hasMark() {
        return mark != null;
    }

    /** The lease or the connection is new. */
    void onTakeover(long nowNs) {
        session.onEventsMissed();
        missed().ifPresent(each -> each.onTakeover(nowNs));
    }

    void readMissedTransfers(BooleanSupplier isTrading) {
        if (session.hasTransferHistory()) {
            missed = new MissedTransfers(session, isTrading, this::list, unreadable());
        }
    }

    /** Empty unless the venue needs it. */
    Optional<MissedTransfers> missed() {
        return Optional.ofNullable(missed);
    }

    void onLease(long nowNs, long epoch) {
        mark = mark != null && mark.epoch() == epoch ? mark : null;
        leases++;
        sales.onLease(nowNs);
        bookings.onLease(nowNs);
        if (missed != null) {
            missed.onLease(nowNs, mark);
        }
        if (mark != null) {
            // A streamed transfer may have overtaken older ones that only the history has.
            bookings.resumeAt(nowNs, Math.max(mark.comparedNs(), missed == null ? mark.bookedNs() : 0));
            bookings.onLogged(mark.transfers());
            trades.resumeAt(shards, mark);
        }
    }

    /** To be called while orders are sent. */
    void poll(long nowNs) {
        bookings.poll(nowNs);
    }

    void onTrade(AttemptId id, VenueTrade trade) {
        final boolean wasEmpty = sales.isEmpty();
        shards.stream()
                .filter(shard -> shard.shardId() == id.shardId() && shard.isSpot())
                .findFirst()
                .ifPresentOrElse(shard -> sales.onFill(id, shard, trade), () -> report(id, trade));
        if (wasEmpty && !sales.isEmpty()) {
            missed().ifPresent(MissedTransfers::endPause); // the next read may be a takeover's
        }
    }

    private void book(VenueBooking booking) {
        booked.book(booking);
        // A new lease reports earlier deposits again, whose coins may be sold.
        if (booking.amountUnits() < 0
                || (mark != null
                        && mark.transfers().stream()
                                .noneMatch(each -> each.transactionId() == booking.transactionId()))) {
            sales.addDeposited(booking.asset(), BigInteger.valueOf(booking.amountUnits()));
        }
    }

    private void report(AttemptId id, VenueTrade trade) {
        booked.trade(id, trade);
        ended.onTrade(id, trade);
    }

    void onStreamed(VenueTransfer transfer, boolean hasLease) {
        book(transfer);
        if (hasLease && missed != null) {
            missed.onStreamed(transfer);
        }
    }

    void onBooked(long nowNs) {
        bookings.onBooked(nowNs);
    }

    /** All but trades, in a takeover. Its holdings then decide about waiting sales, so that no stop is sent for sold coins. */
    void readBookings(long nowNs, Runnable then, Runnable failed) {
        final Runnable queryLedger = sales.beginCheck(nowNs);
        final Runnable onRead = () -> {
            queryLedger.run();
            then.run();
        };
        bookings.read(nowNs, onRead, failed);
    }

    void onReconciled(long nowNs, Holdings holdings) {
        sales.onWallets(holdings);
        setBaseline(nowNs, holdings);
    }

    @Override
    public void read(long nowNs, Runnable then, Runnable failed) {
        missed().filter(_ -> isRecovering()).ifPresent(MissedTransfers::endPauseUnlessFailing);
        final List<VenueShard> all = List.copyOf(shards);
        final Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> onList = answer -> {
            Runnable next = () -> bookings.read(nowNs, () -> (hasUnreadTrades() ? failed : then).run(), failed);
            for (final VenueShard shard : all) {
                final Runnable after = next;
                next = answer instanceof VenueAnswer.Ok<Map<Integer, List<VenueTrade>>>(var listed)
                        ? () -> trades.onListed(
                                nowNs, shard, listed.getOrDefault(shard.shardId(), List.of()), List.of(), after, failed)
                        : () -> trades.read(nowNs, shard, after, failed);
            }
            next.run();
        };
        final int ofLease = leases;
        if (all.size() > Takeover.ONE_BY_ONE && trades.completeNs(all) > 0) {
            // The list would move a new lease's cursors past fills that the log lacks.
            session.accountTrades(
                    nowNs,
                    all,
                    trades.completeNs(all),
                    unreadable().whole(Kind.FILL, answer -> onList.accept(ofLease == leases ? answer : NO_LIST)));
        } else {
            onList.accept(NO_LIST);
        }
    }

    /** The holdings at the end of a takeover, or settled ones that are reported. */
    private void setBaseline(long nowNs, Holdings holdings) {
        booked.spotWallets().setBaseline(holdings);
        baselineNs = nowNs;
        sales.forgetDeposited();
    }

    /** A stream can lose a transfer without a disconnection. So the history is read once before a wallet's change counts as a difference. */
    @Override
    public boolean mayLackTransfers(long nowNs, Holdings settled) {
        if (missed != null
                && Holdings.assets(shards).stream()
                        .anyMatch(asset -> booked.spotWallets()
                                        .unexplainedUnits(asset, settled)
                                        .signum()
                                != 0)) {
            missed.onEventsLost(baselineNs, nowNs);
            bookings.onBooked(nowNs);
        }
        setBaseline(nowNs, settled);
        return missed().filter(MissedTransfers::hasGap).isPresent();
    }

    @Override
    public int shardCount() {
        return shards.size();
    }
}
