package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;
import io.lockstep.statemachine.engine.risk.MarginMode;
import org.jspecify.annotations.Nullable;

/** Sets a shard's leverage and margin mode at the venue. */
@Doc("Sets a shard's leverage and margin mode at the venue. Entries wait for the result, which its position shows")
@Endpoint(method = "PUT", path = "/v1/shards/{shard}/leverage", right = "RISK", summary = "Set leverage at the venue")
public record SetLeverage(
        @Doc("The shard's name or number") @InPath @Numeric String shard,
        @Doc("CROSS or ISOLATED") @Nullable MarginMode mode,
        @Doc("From 1 to 1000") @Numeric @Nullable String leverage,

        @Doc("Instead: withdraw the request, and accept the venue's settings")
        boolean release)
        implements OperatorCommand {}
