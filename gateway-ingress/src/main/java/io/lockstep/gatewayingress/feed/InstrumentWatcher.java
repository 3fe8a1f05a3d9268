package io.lockstep.gatewayingress.feed;

import io.lockstep.process.RetryDelay;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds instruments that were added to the cell file, and opens separate connections for them, so that the running order books are not
 * interrupted. Opening waits for the venue, so {@link #check} runs once a second on a thread of its own.
 */
final class InstrumentWatcher<T> {
    private static final Logger LOG = LoggerFactory.getLogger(InstrumentWatcher.class);

    /** Opens the market data of some instruments. */
    @FunctionalInterface
    interface Opener<T> {
        T open(List<InstrumentKey> keys) throws IOException;
    }

    private final Supplier<List<InstrumentKey>> cellFile;
    private final Opener<T> opener;
    private final Function<T, List<Integer>> listedIds;
    private final Map<Integer, InstrumentKey> running = new HashMap<>();
    private List<InstrumentKey> lastRead;
    private Set<Integer> released = Set.of();
    private String lastError = "";
    private int checksUntilRetry;
    private final RetryDelay retryDelay = new RetryDelay();

    /**
     * @param cellFile reads the current instruments, or throws if the file is invalid
     * @param listedIds the instruments that were opened. The venue may list the others later, so they are requested again
     */
    InstrumentWatcher(
            List<InstrumentKey> initial,
            Supplier<List<InstrumentKey>> cellFile,
            Function<T, List<Integer>> listedIds,
            Opener<T> opener) {
        this.listedIds = listedIds;
        this.cellFile = cellFile;
        this.opener = opener;
        lastRead = initial;
        initial.forEach(key -> running.put(key.instrumentId(), key));
    }

    /** Sets the instruments that a pair list no longer needs. They are not opened. */
    void release(Set<Integer> instrumentIds) {
        checksUntilRetry = released.equals(instrumentIds) ? checksUntilRetry : 0;
        released = instrumentIds;
    }

    /** Whether most of a group's instruments are released, so that its connections should be replaced. */
    boolean isMostlyReleased(List<Integer> group) {
        return 2 * group.stream().filter(released::contains).count() > group.size();
    }

    /** Reopens the rest of a group, or returns null if nothing is left. Its released instruments can then be added again. */
    @Nullable
    T reopen(List<Integer> group) throws IOException {
        final List<InstrumentKey> rest = group.stream()
                .filter(id -> !released.contains(id))
                .map(running::get)
                .toList();
        final T opened = rest.isEmpty() ? null : opener.open(rest);
        group.stream().filter(released::contains).forEach(running::remove);
        return opened;
    }

    /** Returns the market data of newly added instruments, or null if there are none. */
    @Nullable
    T check() {
        try {
            final List<InstrumentKey> keys = cellFile.get();
            if (!keys.equals(lastRead)) {
                lastRead = keys;
                retryNow();
                warnOfOtherChanges(keys);
            }
            final List<InstrumentKey> added = keys.stream()
                    .filter(key -> !running.containsKey(key.instrumentId()) && !released.contains(key.instrumentId()))
                    .toList();
            if (added.isEmpty() || --checksUntilRetry > 0) {
                return null;
            }
            final T opened = opener.open(added);
            checksUntilRetry = retryDelay.backOff();
            final List<Integer> listed = listedIds.apply(opened);
            added.stream()
                    .filter(key -> listed.contains(key.instrumentId()))
                    .forEach(key -> running.put(key.instrumentId(), key));
            lastError = "";
            return opened;
        } catch (IOException | RuntimeException e) {
            checksUntilRetry = retryDelay.secondsAfter(e);
            lastError = String.valueOf(e.getMessage());
            return null;
        }
    }

    void retryNow() {
        checksUntilRetry = 0;
        retryDelay.reset();
    }

    /** Why the last attempt failed; empty if it succeeded. */
    String lastError() {
        return lastError;
    }

    private void warnOfOtherChanges(List<InstrumentKey> keys) {
        running.values().stream()
                .filter(key -> !keys.contains(key))
                .forEach(key -> LOG.warn(
                        "instrument {} ({}) was removed or changed in the cell file, but is published until the feed restarts",
                        key.instrumentId(),
                        key.symbol()));
    }
}
