package io.lockstep.archivetools.text;

import java.io.PrintWriter;

/** Prints lines as long as somebody reads them: {@code … | head} is the end of a command, and no error. */
public final class LineOutput {
    /** Nobody reads any more. */
    public static final class ClosedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final PrintWriter out;
    private long lines;

    public LineOutput(PrintWriter out) {
        this.out = out;
    }

    /** @throws ClosedException to end whatever makes the lines */
    public void println(String line) {
        out.println(line);
        lines++;
        if (out.checkError()) {
            throw new ClosedException();
        }
    }

    public long lines() {
        return lines;
    }
}
