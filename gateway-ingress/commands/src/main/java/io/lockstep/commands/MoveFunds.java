package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;

/** Moves allocated funds (FUNDS_UNITS) between two strategies, accounts or shards. */
@Doc("Moves allocated funds (FUNDS_UNITS) between two strategies, accounts or shards")
@Endpoint(method = "POST", path = "/v1/fund-transfers", right = "RISK", summary = "Move allocated funds")
public record MoveFunds(
        @Doc("The kind of both scopes") ScopeKind between,

        @Doc("Name or number of the scope that gives the funds") @Numeric
        String from,

        @Doc("Name or number of the scope that receives them") @Numeric
        String to,

        @Doc("In the reporting asset, or else the settlement asset") @Numeric
        String amount)
        implements OperatorCommand {
    /** The kinds of scope that can have allocated funds of their own. */
    public enum ScopeKind {
        STRATEGY,
        ACCOUNT,
        SHARD
    }
}
