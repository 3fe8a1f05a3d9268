package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;

@Doc("Data that does not depend on the current log position")
public record Result<T>(T data) {}
