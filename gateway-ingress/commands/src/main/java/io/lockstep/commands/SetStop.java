package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

@Doc("Sets or moves the stop-loss of one owner's whole position")
@Endpoint(method = "PUT", path = "/v1/trade-stops", right = "TRADE", summary = "Set or move the stop of a trade")
public record SetStop(
        @Doc("The shard's name or number") @Numeric String shard,

        @Doc(
                "A strategy or bot. The default is unassigned: the operator's position, or else the only one of a tick strategy")
        @Numeric
        @Nullable
        String owner,

        @Doc("Trigger price in the quote asset") @Numeric String price)
        implements OperatorCommand {}
