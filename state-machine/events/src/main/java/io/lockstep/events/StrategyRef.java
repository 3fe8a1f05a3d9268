package io.lockstep.events;

/** A strategy, by id and name. */
public record StrategyRef(int id, String name) {}
