package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;

/** Sets the asset in which limits on exposure, funds and loss are measured. */
@Doc("Sets the asset in which limits on exposure, funds and loss are measured")
@Endpoint(method = "PUT", path = "/v1/reporting-asset", right = "RISK", summary = "Set the reporting asset")
public record SetReportingAsset(
        @Doc("An asset that the cell trades, such as USDT") String asset) implements OperatorCommand {}
