package io.lockstep.backtest;

import io.lockstep.archivetools.figures.Words;
import java.io.Console;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Shows the progress of a long backtest or search. A short run prints nothing. */
final class ProgressReport implements AutoCloseable {
    enum Style {
        NONE(Long.MAX_VALUE),
        /** One line that is overwritten, and erased at the end. */
        TERMINAL(TimeUnit.MILLISECONDS.toNanos(500)),
        /** A new line for each update. */
        LOG(TimeUnit.SECONDS.toNanos(5));

        private final long intervalNs;

        Style(long intervalNs) {
            this.intervalNs = intervalNs;
        }

        /**
         * Scripts that read JSON often merge both output streams, so they get progress only on request.
         *
         * @param isWanted null if the user did not choose
         */
        @SuppressWarnings("SystemConsoleNull") // whether the console can be null depends on the Java version
        static Style of(@Nullable Boolean isWanted, boolean isJson) {
            final Console console = System.console();
            final boolean isTerminal = console != null && console.isTerminal();
            final boolean isShown = isWanted == null ? isTerminal || !isJson : isWanted;
            return !isShown ? NONE : isTerminal ? TERMINAL : LOG;
        }
    }

    private static final int WIDTH = 79;

    private final PrintWriter err;
    private final Style style;
    private final LongSupplier clock;
    private final long startNs;
    private long shownNs;

    ProgressReport(PrintWriter err, Style style, LongSupplier clock) {
        this.err = err;
        this.style = style;
        this.clock = clock;
        startNs = clock.getAsLong();
        shownNs = startNs;
    }

    /** @param part of the data; negative if it is unknown */
    synchronized void onBacktest(long timeNs, long steps, double part) {
        if (isDue()) {
            show("backtest at " + Words.minute(timeNs) + " UTC, " + Words.count(steps) + " events", part);
        }
    }

    synchronized void onSearch(double done, int all) {
        if (isDue()) {
            show("search: " + Words.count((long) done) + " of " + Words.count(all) + " combinations", done / all);
        }
    }

    private boolean isDue() {
        return clock.getAsLong() - shownNs >= style.intervalNs;
    }

    private void show(String position, double part) {
        shownNs = clock.getAsLong();
        String line = position;
        if (part > 0) {
            final long left = Math.round((shownNs - startNs) / 1e9 * (1 - part) / part);
            line += String.format(Locale.ROOT, ", %d%%, %d:%02d left", (int) (100 * part), left / 60, left % 60);
        }
        err.print(style == Style.TERMINAL ? "\r" + padded(line) : line + System.lineSeparator());
        err.flush();
    }

    private static String padded(String line) {
        return line + " ".repeat(Math.max(0, WIDTH - line.length()));
    }

    @Override
    public synchronized void close() {
        if (style == Style.TERMINAL && shownNs != startNs) {
            err.print("\r" + padded("") + "\r");
            err.flush();
        }
    }
}
