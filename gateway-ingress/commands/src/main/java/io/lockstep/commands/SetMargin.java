package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.risk.MarginMode;

/** Sets the leverage and margin mode that risk checks assume until a gateway reports the venue's. */
@Doc("Sets the leverage and margin mode that risk checks assume until a gateway reports the venue's")
@Endpoint(
        method = "PUT",
        path = "/v1/shards/{shard}/margin",
        right = "RISK",
        summary = "Set a shard's assumed leverage")
public record SetMargin(
        @Doc("The shard's name or number") @InPath @Numeric String shard,
        @Doc("CROSS or ISOLATED") MarginMode mode,
        @Doc("From 1 to 1000") @Numeric String leverage)
        implements OperatorCommand {}
