package io.lockstep.events;

import io.lockstep.statemachine.engine.risk.Scope;

/**
 * The subject of a limit or trading state: the whole cell, an account, a strategy or a shard.
 *
 * @param id of the account, strategy or shard; 0 for the whole cell
 */
public record ScopeRef(Scope kind, int id, String name) {}
