package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The quarantines that are stored beside a simulated log. Every member and replay gets them with its strategies. */
public final class ModelledQuarantines implements StrategyFactory {
    private final Map<Long, Quarantine> byPosition = new HashMap<>();
    private @Nullable Quarantine next;
    private long appliedPosition;

    /** Quarantines a strategy at the first entry that no member has applied yet. */
    public void addAtNextEntry(int strategyId) {
        next = id -> id == strategyId;
    }

    public @Nullable Quarantine of(LogEntry entry) {
        return byPosition.get(entry.position());
    }

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        return SimulatedStrategies.create(kind, context);
    }

    @Override
    public @Nullable Quarantine quarantineAt(long position, long timeNs) {
        if (next != null && position > appliedPosition) {
            byPosition.put(position, next);
            next = null;
        }
        appliedPosition = Math.max(appliedPosition, position);
        return byPosition.get(position);
    }
}
