package io.lockstep.statemachine.engine.outbox;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/**
 * What must reach a venue, kept in state until it is settled: numbered per account, told to the holder of the
 * account's lease, and told again from any number on.
 */
public final class Outbox {
    private final EngineClock clock;
    private final Outputs out;
    private final Levels levels;
    private final ExitPolicies policies;
    private final Sessions sessions;
    private long causeTimeNs;
    private @Nullable OutboxEntry free;

    public Outbox(EngineClock clock, Outputs out, Levels levels, ExitPolicies policies, Sessions sessions) {
        this.sessions = sessions;
        this.policies = policies;
        this.clock = clock;
        this.out = out;
        this.levels = levels;
    }

    /** What the entries that follow are owed to: receive time of the present market data; 0 is none. */
    public void cause(long receiveTimeNs) {
        causeTimeNs = receiveTimeNs;
    }

    /** For snapshots: the cause that the next input inherits if it is quarantined. From behaviour level 9, it inherits none. */
    public long inheritedCauseNs() {
        return levels.has(Behaviour.OWNED_POSITIONS) ? 0 : causeTimeNs;
    }

    /** Asks for the order's latest attempt to be placed. */
    public OutboxEntry place(SyntheticOrder order, long placeWithinNs) {
        final OutboxEntry entry = append(OutboxKind.PLACE, order);
        entry.deadlineNs = entry.committedNs + placeWithinNs;
        if (order.role().isExit() && guardsExits()) {
            withholdFrom(order.shard().account(), entry.sequence);
        }
        tell(entry, entry.sequence - 1);
        return entry;
    }

    /** Asks the gateway to look up an attempt whose placement the log has lost. No lease or send journal matches the entry. */
    public OutboxEntry resolve(SyntheticOrder order) {
        final OutboxEntry entry = append(OutboxKind.PLACE, order);
        restoreOrigin(entry, 0, 0, clock.wallNs(), clock.wallNs(), 0);
        tell(entry, entry.sequence - 1);
        return entry;
    }

    /**
     * Asks for the order's latest attempt to be cancelled. A stop may wait for the cancellation of a backstop or another exit, so a
     * standby must be able to take over then too. The request itself is not delayed, because a successor can safely repeat it.
     */
    public OutboxEntry cancel(SyntheticOrder order) {
        final OutboxEntry entry = append(OutboxKind.CANCEL, order);
        final Account account = order.shard().account();
        final boolean mayPrecedeExit = (order.isBackstop() || order.role().isExit()) && guardsExits();
        if (mayPrecedeExit && account.firstWithheldSequence == entry.sequence) {
            account.firstWithheldSequence++;
        }
        tell(entry, entry.sequence - 1);
        if (mayPrecedeExit) {
            withholdFrom(account, entry.sequence + 1);
        }
        return entry;
    }

    /** Whether exits are kept from a holder that may have failed, with which they would be in doubt. */
    boolean guardsExits() {
        return levels.has(Behaviour.WITHHELD_EXITS);
    }

    boolean hasStandby() {
        return sessions.count(Role.GATEWAY) > 1;
    }

    private void withholdFrom(Account account, long sequence) {
        if (account.firstWithheldSequence == 0 && account.isLeased() && hasStandby()) {
            account.setWithheld(sequence, 0);
            out.renewalRequested(account);
        }
    }

    /** The request is answered: it is forgotten. */
    public void settle(OutboxEntry entry) {
        final Account account = entry.order().shard().account();
        if (entry.previous == null) {
            account.first = entry.next;
        } else {
            entry.previous.next = entry.next;
        }
        if (entry.next == null) {
            account.last = entry.previous;
        } else {
            entry.next.previous = entry.previous;
        }
        account.unsettled--;
        entry.order = null;
        entry.previous = null;
        entry.next = free;
        free = entry;
    }

    /** Tells the holder again every unsettled entry behind a number. */
    public void resume(Account account, long acknowledgedSequence) {
        long previous = acknowledgedSequence;
        for (OutboxEntry entry = account.first; entry != null; entry = entry.next) {
            if (entry.sequence > acknowledgedSequence) {
                tell(entry, previous);
                previous = entry.sequence;
            }
        }
    }

    private void tell(OutboxEntry entry, long previousSequence) {
        final Account account = entry.order().shard().account();
        if (!account.isLeased()) {
            return;
        }
        if (entry.kind == OutboxKind.CANCEL) {
            out.cancelAttempt(account, entry, previousSequence);
        } else if (entry.epoch == account.epoch) {
            final SyntheticOrder order = entry.order();
            final ExitPolicy.Classifier classifier = policies.current().classifier();
            entry.reduceOnly = order.isBackstop() || order.attempt().isReduceOnly() || classifier.isReduceOnly(order);
            // A repeated entry stays reduce-only, also if the position has closed meanwhile.
            order.attempt().setReduceOnly(entry.reduceOnly && levels.has(Behaviour.PROTECTED_POSITIONS));
            entry.offsetExit = !entry.reduceOnly && classifier.isOffsetExit(order);
            out.placeOrder(account, entry, previousSequence);
        } else {
            out.resolveOrder(account, entry, previousSequence);
        }
    }

    private OutboxEntry append(OutboxKind kind, SyntheticOrder order) {
        final Account account = order.shard().account();
        final OutboxEntry entry = restore(
                account, account.lastSequence + 1, kind, order, order.attempt().number());
        account.lastSequence = entry.sequence;
        entry.epoch = account.epoch;
        entry.gatewayId = account.holderGatewayId;
        entry.committedNs = clock.wallNs();
        entry.deadlineNs = 0;
        entry.causeTimeNs = causeTimeNs;
        return entry;
    }

    /** Appends an entry as it was; entries come in the order of their numbers. */
    public OutboxEntry restore(Account account, long sequence, OutboxKind kind, SyntheticOrder order, int attempt) {
        OutboxEntry entry = free;
        if (entry == null) {
            entry = new OutboxEntry();
        } else {
            free = entry.next;
        }
        entry.sequence = sequence;
        entry.kind = kind;
        entry.order = order;
        entry.attempt = attempt;
        entry.next = null;
        entry.previous = account.last;
        if (account.last == null) {
            account.first = entry;
        } else {
            account.last.next = entry;
        }
        account.last = entry;
        account.unsettled++;
        return entry;
    }

    public void restoreOrigin(
            OutboxEntry entry, long epoch, int gatewayId, long committedNs, long deadlineNs, long entryCauseTimeNs) {
        entry.epoch = epoch;
        entry.gatewayId = gatewayId;
        entry.committedNs = committedNs;
        entry.deadlineNs = deadlineNs;
        entry.causeTimeNs = entryCauseTimeNs;
    }
}
