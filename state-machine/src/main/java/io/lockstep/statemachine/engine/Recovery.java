package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.hook.HookDesk;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.time.EngineClock;

/**
 * Makes a cell safe when the log or a send journal has lost records: halts everything, and skips all order ids that the lost records
 * may have used.
 *
 * <p>The next order id becomes the log's time in microseconds. That differs each time the same backup is restored, exceeds all earlier
 * ids unless the engine averaged a million orders a second, stays below 2^53 until the year 2255, and has at most 11 digits in base 36.
 */
final class Recovery {
    private static final long NS_PER_ORDER_ID = 1_000;

    /** Anyone can place an order with a name like ours. Following a higher id could take ours beyond JSON's 2^53. */
    private static final long MAX_REPORTED_ORDER_ID = 1L << 52;

    private final RecoveryState state;
    private final EngineClock clock;
    private final Slots<Account> accounts;
    private final RiskScopes scopes;
    private final SyntheticOrders orders;
    private final Supervision supervision;
    private final ChangeDesk changes;
    private final HookDesk hooks;
    private final Levels levels;
    private final Outputs out;

    Recovery(
            RecoveryState state,
            EngineClock clock,
            Slots<Account> accounts,
            RiskScopes scopes,
            SyntheticOrders orders,
            Supervision supervision,
            ChangeDesk changes,
            HookDesk hooks,
            Levels levels,
            Outputs out) {
        this.levels = levels;
        this.state = state;
        this.clock = clock;
        this.accounts = accounts;
        this.scopes = scopes;
        this.orders = orders;
        this.supervision = supervision;
        this.changes = changes;
        this.hooks = hooks;
        this.out = out;
    }

    void onLogLoss() {
        begin(StateCause.LOG_LOSS, 0);
    }

    /** A gateway may have sent outputs of the entry's failed run, so this is a loss of records too. */
    void onQuarantine(boolean keepsExitsInHalts) {
        if (keepsExitsInHalts) {
            onLogLoss();
        } else {
            orders.skipTo(clock.nowNs() / NS_PER_ORDER_ID);
        }
    }

    /** To be called before the lease is granted. */
    void review(int gatewayId, SendHistory history) {
        orders.trackHighestOpenedId();
        final long highestSent = plausible(history.highestSentOrderId());
        final long unissued = plausible(history.unissuedOrderId());
        final long knownJournal = state.journalSinceNs(gatewayId);
        state.setJournal(gatewayId, history.journalSinceNs());

        if (highestSent > orders.highestOpenedId()
                || (unissued > 0 && unissued >= orders.firstSafeId())
                || isLastAttemptLost(history)) {
            begin(StateCause.LOG_LOSS, Math.max(highestSent, unissued));
        } else if (history.highestSentOrderId() == 0
                && knownJournal != 0
                && knownJournal != history.journalSinceNs()
                && !isRebuiltStandby(gatewayId)) {
            begin(StateCause.SEND_JOURNAL_LOSS, 0);
        }
    }

    /**
     * A new journal proves nothing about attempts from before its first lease, so the venue is queried for those. An id that holds a lease may
     * be in use by two processes, and the only gateway's journal was the only evidence of orders that the log has lost.
     */
    private boolean isRebuiltStandby(int gatewayId) {
        for (int id = 0; id < accounts.end(); id++) {
            final Account account = accounts.find(id);
            if (account != null && account.isLeased() && account.holderGatewayId() == gatewayId) {
                return false;
            }
        }
        for (int id = 0; id < state.gatewaysEnd(); id++) {
            if (id != gatewayId && state.journalSinceNs(id) != 0) {
                return levels.has(Behaviour.REBUILT_GATEWAYS);
            }
        }
        return false;
    }

    private static long plausible(long orderId) {
        return orderId > 0 && orderId <= MAX_REPORTED_ORDER_ID ? orderId : 0;
    }

    /** Orders from before a recovery are exempt: they make no further attempt under their old id. */
    private boolean isLastAttemptLost(SendHistory history) {
        final SyntheticOrder order = orders.find(history.lastSentOrderId());
        return order != null
                && order.orderId() >= orders.firstSafeId()
                && history.lastSentAttempt() > order.attempt().number();
    }

    private void begin(StateCause cause, long highestUsedId) {
        levels.adoptExitsEarly();
        hooks.onLogLoss();
        if (levels.has(Behaviour.RECOVERED_OWNERS)) {
            changes.dropResumes();
        }
        orders.skipTo(Math.max(clock.nowNs() / NS_PER_ORDER_ID, highestUsedId + 1));
        for (int id = 0; id < accounts.end(); id++) {
            if (accounts.find(id) != null) {
                state.setFindings(id, 0, 0, false);
                if (levels.has(Behaviour.RECOVERED_OWNERS)) {
                    accounts.get(id).forgetSenders();
                }
            }
        }
        // A restore that also lost the journals keeps the graver cause.
        final boolean isAfterLogLoss = scopes.total().cause() == StateCause.LOG_LOSS;
        supervision.set(scopes.total(), TradingState.HALTED, isAfterLogLoss ? StateCause.LOG_LOSS : cause);
    }

    /** Gives the new holder the bound with which it checks the names of orders at the venue. */
    void beforeGrant(long sessionId, Account account) {
        out.leaseOrderIds(sessionId, account.accountId(), account.epoch() + 1, orders.highestOpenedId());
    }

    void onApplied(Account account, ExecutionReport report) {
        final RecoveryState.Findings findings = state.findings(account.accountId());
        if (findings != null && report.kind() == ExecutionKind.FILL) {
            findings.fills++;
        } else if (findings != null && report.attempt() == 0 && report.kind() == ExecutionKind.ACCEPTED) {
            findings.unknownOpenOrders++;
        }
    }

    void onRenewed(Account account) {
        if (levels.has(Behaviour.RECOVERED_OWNERS) && !state.awaitsComparison(account.accountId())) {
            account.setFirstUnconfirmedOrderId(orders.nextOrderId());
        }
    }

    void onCompared(Account account) {
        state.onCompared(account.accountId());
    }
}
