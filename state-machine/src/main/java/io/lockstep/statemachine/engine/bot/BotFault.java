package io.lockstep.statemachine.engine.bot;

/** An error in a bot's own code. Its message is Python's, and a Java class name or stack trace would only mislead. */
public final class BotFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param error empty if the bot's host is of a release that does not report it */
    BotFault(String error) {
        super(error.isEmpty() ? "an error in the bot's code" : error, null, false, false);
    }
}
