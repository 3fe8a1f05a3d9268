package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Gives a position that was recovered from the venue to its owner. */
@Doc("Gives a position that was recovered from the venue to its owner")
@Endpoint(method = "POST", path = "/v1/assignments", right = "TRADE", summary = "Assign a recovered position")
public record AssignPosition(
        @Doc("The shard's name or number") @Numeric String shard,

        @Doc("A strategy or bot; unassigned for the operator") @Numeric
        String to,

        @Doc("The current holder; unassigned by default") @Numeric @Nullable
        String from,

        @Doc("Move only this part. Without it, all is moved, and the shard's strategies are unblocked")
        @Numeric
        @Nullable
        String quantity,

        @Doc("Also set the receiving strategy's stop-loss to this price") @Numeric @Nullable
        String stop)
        implements OperatorCommand {}
