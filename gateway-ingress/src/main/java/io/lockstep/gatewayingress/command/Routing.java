package io.lockstep.gatewayingress.command;

import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.RequestCheckpoint;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.SetLimit;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/**
 * What a command names, by which its cell is found among several.
 *
 * @param appliesToAll whether it goes to every cell if it names nothing
 */
record Routing(
        @Nullable String shard,
        @Nullable String account,
        @Nullable String strategy,
        boolean appliesToAll) {
    static final Routing ONE_CELL = new Routing(null, null, null, false);
    static final Routing ALL_CELLS = new Routing(null, null, null, true);

    /** Every command record calls its targets shard, account and strategy. A limit is not sent to all cells, which would multiply it. */
    static Routing of(OperatorCommand command) {
        final String shard = component(command, "shard");
        final boolean appliesToAll = command instanceof RequestCheckpoint
                || (command instanceof ScopedCommand && !(command instanceof SetLimit) && shard == null);
        return new Routing(shard, component(command, "account"), component(command, "strategy"), appliesToAll);
    }

    private static @Nullable String component(OperatorCommand command, String name) {
        for (final RecordComponent each : command.getClass().getRecordComponents()) {
            if (each.getName().equals(name)) {
                try {
                    return (String) each.getAccessor().invoke(command);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot read " + name + " of " + command, e);
                }
            }
        }
        return null;
    }
}
