package io.lockstep.statemachine.engine.deployment;

/** A change to a bot's deployment. The order is that of the schema. */
public enum DeploymentAction {
    PUSH,
    START,
    STOP,
    SELECT,
    REMOVE
}
