package io.lockstep.commands;

import io.lockstep.commands.json.Doc;

/** Sets the asset in which limits on exposure, funds and loss are measured. */
@Doc("Sets the asset in which limits on exposure, funds and loss are measured")
public record SetReportingAsset(
        @Doc("An asset that the cell trades, such as USDT") String asset) implements OperatorCommand {}
