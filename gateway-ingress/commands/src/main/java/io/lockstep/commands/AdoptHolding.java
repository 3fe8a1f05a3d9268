package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Gives unowned coins, or a position that only the venue has, to an owner. */
@Doc("Gives unowned coins, or a position that only the venue has, to an owner, after four-eyes approval")
@Endpoint(method = "POST", path = "/v1/adoptions", right = "RISK", summary = "Adopt an existing holding")
public record AdoptHolding(
        @Doc("The shard's name or number") @Numeric String shard,

        @Doc("A strategy or bot; unassigned for the operator") @Numeric
        String to,

        @Doc("Negative for a short position") @Numeric String quantity,
        @Doc("The entry price") @Numeric String price,

        @Doc("The price of its stop-loss") @Numeric @Nullable
        String stop)
        implements OperatorCommand {}
