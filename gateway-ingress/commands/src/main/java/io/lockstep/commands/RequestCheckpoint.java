package io.lockstep.commands;

import io.lockstep.commands.json.Doc;

/** Makes every member report the hash of its state. */
@Doc("Makes every member report the hash of its state")
public record RequestCheckpoint() implements OperatorCommand {}
