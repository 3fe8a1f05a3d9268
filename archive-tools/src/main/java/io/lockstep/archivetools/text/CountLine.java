package io.lockstep.archivetools.text;

import java.io.Console;

/** How many of something are through: one line that changes, on a terminal only. */
public final class CountLine implements AutoCloseable {
    private final String what;
    private final boolean isShown;
    private int done;

    /** @param what is counted */
    @SuppressWarnings("SystemConsoleNull") // whether there may be none differs from Java to Java
    public CountLine(String what) {
        this.what = what;
        final Console console = System.console();
        isShown = console != null && console.isTerminal();
    }

    /** More are through. */
    public synchronized void add(int more, int all) {
        done += more;
        if (isShown) {
            System.err.print("\r" + done + " of " + all + " " + what);
        }
    }

    /** Leaves nothing behind. */
    @Override
    public synchronized void close() {
        if (isShown && done > 0) {
            System.err.print("\r" + " ".repeat(60) + "\r");
        }
    }
}
