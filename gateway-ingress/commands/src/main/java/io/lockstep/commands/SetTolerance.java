package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Sets how much one wallet may differ from the venue. Raising it needs four-eyes approval. */
@Doc("Sets how much one wallet may differ from the venue. Raising it needs four-eyes approval")
@Endpoint(method = "PUT", path = "/v1/tolerances", right = "RISK", summary = "Set a wallet's tolerance")
public record SetTolerance(
        @Doc("The wallet's account") @Numeric String account,
        @Doc("The wallet's asset") String asset,

        @Doc("In the asset; 0 permits only rounding") @Numeric
        String amount,

        @Doc("Required for raising it") @Nullable String reason)
        implements OperatorCommand {}
