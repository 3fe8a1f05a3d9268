package io.lockstep.process;

import java.io.File;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** A supervisor starts and stops a machine's processes together. During those periods, a missing peer is expected, and is no warning. */
public final class Transition {
    /** Set by the supervisor: a file that exists while it stops its processes, or empty if it has none. */
    public static final String VARIABLE = "LOCKSTEP_STOP_MARKER";

    private static final @Nullable String STOP_MARKER = System.getenv(VARIABLE);
    private static final long START_END_NS = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);

    private Transition() {}

    /** Starts the period, by initialising this class. */
    public static void begin() {}

    /** Whether this is the first minute of a supervised process. */
    public static boolean isStarting() {
        return STOP_MARKER != null && System.nanoTime() - START_END_NS < 0;
    }

    public static boolean isStopping() {
        return STOP_MARKER != null && (isExiting() || new File(STOP_MARKER).isFile());
    }

    public static boolean isUnderWay() {
        return isStarting() || isStopping();
    }

    /** Whether a failure is that of a server which does not listen yet, or any more. */
    public static boolean explains(String failure) {
        return isStopping() || (isStarting() && failure.contains("Connection refused"));
    }

    public static Level level(boolean isExpected) {
        return isExpected ? Level.INFO : Level.WARN;
    }

    /** The JVM has no query for this, but rejects a change of its hooks once they run. */
    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
