package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.MaxLength;
import io.lockstep.commands.json.Numeric;

/** Sets the maintenance margin brackets that risk checks assume until a gateway reports the venue's. */
@Doc("Sets the maintenance margin brackets that risk checks assume until a gateway reports the venue's")
@Endpoint(
        method = "PUT",
        path = "/v1/instruments/{instrument}/margin-brackets",
        right = "RISK",
        summary = "Set assumed margin brackets")
public record SetMarginBrackets(
        @Doc("The instrument's number") @InPath @Numeric String instrument,

        @Doc("FLOOR:RATE or FLOOR:RATE:DEDUCTION for each bracket, separated by commas, as in 0:0.4%,50000:0.5%:50")
        @MaxLength(2_000)
        String brackets)
        implements OperatorCommand {}
