package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.bot.IntentKind;

/** One request of a program, in the terms of a bot's intents, which the log's schema describes. */
public record Intent(IntentKind kind, int shardId, long value, long priceTicks, long key) {
    public Intent(IntentKind kind, int shardId, long value) {
        this(kind, shardId, value, 0, 0);
    }

    public boolean isTarget() {
        return kind == IntentKind.TARGET_LOTS || kind == IntentKind.TARGET_WEIGHT || kind == IntentKind.RESIZE;
    }

    public boolean hedges() {
        return kind == IntentKind.HEDGE_TARGET || kind == IntentKind.HEDGE_FILLS;
    }

    /** Whether it names a shard, as its own or as a second leg. */
    public boolean touches(int id) {
        return shardId == id || (hedges() && key == id);
    }

    /** The sign that a target gives a shard's position; 0 for other intents and shards. */
    public int side(int id) {
        if (!touches(id) || !(isTarget() || kind == IntentKind.HEDGE_TARGET)) {
            return 0;
        }
        return shardId == id ? Long.signum(value) : -Long.signum(value);
    }

    @Override
    public String toString() {
        return kind + " " + value + " on shard " + shardId + (priceTicks == 0 ? "" : " at " + priceTicks)
                + (key == 0 && !hedges() ? "" : " with " + key);
    }
}
