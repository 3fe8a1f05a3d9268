package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.Numeric;

/** Books an account's wallet differences, and resumes the shards that they have halted. */
@Doc("Books an account's wallet differences and resumes its shards, after four-eyes approval")
@Endpoint(
        method = "POST",
        path = "/v1/accepted-balances",
        right = "RISK",
        summary = "Accept the venue's balances and resume")
public record AcceptBalances(
        @Doc("The account's number") @Numeric String account,
        @Doc("Recorded in the log; at most 160 bytes") String reason)
        implements OperatorCommand {}
