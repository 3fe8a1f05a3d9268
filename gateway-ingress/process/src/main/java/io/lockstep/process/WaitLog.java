package io.lockstep.process;

import org.slf4j.Logger;

/** Logs a repeated failure once as INFO while it is expected, and once as a warning if it lasts longer. For one thread. */
public final class WaitLog {
    private final Logger log;
    private String last = "";
    private boolean wasExpected;

    public WaitLog(Logger log) {
        this.log = log;
    }

    public void onFailure(String text) {
        onFailure(text, Transition.explains(text));
    }

    public void onFailure(String text, boolean isExpected) {
        if (!text.equals(last) || (wasExpected && !isExpected)) {
            last = text;
            wasExpected = isExpected;
            log.atLevel(Transition.level(isExpected)).log("{}", text);
        }
    }

    public void onSuccess() {
        last = "";
    }
}
