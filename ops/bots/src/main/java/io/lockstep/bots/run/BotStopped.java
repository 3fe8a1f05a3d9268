package io.lockstep.bots.run;

import java.io.IOException;

/** The reason why a bot's process ends, with its exit code. */
final class BotStopped extends IOException {
    static final int ON_REQUEST = 0;
    static final int BOT_ERROR = 1;
    static final int CANNOT_START = 2;
    static final int FENCED = 3;
    static final int LOST = 4;

    private static final long serialVersionUID = 1;

    private final int exitCode;
    private boolean isRestored;

    BotStopped(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** The bot's state belongs to a history that the log no longer has. */
    static BotStopped byRestore() {
        final BotStopped stopped = new BotStopped(LOST, "the cell's log has lost its end, or was restored");
        stopped.isRestored = true;
        return stopped;
    }

    boolean isRestored() {
        return isRestored;
    }

    int exitCode() {
        return exitCode;
    }
}
