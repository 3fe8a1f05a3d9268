package io.lockstep.edge.model;

@Doc("Data that does not depend on the current log position")
public record Result<T>(T data) {}
