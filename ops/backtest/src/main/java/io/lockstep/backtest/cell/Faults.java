package io.lockstep.backtest.cell;

import java.util.Arrays;

/** What strategies throw, for those who write them. */
public final class Faults {
    private Faults() {}

    /** With the strategy's own line that it came from, where there is one: a call of the engine may have thrown it. */
    public static String text(RuntimeException thrown) {
        final StackTraceElement[] stack = thrown.getStackTrace();
        return Arrays.stream(stack)
                .filter(frame -> !frame.getClassName().matches("(io\\.lockstep|java|jdk)\\..*"))
                .findFirst()
                .or(() -> Arrays.stream(stack).findFirst())
                .map(frame -> thrown + " at " + frame)
                .orElse(thrown.toString());
    }
}
