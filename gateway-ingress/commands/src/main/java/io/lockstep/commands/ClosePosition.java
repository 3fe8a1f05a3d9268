package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;

/** Closes a shard's position with reduce-only market orders. */
@Doc("Closes a shard's position with reduce-only market orders")
@Endpoint(method = "POST", path = "/v1/closing-orders", right = "TRADE", summary = "Close a position at market")
public record ClosePosition(
        @Doc("The shard's name or number") @Numeric String shard,

        @Doc("Close it even if the market data is stale, at an unknown price")
        boolean force)
        implements OperatorCommand {}
