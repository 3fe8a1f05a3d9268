package io.lockstep.history.command;

import io.lockstep.history.download.Clock;
import io.lockstep.history.download.DownloadListener;
import java.io.Console;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoubleSupplier;

/** Shows the progress of a download: one changing line on a terminal, otherwise a line every ten seconds. */
final class ProgressPrinter implements DownloadListener {
    private static final int WIDTH = 118;
    private static final long TERMINAL_PAUSE_MS = 200;
    private static final long LOG_PAUSE_MS = 10_000;

    private final PrintWriter err;
    private final Clock clock;
    private final boolean isTerminal;
    private final Set<String> warnings = new HashSet<>();
    private String title = "";
    private DoubleSupplier fraction = () -> 0;
    private long shownMs;
    private boolean isShown;

    @SuppressWarnings("SystemConsoleNull") // whether it can be null differs between JDK versions
    ProgressPrinter(PrintWriter err, Clock clock) {
        this.err = err;
        this.clock = clock;
        final Console console = System.console();
        isTerminal = console != null && console.isTerminal();
        shownMs = clock.nowMs();
    }

    void begin(String newTitle, DoubleSupplier newFraction) {
        title = newTitle;
        fraction = newFraction;
    }

    @Override
    public void onStep(String step) {
        if (clock.nowMs() - shownMs < (isTerminal ? TERMINAL_PAUSE_MS : LOG_PAUSE_MS)) {
            return;
        }
        shownMs = clock.nowMs();
        final String line = String.format(Locale.ROOT, "%s: %.0f%% (%s)", title, 100 * fraction.getAsDouble(), step);
        if (isTerminal) {
            err.print("\r" + line.substring(0, Math.min(line.length(), WIDTH)) + "\033[K");
            isShown = true;
        } else {
            err.println(line);
        }
        err.flush();
    }

    @Override
    public void onWarning(String warning) {
        if (warnings.add(warning)) {
            clear();
            err.println("warning: " + warning);
            err.flush();
        }
    }

    void clear() {
        if (isShown) {
            isShown = false;
            err.print("\r\033[K");
            err.flush();
        }
    }
}
