package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Trading states, limits with what is used of them, and changes that wait for a second person, as JSON. */
public final class Risks {

    private Risks() {}

    /** All scopes, the widest first. */
    public static List<RiskScope> scopes(EngineState state) {
        final List<RiskScope> scopes = new ArrayList<>();
        for (final Scope kind : Scope.values()) {
            for (int id = 0; id < state.scopes().end(kind); id++) {
                final RiskScope scope = state.scopes().find(kind, id);
                if (scope != null) {
                    scopes.add(scope);
                }
            }
        }
        return scopes;
    }

    /** What a scope is called. */
    public static String name(Scope kind, int id, Names names) {
        return switch (kind) {
            case TOTAL -> "everything";
            case ACCOUNT -> "account " + id;
            case STRATEGY -> id == SyntheticOrder.NO_STRATEGY ? "orders by hand" : "strategy " + names.strategy(id);
            case SHARD -> names.shard(id);
        };
    }

    private static void scope(JsonGenerator json, Scope kind, int id, Names names) throws IOException {
        json.writeStringField("scope", name(kind, id, names));
        switch (kind) {
            case TOTAL -> {} // has no name of its own
            case ACCOUNT -> json.writeStringField("account", Integer.toString(id));
            case STRATEGY -> json.writeStringField("strategy", names.strategy(id));
            case SHARD -> json.writeStringField("shard", names.shard(id));
        }
    }

    /** What may be done in each scope. */
    public static void states(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final RiskScope scope : scopes(state)) {
            json.writeStartObject();
            scope(json, scope.kind(), scope.id(), names);
            json.writeStringField("state", scope.state().name());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Every limit that is set. */
    public static void limits(JsonGenerator json, EngineState state, Names names) throws IOException {
        final LimitUse use = new LimitUse(state);
        json.writeStartArray();
        for (final RiskScope scope : scopes(state)) {
            final Shard shard = scope.kind() == Scope.SHARD ? state.shards().find(scope.id()) : null;
            for (final RiskLimit limit : RiskLimit.values()) {
                if (scope.limits().has(limit)) {
                    limit(json, scope, limit, unit(limit, shard, state), use.of(scope, limit), names);
                }
            }
        }
        json.writeEndArray();
    }

    private static void limit(JsonGenerator json, RiskScope scope, RiskLimit limit, Unit unit, long used, Names names)
            throws IOException {
        json.writeStartObject();
        scope(json, scope.kind(), scope.id(), names);
        json.writeStringField("limit", limit.name());
        json.writeStringField("meaning", limit.meaning());
        json.writeStringField("value", unit.number(scope.limits().of(limit)));
        json.writeStringField("unit", unit.symbol());
        if (used != LimitUse.UNKNOWN) {
            json.writeStringField("used", unit.number(used));
        }
        json.writeEndObject();
    }

    /** The limits that can be added to a scope. A shard's mandatory limits are not among them: they always exist. */
    public static void limitTypes(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final RiskLimit limit : RiskLimit.values()) {
            if (limit.compareTo(RiskLimit.PLACE_WITHIN_NS) > 0
                    || limit == RiskLimit.ORDERS_PER_WINDOW
                    || limit == RiskLimit.WINDOW_NS) {
                final Unit unit = unit(limit, null, state);
                json.writeStartObject();
                json.writeStringField("limit", limit.name());
                json.writeStringField("meaning", limit.meaning());
                json.writeStringField("unit", unit.symbol());
                json.writeStringField("accepts", unit.description());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static Unit unit(RiskLimit limit, @Nullable Shard shard, EngineState state) {
        return Units.of(limit, shard == null ? null : shard.instrument(), state);
    }

    /** A limit's value with its unit. */
    static String text(RiskLimit limit, long value, @Nullable Shard shard, EngineState state) {
        return value == RiskLimit.NONE ? "none" : unit(limit, shard, state).format(value);
    }

    /** What waits for a second person. */
    public static void changes(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final PendingChange change : Section.all(state.changes().pending())) {
            final PendingChange.Wanted wanted = change.wanted();
            json.writeStartObject();
            json.writeNumberField("id", change.changeId());
            json.writeStringField("askedBy", change.person());
            json.writeStringField("kind", wanted.kind().name());
            scope(json, wanted.scope(), wanted.scopeId(), names);
            json.writeStringField("text", text(wanted, state, names));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** All that consent would change now: others may have changed limits since it was asked for. */
    private static String differences(PendingChange.NewShardLimits to, @Nullable Shard shard, EngineState state) {
        if (shard == null) {
            return "new limits";
        }
        final List<String> differences = new ArrayList<>();
        for (int i = 0; i < to.values().length; i++) {
            final RiskLimit limit = RiskLimit.values()[i];
            final long now = shard.scope().limits().of(limit);
            if (now != to.values()[i]) {
                differences.add(limit + " " + text(limit, now, shard, state) + " → "
                        + text(limit, to.values()[i], shard, state));
            }
        }
        return differences.isEmpty() ? "no limit changes" : String.join(", ", differences);
    }

    static String text(PendingChange.Wanted wanted, EngineState state, Names names) {
        final String scope = name(wanted.scope(), wanted.scopeId(), names);
        final Shard shard = wanted.scope() == Scope.SHARD ? state.shards().find(wanted.scopeId()) : null;
        return switch (wanted) {
            case PendingChange.NewState to -> scope + ": trading state → " + to.state();
            case PendingChange.NewLimit to ->
                scope + ": " + to.limit() + " → " + text(to.limit(), to.value(), shard, state);
            case PendingChange.NewShardLimits to -> scope + ": " + differences(to, shard, state);
            case PendingChange.LedgerChange toLedger -> scope + ": " + Accounts.describe(toLedger, names);
            case PendingChange.Adjustment by ->
                scope + ": the ledger is corrected by " + Amounts.money(by.amountUnits()) + " "
                        + names.asset(by.assetId());
        };
    }
}
