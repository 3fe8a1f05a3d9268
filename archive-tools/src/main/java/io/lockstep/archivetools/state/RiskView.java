package io.lockstep.archivetools.state;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;

/** Trading states and limits, by what they are about. */
final class RiskView {
    private final EngineState state;
    private final Names names;

    RiskView(EngineState state, Names names) {
        this.state = state;
        this.names = names;
    }

    Part all() {
        final Part risk = Part.of("risk");
        for (final Scope kind : Scope.values()) {
            for (int id = 0; id < state.scopes().end(kind); id++) {
                final RiskScope scope = state.scopes().find(kind, id);
                if (scope != null) {
                    risk.with(scope(scope));
                }
            }
        }
        return risk.with(scope(state.scopes().get(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY)));
    }

    private Part scope(RiskScope scope) {
        final Part part = Part.of(names.scope(scope.kind().name(), scope.id()))
                .with("trading", scope.state().name())
                .with("openOrders", scope.openOrders());
        for (final RiskLimit limit : RiskLimit.values()) {
            if (scope.limits().has(limit)) {
                part.with(limit.name(), value(scope, limit));
            }
        }
        return part;
    }

    /** A shard's lots are of its instrument. */
    private String value(RiskScope scope, RiskLimit limit) {
        final long value = scope.limits().of(limit);
        final Shard shard = scope.kind() == Scope.SHARD ? state.shards().find(scope.id()) : null;
        if (limit.name().endsWith("_LOTS") && shard != null) {
            return UnitWords.of("Lots", value, shard.instrument());
        } else if (limit.name().endsWith("_UNITS")) {
            return StateView.units(value);
        } else if (limit.name().endsWith("_NS")) {
            return UnitWords.duration(value);
        }
        return limit.name().endsWith("_PPM") ? UnitWords.plain(value, -2) + " bp" : Long.toString(value);
    }
}
