package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AccountBudget;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.LeaseExtras;
import io.lockstep.gatewayegress.outbox.OrderHistory;
import io.lockstep.gatewayegress.outbox.OutboxListener;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.ResolveRequest;
import io.lockstep.gatewayegress.outbox.SentAttempts;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One account between engine and venue: sends what the engine committed, once; tells the log what the venue says; and
 * finds out what became of everything that was open whenever lease or connection are new. Nothing is sent before that.
 */
public final class AccountGateway implements OutboxListener, VenueSession.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AccountGateway.class);

    /** The list must fit into a lease's renewal. */
    private static final int MAX_OBSTRUCTED_SHARDS = 200;

    private enum State {
        NO_LEASE,
        RECONCILING,
        TRADING
    }

    private final int accountId;
    private final int gatewayId;
    private final AccountSettings settings;
    private final Map<Integer, VenueShard> shards = new HashMap<>();
    private final Queue<Runnable> held = new ArrayDeque<>();
    private final UnreadableItems unreadable;
    private final Rereads rereads;
    private final ReportWriter reports;
    private final Bookings bookings;
    private final VenueSession session;
    private final TradeReader tradeReader;
    private final Doubts doubts;
    private final Cancels cancels;
    private final KnownOrders orders;
    private final Sender sender;
    private final KillSwitch killSwitch;
    private final DeadManSwitch deadMan;
    private final AccountBooks books;
    private final OpenOrders openOrders;
    private final Takeover takeover;
    private final MarginReporter margins;
    private final AccountExtras extras;
    private final HoldingsCheck holdingsCheck;
    private final LostOrders lostOrders;
    private State state = State.NO_LEASE;
    private long epoch;
    private long nowNs;

    /** @param venue opens the account's session, which tells this what happens there */
    public AccountGateway(
            int accountId,
            int gatewayId,
            AccountSettings settings,
            SentAttempts journal,
            AssetRiskGate gate,
            LogWriter writer,
            GatewayStatistics statistics,
            VenueSession.Opener venue) {
        this.accountId = accountId;
        this.gatewayId = gatewayId;
        this.settings = settings;
        reports = new ReportWriter(accountId, writer);
        lostOrders = new LostOrders(journal, reports);
        bookings = new Bookings(reports, gate, statistics, shards.values());
        session = venue.open(this);
        unreadable = new UnreadableItems(
                shards.values(), shard -> session.contractUnits(shard) == VenueSession.UNREADABLE_CONTRACT);
        session.skipUnreadable(unreadable);
        tradeReader = new TradeReader(
                settings.cell(),
                journal.knowsSinceNs(),
                session,
                this::orders,
                this::report,
                lostOrders::check,
                unreadable);
        final FillCompletion completion = new FillCompletion(shards.values(), tradeReader, this::orders);
        doubts = new Doubts(
                settings.absenceMarginNs(),
                session.unknownOrderCode(),
                new Inquiry(session, shards, tradeReader, completion, this::orders));
        cancels =
                new Cancels(session, shards, (id, code) -> orders().cancelRefused(id, code), id -> orders().doubt(id));
        orders = new KnownOrders(reports, tradeReader, doubts, cancels, shards, gate::onEnded);
        sender = new Sender(session, journal, gate, statistics, orders, unreadable);
        killSwitch = new KillSwitch(gate.killFiles(), session, shards, orders, id -> orders().doubt(id), this::send);
        deadMan = new DeadManSwitch(session, shards, settings.countdownNs());
        final EndedBackstops ended = new EndedBackstops(settings.cell(), session, reports);
        final var ledger = new LedgerWallets(accountId, reports);
        books = new AccountBooks(session, shards.values(), tradeReader, ended, bookings, ledger);
        final var unmanaged = new UnmanagedOrders(orders, sender, ended, settings.isHaltedByForeignOrders());
        openOrders = new OpenOrders(
                session, shards.values(), tradeReader, orders, doubts, settings.openOrdersEveryNs(), unmanaged);
        margins = new MarginReporter(session, reports);
        extras = new AccountExtras(accountId, settings.cell(), session, shards, reports, books, margins);
        holdingsCheck =
                new HoldingsCheck(session, unreadable, bookings::count, books, bookings::seen, bookings.holdings());
        rereads = new Rereads(shards.values(), unreadable, completion, openOrders);
        takeover = new Takeover(session, tradeReader, openOrders, books, holdingsCheck, this::onReconciled);
    }

    /** Returns the amount of work done. The time is that of the log, as closely as this machine has it. */
    public int poll(long newNowNs) {
        nowNs = newNowNs;
        orders.at(nowNs);
        session.onTimer(nowNs);
        int repeated = killSwitch.poll(nowNs);
        if (hasLease() || killSwitch.isCancelling()) {
            doubts.onTimer(nowNs);
        }
        if (hasLease()) {
            deadMan.poll(nowNs, orders.onBook());
            margins.poll(nowNs);
        }
        takeover.poll(nowNs);
        books.sales().poll(nowNs, isTrading());
        if (state == State.TRADING) {
            books.poll(nowNs);
            holdingsCheck.poll(nowNs);
            openOrders.poll(nowNs);
            rereads.poll(nowNs, session.isHeldUp());
            orders.cancelUnadoptedStops();
            bookings.funds().poll(nowNs, session.isHeldUp());
        }
        repeated += state == State.NO_LEASE ? 0 : cancels.poll(nowNs);
        return reports.poll() + repeated;
    }

    /** Whether everything that was open is reconciled and orders are sent. */
    public boolean isTrading() {
        return state == State.TRADING;
    }

    /** Also reports fees and locked funds. A backtest does not, because its instruments carry their fees. */
    public void reportFunds() {
        if (session instanceof ProtocolSession venue) {
            bookings.funds().start(venue.review());
        }
    }

    /** Adds what only a gateway process needs. The caller polls the result. */
    public AccountWatch watch() {
        return extras.watch(this, sender.refusals(), bookings.funds());
    }

    @Override
    public LeaseExtras extras() {
        return extras;
    }

    /** Why an order could not be sent now; null if nothing is known against it. Kill files are reported separately. */
    @Nullable
    NotSentCause sendObstacle(long atNs) {
        if (!session.isReady()) {
            return NotSentCause.DISCONNECTED;
        } else if (!isTrading()) {
            return NotSentCause.NOT_READY;
        } else if (killSwitch.isStoppingAll()) {
            return NotSentCause.SHUTDOWN;
        }
        return switch (((ProtocolSession) session).previewOrder(atNs)) {
            case OVER_BUDGET -> NotSentCause.OVER_BUDGET;
            case TOLD_TO_WAIT -> NotSentCause.THROTTLED;
            case NOW ->
                sender.isDiskNearlyFull() || !unreadable.stoppedShards(atNs).isEmpty() ? NotSentCause.EXITS_ONLY : null;
        };
    }

    /** The shards to which the obstacle EXITS_ONLY is confined; empty if it applies to all. */
    List<Integer> obstructedShards(long atNs) {
        final List<Integer> stopped = unreadable.stoppedShards(atNs);
        return sender.isDiskNearlyFull() || stopped.size() > MAX_OBSTRUCTED_SHARDS ? List.of() : stopped;
    }

    boolean hasLease() {
        return state != State.NO_LEASE;
    }

    public int inDoubt() {
        return doubts.size();
    }

    /** Whether the venue can be asked for something. */
    public boolean isConnected() {
        return session.isReady();
    }

    /** How the venue's session stands. */
    public SessionFigures venueFigures(long atNs) {
        return session.figures(atNs);
    }

    AccountParts parts() {
        return new AccountParts(
                accountId, settings.cell(), shards, session, sender, orders, killSwitch, cancels, extras.uncovered());
    }

    /** Ends the session. */
    @Override
    public void close() {
        session.close();
    }

    @Override
    public void onGranted(long grantedNs) {
        sender.onGranted(grantedNs);
    }

    @Override
    public void onLease(long newEpoch, List<VenueShard> newShards, List<AttemptId> believedOnBook) {
        LOG.info("account {}: lease of epoch {}, {} open orders", accountId, newEpoch, believedOnBook.size());
        epoch = newEpoch;
        lostOrders.onLease(newEpoch);
        reports.onLease(newEpoch);
        takeover.stop();
        shards.clear();
        margins.onLease();
        newShards.forEach(this::onShard);
        orders.onLease(believedOnBook);
        endLease();
        doubts.clear();
        cancels.clear();
        books.onLease(nowNs, epoch);
        bookings.onLease(nowNs);
        sender.onLease();
        takeOver();
    }

    @Override
    public void onOutboxComplete() {
        orders.onOutboxComplete();
    }

    @Override
    public void onShard(VenueShard shard) {
        final boolean isNew = shards.put(shard.shardId(), shard) == null;
        tradeReader.startAt(shard.shardId(), shard.lastTradeId());
        session.shards(List.of(shard));
        margins.onShard(shard);
        if (isNew) { // its fills must be in the log before its wallet is opened
            // A first apply can define a shard after the takeover, and its orders may be the only sign of a lost log.
            if (hasLease() && lostOrders.resumeChecking() && isTrading()) {
                state = State.RECONCILING;
                takeover.begin(nowNs, List.of(shard));
            } else {
                takeover.add(shard);
            }
            holdingsCheck.restart(nowNs);
        }
    }

    @Override
    public void onBudget(AccountBudget budget) {
        sender.onBudget(budget, orders::isWorked);
    }

    @Override
    public List<Integer> killedShards() {
        return killSwitch.killedShards();
    }

    @Override
    public OrderHistory history() {
        return lostOrders;
    }

    @Override
    public void onLeaseLost() {
        LOG.info("account {}: lost the lease of epoch {}", accountId, epoch);
        state = State.NO_LEASE;
        lostOrders.stopChecking();
        reports.onLeaseLost();
        books.missed().ifPresent(MissedTransfers::onLeaseLost);
        endLease();
        takeover.stop();
    }

    private void endLease() {
        deadMan.reset();
        openOrders.reset();
        killSwitch.reset();
        held.clear();
    }

    @Override
    public void onRelease() {
        if (!killSwitch.isCancelling()) { // otherwise the venue's countdown finishes the job
            deadMan.release(nowNs);
        }
    }

    @Override
    public void onPlace(long newNowNs, PlaceRequest request) {
        nowNs = newNowNs;
        if (state == State.TRADING) {
            place(request);
        } else {
            held.add(() -> place(request));
        }
    }

    @Override
    public void onCancel(AttemptId id) {
        if (state != State.TRADING && orders.isLostStop(id)) {
            held.add(() -> cancels.cancel(id)); // its replacement could not be sent yet
        } else {
            cancels.cancel(id);
        }
    }

    @Override
    public void onResolve(ResolveRequest request) {
        orders.resolve(request, request.placedByGatewayId() == gatewayId && sender.provesNotSent(request));
    }

    private void place(PlaceRequest request) {
        if (!killSwitch.holdsBack(request)) {
            deadMan.onPlace(nowNs, request);
            send(request);
        }
    }

    private void send(PlaceRequest request) {
        lostOrders.onSend();
        sender.send(nowNs, request, shards.get(request.id().shardId()));
    }

    @Override
    public void onReady() {
        LOG.info("account {}: connected to the venue", accountId);
        if (hasLease()) {
            takeOver();
        }
    }

    @Override
    public void onDown() {
        LOG.warn("account {}: disconnected from the venue", accountId);
        if (state == State.TRADING) {
            state = State.RECONCILING;
        }
    }

    @Override
    public void onTrade(VenueShard shard, VenueTrade trade) {
        tradeReader.identify(shard, trade, () -> onIdentified(shard, trade));
    }

    private void onIdentified(VenueShard shard, VenueTrade trade) {
        final AttemptId id = tradeReader.onStreamed(shard, trade);
        if (id == null) {
            return;
        }
        sender.onTrade(id, shard, trade);
        if (shard.isSpot() && !tradeReader.wasRead(shard) && id.orderId() != 0 && !orders.isWorked(id)) {
            // After a restore, a sale that is booked before its purchase would take another owner's coins.
            tradeReader.afterFirstRead(shard, () -> report(id, trade));
        } else {
            report(id, trade);
        }
    }

    @Override
    public void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs) {
        tradeReader.ifOurs(shard, order.clientOrderId(), id -> orders.onStreamed(id, shard, order));
    }

    @Override
    public void onUnclear(VenueShard shard, String clientOrderId) {
        tradeReader.ifOurs(shard, clientOrderId, orders::doubt);
    }

    private void report(AttemptId id, VenueTrade trade) {
        orders.onTrade(id, trade);
        books.onTrade(id, trade);
    }

    @Override
    public void onTransfer(VenueTransfer transfer) {
        books.onStreamed(transfer, hasLease());
    }

    @Override
    public void onBooked() {
        books.onBooked(nowNs);
    }

    @Override
    public void onMarginChanged(String symbol) {
        margins.refresh(symbol);
    }

    @Override
    public void onBalance(VenueBalance balance) {
        bookings.seen(balance);
    }

    @Override
    public void onPosition(VenuePosition position) {
        bookings.seen(position);
    }

    private void takeOver() {
        state = State.RECONCILING;
        books.onTakeover(nowNs);
        takeover.begin(nowNs, shards.values());
        PositionMode.compare(nowNs, accountId, session, List.copyOf(shards.values()));
    }

    private void onReconciled(Holdings holdings, boolean areBookingsRead) {
        if (lostOrders.isUnreported()) {
            return;
        }
        final boolean isAllBooked = areBookingsRead && !books.hasWaitingSales();
        if (isAllBooked && bookings.hasNeverTraded() && orders.isEmpty()) {
            bookings.holdings().onSettled(holdings, nowNs);
        }
        LOG.info("account {}: trades and open orders are reconciled, trading", accountId);
        lostOrders.stopChecking();
        state = State.TRADING;
        takeover.stop();
        books.onReconciled(nowNs, holdings);
        holdingsCheck.restart(nowNs);
        sender.onReconciled(nowNs);
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }

    private KnownOrders orders() {
        return orders;
    }
}
