package io.lockstep.events.alerts;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.deployment.Deployments;
import java.util.List;
import java.util.Locale;

/** Finds the engine's tables that grow with a cell's age, and are nearly full or will be within a month. */
record CapacityConditions(EngineState state, CapacityTrend trend) {
    private static final int WARNING_PERCENT = 80;

    /** New ids follow the highest one, so that one counts, and not the number of entries. */
    void addTo(List<Alert> alerts) {
        add(alerts, Limit.SHARDS, state.shards().end());
        add(alerts, Limit.STRATEGIES, state.strategies().end());
        add(alerts, Limit.INSTRUMENTS, state.books().end());
        add(alerts, Limit.ACCOUNTS, state.accounts().end());
        add(alerts, Limit.ASSETS, state.assets().end());
        add(alerts, Limit.LEDGER_ACCOUNTS, state.ledger().size());
        final int bots = state.deployments().size();
        if (isNearlyFull("DEPLOYED_BOTS", bots, Deployments.CAPACITY)) {
            alerts.add(alert(
                    "DEPLOYED_BOTS", Deployments.CAPACITY - bots, "Remove or retire the bots that have stopped."));
        }
    }

    private void add(List<Alert> alerts, Limit limit, int used) {
        final int free = state.limits().idBound(limit) - used;
        final int capacity = state.limits().of(limit);
        if (isNearlyFull(limit.name(), capacity - free, capacity)) {
            alerts.add(alert(limit.name(), free, remedy(limit)));
        }
    }

    private boolean isNearlyFull(String name, int used, long capacity) {
        return trend.forecast(name, used, state.clock().nowNs()) >= capacity
                || 100L * used >= WARNING_PERCENT * capacity;
    }

    private String remedy(Limit limit) {
        if (state.limits().idBound(limit) == limit.ceiling()) {
            return "It is at its maximum: move trading to a new cell.";
        }
        return "Raise it with lockstep command capacity"
                + (limit == Limit.SHARDS || limit == Limit.STRATEGIES
                        ? ", or free some with lockstep command retire."
                        : ".");
    }

    private static Alert alert(String name, int free, String remedy) {
        return new Alert(
                Topic.CAPACITY,
                name.toLowerCase(Locale.ROOT),
                Severity.WARNING,
                List.of(),
                "The capacity " + name + " is running out",
                "It has room for " + free + " more. " + remedy);
    }
}
