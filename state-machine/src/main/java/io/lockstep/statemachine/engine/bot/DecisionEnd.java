package io.lockstep.statemachine.engine.bot;

/** What follows one message of a bot's decision. */
public enum DecisionEnd {
    /** The decision continues in the next message. */
    MORE,
    COMMIT,
    /** The process exits after this decision. */
    RELEASE,
    /** The process exits because of an error in the bot's code. */
    FAULT
}
