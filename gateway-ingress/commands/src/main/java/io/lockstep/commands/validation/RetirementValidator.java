package io.lockstep.commands.validation;

import io.lockstep.codecs.log.ScopeRetiredEncoder;
import io.lockstep.commands.Retire;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;

/** Validates the retirement of a shard or a strategy. */
record RetirementValidator(CellQueries cell, Arguments arguments) {
    ValidCommand retire(Retire retire) {
        final Directory directory = cell.directory();
        if (directory.level() < Behaviour.RETIREMENT.level()) {
            throw Arguments.needsLevel("retiring", Behaviour.RETIREMENT.level(), directory);
        }
        final String strategy = retire.strategy();
        arguments.exclude("shard", retire.shard(), "strategy", strategy);
        final Target target = strategy != null
                ? Target.of(directory.strategy(strategy))
                : Target.of(directory.shard(arguments.require("shard", retire.shard(), "retiring without a strategy")));
        final LogInput input = writer -> writer.begin(new ScopeRetiredEncoder())
                .scopeKind(CommandEncoder.wire(io.lockstep.codecs.log.Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
        return ValidCommand.of(input, "retirement of " + target.name(), target.name() + " is retired")
                .withRemedy(
                        RejectReason.IN_USE,
                        strategy != null
                                ? "Close its positions with lockstep strategy exit, and stop it. Stop a supervised bot with bot stop."
                                : "Close its position and cancel its orders. Then retire its strategies, or remove it from them.");
    }
}
