package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;

/** Makes every member report the hash of its state. */
@Doc("Makes every member report the hash of its state")
@Endpoint(
        method = "POST",
        path = "/v1/checkpoints",
        right = "CLUSTER",
        summary = "Make every member report its state hash")
public record RequestCheckpoint() implements OperatorCommand {}
