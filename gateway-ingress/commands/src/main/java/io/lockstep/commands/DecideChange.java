package io.lockstep.commands;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;

/** Approves or drops a change that is pending four-eyes approval. */
@Doc("Approves or drops a change that is pending four-eyes approval")
@Endpoint(method = "PUT", path = "/v1/changes/{change}", right = "RISK", summary = "Approve or reject a pending change")
public record DecideChange(
        @Doc("The change's ID") @InPath long change,
        @Doc("approve or drop") Decision decision) implements OperatorCommand {
    /** Only another operator can approve a change; every operator can drop it. */
    public enum Decision {
        @JsonProperty("approve")
        APPROVE,
        @JsonProperty("drop")
        DROP
    }
}
