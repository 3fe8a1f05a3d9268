package io.lockstep.process;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;

/**
 * Makes lines for a log of Aeron's errors: the same one at most once in ten seconds, and then with how many were left out. Without a
 * network Aeron reports each packet that it could not send, hundreds a second. For any thread.
 */
public final class ErrorLines implements ErrorHandler {
    static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(10);
    static final int REMEMBERED = 100;

    private static final class Said {
        private final long atNs;
        private long leftOut;

        private Said(long atNs) {
            this.atNs = atNs;
        }
    }

    private final Consumer<String> log;
    private final LongSupplier nanoClock;
    private final SequencedMap<String, Said> lastSaid = new LinkedHashMap<>();

    public ErrorLines(Consumer<String> log) {
        this(log, System::nanoTime);
    }

    ErrorLines(Consumer<String> log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
    }

    @Override
    public synchronized void onError(Throwable error) {
        final String text = error.toString();
        final long nowNs = nanoClock.getAsLong();
        final Said last = lastSaid.get(text);
        if (last != null && nowNs - last.atNs < SILENCE_NS) {
            last.leftOut++;
            return;
        }
        lastSaid.putLast(text, new Said(nowNs));
        if (lastSaid.size() > REMEMBERED) {
            lastSaid.pollFirstEntry();
        }
        log.accept(
                last == null || last.leftOut == 0 ? text : text + " (" + last.leftOut + " more since the last line)");
    }
}
