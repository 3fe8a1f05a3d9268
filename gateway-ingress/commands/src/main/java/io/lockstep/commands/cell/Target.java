package io.lockstep.commands.cell;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.statemachine.engine.risk.Scope;

/**
 * The scope that a command applies to.
 *
 * @param digest of its name, so that the engine can reject a number that has another meaning in this cell
 */
public record Target(Scope scope, int id, long digest, String name) {
    public static final Target EVERYTHING = new Target(Scope.TOTAL, 0, TargetDigest.NONE, "everything");

    public static Target account(int id) {
        return new Target(Scope.ACCOUNT, id, TargetDigest.NONE, "account " + id);
    }

    public static Target of(Directory.Shard shard) {
        return new Target(Scope.SHARD, shard.id(), shard.digest(), shard.name());
    }

    public static Target of(Directory.Strategy strategy) {
        return new Target(Scope.STRATEGY, strategy.id(), strategy.digest(), "strategy " + strategy.name());
    }
}
