package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import org.jspecify.annotations.Nullable;

/** Defines a shard: one account on one instrument. It trades once it has limits. */
@Doc("Defines a shard: one account on one instrument. It trades once it has limits")
@Endpoint(method = "POST", path = "/v1/shards", right = "RISK", summary = "Define a shard")
public record DefineShard(
        @Doc("A number that no other shard has") @Numeric String id,
        @Doc("The account's number") @Numeric String account,
        @Doc("The instrument's number") @Numeric String instrument,

        @Doc("NET (default), or LONG or SHORT for an account in hedge mode") @Nullable
        PositionSide positionSide)
        implements OperatorCommand {
    /** Whether two shards of one account and instrument would be the same position at the venue, which then could not tell their fills apart. */
    public static boolean overlap(PositionSide side, PositionSide otherSide) {
        return side == otherSide || side == PositionSide.NET || otherSide == PositionSide.NET;
    }
}
