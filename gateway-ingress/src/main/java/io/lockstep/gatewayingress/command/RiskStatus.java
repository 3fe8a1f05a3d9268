package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.ChangeKind;
import io.lockstep.codecs.outbox.MarketOrigin;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.statemachine.engine.risk.TermsChange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Trading states, limits and pending changes, as the engine reported them.
 *
 * @param scopes only those that are restricted or have limits
 * @param isDiskSpaceLow whether full disks restrict all trading to reducing orders
 */
record RiskStatus(List<ScopeStatus> scopes, List<Change> changes, boolean isDiskSpaceLow, List<Recovery> recoveries) {
    /** What gateways have reported for an account since the log or a send journal lost records. */
    record Recovery(int accountId, long fills, long unknownOpenOrders, boolean isCompared) {}

    /**
     * One scope.
     *
     * @param cause {@code NULL_VAL} if the log does not record it
     * @param nonLiveOrigin {@code NULL_VAL} unless it is a live shard whose prices are not the exchange's
     */
    record ScopeStatus(
            Scope kind,
            int id,
            TradingState state,
            StateCause cause,
            MarketOrigin nonLiveOrigin,
            Map<RiskLimit, Long> limits) {}

    /**
     * A change that awaits approval.
     *
     * @param state {@code NULL_VAL} unless it changes a trading state
     * @param asset empty unless it changes an amount of an asset
     */
    record Change(
            long id,
            String person,
            ChangeKind kind,
            Scope scope,
            int scopeId,
            TradingState state,
            Map<RiskLimit, Long> limits,
            long amountUnits,
            String asset,
            @Nullable TermsChange terms) {
        boolean requestsSameLimits(Change other) {
            return person.equals(other.person)
                    && kind == other.kind
                    && scope == other.scope
                    && scopeId == other.scopeId
                    && limits.equals(other.limits)
                    && Objects.equals(terms, other.terms);
        }
    }

    List<ScopeStatus> restricted() {
        return scopes.stream()
                .filter(scope -> scope.state() != TradingState.ACTIVE)
                .toList();
    }

    boolean hasSingleOperator() {
        return scopes.stream().anyMatch(scope -> scope.limits().getOrDefault(RiskLimit.SINGLE_OPERATOR, 0L) == 1);
    }
}
