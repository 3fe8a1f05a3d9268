package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** How the cell stands, in parts that can be asked for and followed, each by its name. */
public final class Sections {
    private final Map<String, Section> byName = new LinkedHashMap<>();
    private final Replica replica;
    private final String mode;
    private final Profits profits;
    private final Members members;

    /** @param mode the setting of that name; see {@link Badge} */
    public Sections(Replica replica, CellHistory history, Members members, String mode) {
        this.replica = replica;
        this.mode = mode;
        this.members = members;
        profits = new Profits(history.earnings());
        byName.put("summary", this::summary);
        byName.put("instruments", Quotes::instruments);
        byName.put("quotes", Quotes::quotes);
        byName.put("positions", Accounts::positions);
        byName.put("balances", Accounts::balances);
        byName.put("ledger", Accounts::ledger);
        byName.put("profit", profits::rows);
        byName.put("strategies", Strategies::strategies);
        byName.put("limits", Risks::limits);
        byName.put("limit-types", Risks::limitTypes);
        byName.put("trading-states", Risks::states);
        byName.put("changes", Risks::changes);
        byName.put("gateways", Accounts::leases);
        byName.put("members", members::members);
        byName.put("latency", history.hops()::hops);
        byName.put("report", (json, state, names) -> {
            json.writeStartObject();
            write(json, "profit", profits::totals, state, names);
            write(json, "profitByDay", profits::rows, state, names);
            history.dealings().writeFields(json);
            json.writeEndObject();
        });
    }

    /** By name, in the order in which people read them. */
    public Map<String, Section> byName() {
        return byName;
    }

    public Members members() {
        return members;
    }

    /** One object: the section as {@code data}, and of which position and time it is. */
    public byte[] describe(Section section) {
        return replica.ask(host -> Json.object(json -> {
            place(json, host);
            json.writeFieldName("data");
            section.write(json, host.state(), new Names(host.state()));
        }));
    }

    /** Of the log: up to where it is known, of when that is, and how long ago. */
    public static void place(JsonGenerator json, EngineHost host) throws IOException {
        final long nowNs = host.state().clock().nowNs();
        json.writeStringField("position", Long.toString(host.position()));
        json.writeStringField("time", Json.time(nowNs));
        json.writeNumberField("lagMillis", Math.max(0, (ProcessClock.epochNs() - nowNs) / 1_000_000));
    }

    /** What one wants to see at a glance. */
    private void summary(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartObject();
        json.writeStringField("mode", Badge.of(state, mode).name());
        json.writeStringField("trading", state.scopes().total().state().name());
        json.writeStringField("diskSpace", state.disks().ofMajority().name());
        json.writeNumberField("openOrders", state.orders().openCount());
        int inDoubt = 0;
        for (final Shard shard : Section.all(state.shards())) {
            inDoubt += shard.inDoubt();
        }
        json.writeNumberField("inDoubt", inDoubt);
        write(json, "profit", profits::totals, state, names);
        write(json, "positions", Accounts::positions, state, names);
        write(json, "quotes", Quotes::quotes, state, names);
        write(json, "strategies", Strategies::states, state, names);
        write(json, "restricted", Sections::restricted, state, names);
        write(json, "changes", Risks::changes, state, names);
        write(json, "gateways", Accounts::leases, state, names);
        write(json, "members", members::members, state, names);
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String name, Section section, EngineState state, Names names)
            throws IOException {
        json.writeFieldName(name);
        section.write(json, state, names);
    }

    /** Where trading is halted or only reduces. */
    private static void restricted(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final RiskScope scope : Risks.scopes(state)) {
            if (scope.state() != TradingState.ACTIVE) {
                json.writeStartObject();
                json.writeStringField("scope", Risks.name(scope.kind(), scope.id(), names));
                json.writeStringField("state", scope.state().name());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }
}
