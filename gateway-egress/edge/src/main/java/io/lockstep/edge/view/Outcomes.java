package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Refusals;
import io.lockstep.statemachine.engine.session.Sources;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * What became of the commands that edges brought into the log. The log names the writer of each, and an edge makes that name from
 * the command's key: so an edge that starts anew knows the keys again that were used before.
 */
public final class Outcomes {
    private static final int REMEMBERED = 10_000;

    /**
     * How a command ended.
     *
     * @param position 0 where the edge has not read it yet
     * @param reason {@link RejectReason#NONE} where it was carried out
     * @param changeId of the change that waits for a second person; 0 is none
     * @param orderId of the order that was opened; 0 is none
     */
    public record Outcome(long position, RejectReason reason, long changeId, long orderId) {}

    private record Row(long writerId, Outcome outcome) {}

    private final Map<Long, CompletableFuture<Outcome>> byWriter = new LinkedHashMap<>();
    private volatile boolean lacksOlder;

    /** Whether an unknown key may belong to a command that is in the history, which is not loaded yet. */
    public boolean lacksOlder() {
        return lacksOlder;
    }

    public void setLacksOlder(boolean lacks) {
        lacksOlder = lacks;
    }

    /** What became of it, or will. */
    public synchronized CompletableFuture<Outcome> of(long writerId) {
        final CompletableFuture<Outcome> outcome = byWriter.computeIfAbsent(writerId, id -> new CompletableFuture<>());
        if (byWriter.size() > REMEMBERED) {
            final Long oldest = byWriter.keySet().iterator().next();
            byWriter.remove(oldest);
        }
        return outcome;
    }

    /** A command with the same key, whatever it said; null where there was none. */
    public synchronized @Nullable Long writerOfKey(long keyMask, long key) {
        for (final Long writerId : byWriter.keySet()) {
            if ((writerId & keyMask) == key) {
                return writerId;
            }
        }
        return null;
    }

    /** Those of a snapshot: that they were answered, not which order was opened. */
    void restore(Sources.Source source, long position) {
        for (int age = 0; age < source.writers().size(); age++) {
            final int refusal = source.refusals().find(source.writers().firstSequence(age));
            final Outcome outcome = refusal == Refusals.UNKNOWN
                    ? new Outcome(position, RejectReason.NONE, 0, 0)
                    : new Outcome(
                            position,
                            source.refusals().reason(refusal),
                            source.refusals().changeId(refusal),
                            0);
            onAnswer(source.writers().writerId(age), outcome);
        }
    }

    /** Said again where the input came again: the first time counts. */
    public void onAnswer(long writerId, Outcome outcome) {
        of(writerId).complete(outcome);
    }

    synchronized void save(HistoryStore store) {
        store.write(
                "outcomes",
                byWriter.entrySet().stream()
                        .filter(each -> each.getValue().state() == Future.State.SUCCESS)
                        .map(each -> new Row(each.getKey(), each.getValue().resultNow()))
                        .toList());
    }

    /** A stored outcome replaces one from a snapshot, which lacks the order. Commands that await their outcome stay. */
    synchronized void restore(HistoryStore store) {
        final Row[] rows = store.read("outcomes", Row[].class);
        final Map<Long, CompletableFuture<Outcome>> known = new LinkedHashMap<>(byWriter);
        byWriter.clear();
        for (final Row row : rows) {
            onAnswer(row.writerId, row.outcome);
            final CompletableFuture<Outcome> awaited = known.remove(row.writerId);
            if (awaited != null) {
                awaited.complete(row.outcome);
            }
        }
        known.values().removeIf(CompletableFuture::isDone);
        byWriter.putAll(known);
        lacksOlder = false;
    }
}
