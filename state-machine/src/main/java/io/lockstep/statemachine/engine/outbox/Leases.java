package io.lockstep.statemachine.engine.outbox;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.LeverageDesk;
import io.lockstep.statemachine.engine.venue.VenueDesk;
import org.jspecify.annotations.Nullable;

/**
 * Who may act for which account: one gateway session at a time, under an epoch that only rises. A lease ends when it
 * expires, when its session closes, when its holder gives it back, or when the same gateway comes back in a new
 * session; what its holder may have sent and nobody answered is then in doubt.
 *
 * <p>A holder may have failed unnoticed. So after a leader change, and from each exit on, outbox entries are withheld until it renews. If it
 * stays silent, a standby gets the lease and those entries, which are not in doubt because no gateway has received them.
 */
public final class Leases {
    /** How long a lease lasts without being renewed: longer than a failover, during which nobody can renew. */
    public static final long DURATION_NS = 5_000_000_000L;

    /** No standby takes over sooner after a renewal, unless the holder's session closes. */
    public static final long MIN_SILENCE_NS = 2_000_000_000L;

    /** How much later than a standby the holder may reach a new leader. A slow leader delays both, and so causes no takeover. */
    private static final long CONTEST_NS = 500_000_000L;

    /** Told when a lease ends, before another is granted. */
    public interface Listener {
        /**
         * The account has no lease holder now; entries of the ended lease are still in its outbox.
         *
         * @param firstUnsentSequence the exits from here on count as not sent
         */
        void onLeaseEnded(Account account, long firstUnsentSequence);
    }

    private final EngineClock clock;
    private final Timers timers;
    private final Slots<Account> accounts;
    private final Slots<Shard> shards;
    private final SyntheticOrders orders;
    private final Outbox outbox;
    private final Budget budget;
    private final Levels levels;
    private final Outputs out;
    private final Listener listener;
    private @Nullable VenueDesk venues;

    public Leases(
            EngineClock clock,
            Timers timers,
            Slots<Account> accounts,
            Slots<Shard> shards,
            SyntheticOrders orders,
            Outbox outbox,
            Budget budget,
            Levels levels,
            Outputs out,
            Listener listener) {
        this.levels = levels;
        this.clock = clock;
        this.timers = timers;
        this.accounts = accounts;
        this.shards = shards;
        this.orders = orders;
        this.outbox = outbox;
        this.budget = budget;
        this.out = out;
        this.listener = listener;
    }

    public void attach(VenueDesk desk) {
        venues = desk;
    }

    public RejectReason request(long sessionId, int accountId, int gatewayId, VenueEnvironment environment) {
        final Account account = accounts.find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!isAvailable(account, gatewayId)) {
            if (account.firstWithheldSequence != 0 && account.contestedSinceNs == 0) {
                account.contestedSinceNs = clock.nowNs();
            }
            out.leaseRefused(sessionId, account);
            return RejectReason.NONE;
        }
        final long timerId = timers.schedule(clock.nowNs() + DURATION_NS, TimerKind.LEASE_EXPIRY, account.accountId());
        if (timerId == Timers.NONE) {
            return RejectReason.CAPACITY;
        }

