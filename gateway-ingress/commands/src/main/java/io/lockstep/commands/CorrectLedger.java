package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Corrects a wallet or a position in the ledger, after four-eyes approval. */
@Doc("Corrects a wallet or a position in the ledger, after four-eyes approval")
@Endpoint(method = "POST", path = "/v1/corrections", right = "RISK", summary = "Request a correction of the ledger")
public record CorrectLedger(
        @Doc("The wallet's account") @Numeric @Nullable String account,
        @Doc("The wallet's asset") @Nullable String asset,

        @Doc("Instead of a wallet: the position's shard, which must be halted") @Numeric @Nullable
        String shard,

        @Doc("A position is corrected as if by a fill at this price") @Numeric @Nullable
        String price,

        @Doc("A signed decimal: venue less ledger") @Numeric String amount,
        @Doc("Recorded in the log; at most 160 bytes") String reason)
        implements OperatorCommand {}
