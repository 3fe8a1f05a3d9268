package io.lockstep.statemachine.engine.budget;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.ConfigurationInputs;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Applies the grants of the firm's risk service, and passes them on to the gateways. */
public final class BudgetDesk {
    private final EngineClock clock;
    private final Budget budget;
    private final Slots<Account> accounts;
    private final ConfigurationInputs configuration;
    private final Outputs out;

    public BudgetDesk(EngineState state, ConfigurationInputs configuration, Outputs out) {
        clock = state.clock();
        budget = state.scopes().budget();
        accounts = state.accounts();
        this.configuration = configuration;
        this.out = out;
    }

    /**
     * Replaces the budget, unless the sender has missed a grant. A late or repeated grant therefore changes nothing, and a service that
     * was replaced finds that out before it can grant again.
     *
     * @param lifetimeNs for a cell that did not need a budget until now
     */
    public RejectReason onGrant(long sessionId, long previousSerial, long lifetimeNs, Grant grant) {
        if (!grant.isValid() || grant.observedNs() > clock.nowNs() || lifetimeNs <= 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (isOutdated(previousSerial, grant)) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        if (!budget.isRequired()) {
            final RejectReason reason =
                    configuration.onRiskLimit(sessionId, Scope.TOTAL, 0, RiskLimit.BUDGET_LIFETIME_NS, lifetimeNs);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        budget.set(budget.serial() + 1, grant);
        for (int id = 0; id < accounts.end(); id++) {
            final Account account = accounts.find(id);
            if (account != null && account.isLeased()) {
                out.leaseBudget(account, budget);
            }
        }
        return RejectReason.NONE;
    }

    private boolean isOutdated(long previousSerial, Grant grant) {
        return previousSerial != budget.serial()
                || grant.epoch() < budget.grant().epoch();
    }

    /** Called once a second. Enforcement does not depend on it. */
    public void reportExpiry() {
        final boolean isExpired = clock.nowNs() >= budget.expiresNs();
        if (isExpired && !budget.isExpiryReported()) {
            out.anomaly(AnomalyKind.BUDGET_EXPIRED, Shard.NONE, 0, budget.serial(), 0);
        }
        budget.setExpiryReported(isExpired);
    }
}