        // From here on the grant must succeed.
        moveWithheldToNextLease(account, gatewayId);
        end(account);
        account.epoch++;
        account.holderSessionId = sessionId;
        account.holderGatewayId = gatewayId;
        account.expiresNs = clock.nowNs() + DURATION_NS;
        account.expiryTimerId = timerId;
        account.acknowledgedSequence = 0;
        withholdRetiredShards(account);
        recordEnvironment(account, environment);
        out.leaseChanged(account);
        if (venues != null) {
            venues.sendBookmark(account);
        }
        out.leaseGranted(account, onBook(account, false));
        sendBudget(account);
        tellShards(account);
        onBook(account, true);
        if (venues != null) {
            venues.leverage().resend(account, true);
        }
        outbox.resume(account, 0);
        return RejectReason.NONE;
    }

    /** Whether this gateway's request would be granted now. */
    public boolean isAvailable(Account account, int gatewayId) {
        final long renewedNs = account.expiresNs - DURATION_NS;
        return !account.isLeased()
                || account.holderGatewayId == gatewayId
                || (account.contestedSinceNs != 0
                        && clock.nowNs() - account.contestedSinceNs >= CONTEST_NS
                        && clock.nowNs() - renewedNs >= MIN_SILENCE_NS);
    }

    /** An order that has been cancelled meanwhile, as by a kill, stays with the old lease and is never sent. An exit's deadline restarts. */
    private void moveWithheldToNextLease(Account account, int gatewayId) {
        for (OutboxEntry entry = account.first; entry != null; entry = entry.next) {
            if (account.withholds(entry)
                    && entry.epoch == account.epoch
                    && entry.order().goal() != SyntheticOrder.Goal.CANCEL) {
                entry.epoch++;
                entry.gatewayId = gatewayId;
                if (entry.kind == OutboxKind.PLACE && entry.order().role().isExit() && outbox.guardsExits()) {
                    entry.deadlineNs += clock.wallNs() - entry.committedNs;
                    entry.committedNs = clock.wallNs();
                }
            }
        }
    }

    /** Entries that an earlier term withheld count as delivered, because the log may have lost that term's end. */
    public void onNewTerm() {
        for (int id = 0; id < accounts.end() && levels.has(Behaviour.STANDBY_TAKEOVER); id++) {
            final Account account = accounts.find(id);
            if (account != null && account.isLeased()) {
                account.setWithheld(outbox.hasStandby() ? account.lastSequence + 1 : 0, 0);
            }
        }
    }

    private void deliverWithheld(Account account) {
        final long firstSequence = account.firstWithheldSequence;
        if (firstSequence != 0) {
            account.stopWithholding();
            outbox.resume(account, firstSequence - 1);
        }
    }

    public RejectReason renew(
            long sessionId, int accountId, long epoch, long acknowledgedSequence, VenueEnvironment environment) {
        final Account account = accounts.find(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!isHolder(account, sessionId, epoch)) {
            out.leaseRefused(sessionId, account);
            return RejectReason.NOT_LEASE_HOLDER;
        }
        final long timerId = timers.schedule(clock.nowNs() + DURATION_NS, TimerKind.LEASE_EXPIRY, account.accountId());
        if (timerId == Timers.NONE) {
            return RejectReason.CAPACITY;
        }

        timers.cancel(account.expiryTimerId);
        account.expiryTimerId = timerId;
        account.expiresNs = clock.nowNs() + DURATION_NS;
        acknowledge(account, acknowledgedSequence);
        recordEnvironment(account, environment);
        deliverWithheld(account);
        out.leaseRenewed(account);
        sendBudget(account);
        return RejectReason.NONE;
    }

    /** Repeated with each renewal, because a message to a gateway can be lost. */
    private void sendBudget(Account account) {
        if (budget.isInUse()) {
            out.leaseBudget(account, budget);
        }
    }

    /** A gateway of an older build reports nothing, and must not make a live account look harmless. */
    private void recordEnvironment(Account account, VenueEnvironment environment) {
        final boolean isNew = environment != VenueEnvironment.UNKNOWN && environment != account.environment;
        if (isNew && levels.has(Behaviour.LIVE_PRICES_FOR_LIVE_ACCOUNTS)) {
            account.environment = environment;
            out.environmentChanged(account);
        }
    }

    public RejectReason release(long sessionId, int accountId, long epoch) {
        final Account account = accounts.find(accountId);
        if (account == null || !isHolder(account, sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        end(account);
        return RejectReason.NONE;
    }

    /** The holder missed something. */
    public RejectReason resume(long sessionId, int accountId, long epoch, long acknowledgedSequence) {
        final Account account = accounts.find(accountId);
        if (account == null || !isHolder(account, sessionId, epoch)) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        acknowledge(account, acknowledgedSequence);
        tellShards(account);
        account.stopWithholding();
        outbox.resume(account, acknowledgedSequence);
        return RejectReason.NONE;
    }

    public void onExpiry(int accountId) {
        final Account account = accounts.find(accountId);
        if (account != null) {
            end(account);
        }
    }

    public void onSessionClosed(long sessionId) {
        for (int id = 0; id < accounts.end(); id++) {
            final Account account = accounts.find(id);
            if (account != null && account.holderSessionId == sessionId) {
                end(account);
            }
        }
    }

    public boolean isHolder(Account account, long sessionId, long epoch) {
        return account.isLeased() && account.holderSessionId == sessionId && account.epoch == epoch;
    }

    /** Only at a grant, because a lease holder cannot forget a shard, and relies on their number. */
    private void withholdRetiredShards(Account account) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null
                    && shard.account() == account
                    && shard.isRetired()
                    && IdleShards.isIdle(shard)
                    && !account.bookmark().mayRereadFillsOf(shard)) {
                shard.setWithheld(true);
            }
        }
    }

    private void tellShards(Account account) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.account() == account) {
                tellShard(id);
            }
        }
    }

    /** The holder of its account, if there is one, must know of a shard; to be told twice does no harm. */
    public void tellShard(int shardId) {
        final Shard shard = shards.find(shardId);
        if (shard != null && shard.account().isLeased() && !shard.isWithheld()) {
            out.leaseShard(shard, outbox.guardsExits() ? LeverageDesk.modeAtTakeover(shard) : null);
        }
    }

    /** Counts the account's attempts that should be on the venue's book, and tells them if wanted. */
    private int onBook(Account account, boolean tell) {
        int count = onBook(orders.firstOpen(), account, tell);
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            count += shard == null ? 0 : onBook(shard.backstops().first(), account, tell);
        }
        return count;
    }

    private int onBook(@Nullable SyntheticOrder first, Account account, boolean tell) {
        int count = 0;
        for (SyntheticOrder order = first; order != null; order = orders.after(order)) {
            if (order.shard().account() == account && order.attempt().state().isOnBook()) {
                count++;
                if (tell) {
                    out.leaseOrder(order);
                }
            }
        }
        return count;
    }

    private static void acknowledge(Account account, long sequence) {
        account.acknowledgedSequence = Math.clamp(sequence, account.acknowledgedSequence, account.lastSequence);
    }

    private void end(Account account) {
        if (!account.isLeased()) {
            return;
        }
        timers.cancel(account.expiryTimerId);
        account.expiryTimerId = Timers.NONE;
        account.holderSessionId = Account.NO_SESSION;
        account.holderGatewayId = Account.NO_GATEWAY;
        account.killFiles().clear();
        account.setRefused(false);
        account.setNotSentCode(0);
        account.obstructedShards().clear();
        final long firstWithheld = account.firstWithheldSequence;
        account.stopWithholding();
        out.leaseChanged(account);
        listener.onLeaseEnded(account, firstWithheld != 0 && outbox.guardsExits() ? firstWithheld : Long.MAX_VALUE);
    }
}
