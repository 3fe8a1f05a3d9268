package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

@Doc("Closes all or part of one owner's position at market. The rest keeps its exits")
@Endpoint(method = "POST", path = "/v1/trade-closes", right = "TRADE", summary = "Close all or part of a trade")
public record CloseTrade(
        @Doc("The shard's name or number") @Numeric String shard,

        @Doc(
                "A strategy or bot. The default is unassigned: the operator's position, or else the only one of a tick strategy")
        @Numeric
        @Nullable
        String owner,

        @Doc("A quantity, or a percentage such as 50%. The default is all") @Numeric @Nullable
        String quantity,

        @Doc("Close it even if the market data is stale, at an unknown price")
        boolean force)
        implements OperatorCommand {}
