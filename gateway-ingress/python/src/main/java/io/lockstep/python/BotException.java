package io.lockstep.python;

import java.io.IOException;

/** A bot is invalid, has failed, or has died. The message is for the user, and starts with the file and line where they are known. */
public final class BotException extends IOException {
    public BotException(String message) {
        super(message);
    }

    public BotException(String message, Throwable cause) {
        super(message, cause);
    }

    static BotException malformed(String problem) {
        return new BotException("the bot's process sent a malformed message: " + problem
                + ". Check that Python prints nothing while it starts, and reinstall the package lockstep");
    }
}
