package io.lockstep.simulation.recovery;

import io.lockstep.events.Cursor;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.ForkSearch;
import io.lockstep.gatewayegress.observer.HistoryCheck;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A connector that publishes the log's entries, with the real history check and fork search. It checks PREFIX. */
final class ModelledReader {
    private final List<LogEntry> log;
    private final BiConsumer<Checker, String> violations;
    private final List<LogEntry> published = new ArrayList<>();
    private HistoryCheck history = new HistoryCheck();
    private @Nullable Fork lastFork;

    ModelledReader(List<LogEntry> log, BiConsumer<Checker, String> violations) {
        this.log = log;
        this.violations = violations;
    }

    /** Connects, reads to the end of the log, and disconnects. */
    void read() {
        final long from =
                history.onConnect(0, log.get(Math.max(0, log.size() - 2)).position());
        try {
            for (final LogEntry entry : log) {
                if (entry.position() > from && history.admit(entry.position(), entry.timeNs())) {
                    published.add(entry);
                }
            }
        } catch (EventStreamException _) {
            reset();
        }
        if (history.isVerified()
                && (published.size() > log.size() || !published.equals(log.subList(0, published.size())))) {
            violations.accept(
                    Checker.PREFIX,
                    "a reader continued in another history, up to position "
                            + published.getLast().position());
        }
    }

    private void reset() {
        final LogEntry last = published.getLast();
        final ForkSearch search =
                new ForkSearch(StreamStart.resume("", Cursor.endOf(last.position()), last.timeNs()), lastFork);
        final EngineHost host = new LogPlayer().host();
        for (final LogEntry entry : log) {
            search.onEntry(host, entry.position(), entry.timeNs());
            if (entry.kind() == LogEntry.Kind.NEW_TERM) {
                search.onNewTerm(entry.position(), entry.timeNs(), entry.term(), 0);
            }
            search.onApplied(host);
        }
        search.result().getNow(Optional.empty()).ifPresent(fork -> {
            lastFork = fork;
            published.removeIf(entry -> entry.position() > fork.position());
            history = new HistoryCheck();
            published.forEach(entry -> history.admit(entry.position(), entry.timeNs()));
        });
    }

    void finish() {
        read(); // may end with a reset
        read();
        if (!published.equals(log)) {
            violations.accept(Checker.PREFIX, "a reader has " + published.size() + " of " + log.size() + " entries");
        }
    }
}
