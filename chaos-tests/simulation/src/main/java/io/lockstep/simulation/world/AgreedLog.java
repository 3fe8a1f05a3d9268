package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.EngineInvariants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/**
 * The log as far as any member has applied it, with the state behind each entry as the first one came to it. Every member
 * must apply the same and come to the same, now and after each restart.
 */
public final class AgreedLog {
    private static final int INPUTS_PER_RESTORE = 500;

    private final ClusterObserver observer;
    private final List<LogEntry> entries = new ArrayList<>();
    private final List<Long> hashes = new ArrayList<>();
    private final Map<Integer, List<byte[]>> snapshots = new TreeMap<>();
    private final ModelledQuarantines quarantines = new ModelledQuarantines();

    AgreedLog(ClusterObserver observer) {
        this.observer = observer;
    }

    public ModelledQuarantines quarantines() {
        return quarantines;
    }

    /** From the first one on. */
    public List<LogEntry> entries() {
        return entries;
    }

    /** Of all that it ever said. */
    public long lastHash() {
        return hashes.isEmpty() ? 0 : hashes.getLast();
    }

    /** The rows of each snapshot, by the entry that asked for it. */
    public Map<Integer, List<byte[]>> snapshots() {
        return snapshots;
    }

    /** Forgets the entries that a restore has undone. */
    void truncate(int size) {
        entries.subList(size, entries.size()).clear();
        hashes.subList(size, hashes.size()).clear();
        snapshots.keySet().removeIf(index -> index >= size);
    }

    void onOutput(LogEntry entry, DirectBuffer bytes, int offset, int length) {
        begin(entry);
        if (entry.index() == hashes.size()) {
            observer.onOutput(entry, bytes, offset, length);
        }
    }

    void onTimersRun(ModelledMember member, LogEntry entry) {
        if (entry.index() == hashes.size()) {
            observer.onTimersRun(entry, member.host().state());
        }
    }

    void onApplied(ModelledMember member, LogEntry entry, long hash) {
        begin(entry);
        if (entry.index() == hashes.size()) {
            hashes.add(hash);
            final String violation = EngineInvariants.violation(member.host().state());
            if (violation != null) {
                observer.onViolation(Checker.INVARIANT, violation);
            }
            final String difference = RestoreSamples.difference(member.host(), quarantines, INPUTS_PER_RESTORE);
            if (difference != null) {
                observer.onViolation(Checker.RESTORED, difference);
            }
            observer.onApplied(entry, member.host().state());
        } else if (hashes.get(entry.index()) != hash) {
            observer.onViolation(
                    Checker.AGREEMENT,
                    "member " + member.id() + " reaches a different state after entry " + entry.index());
        }
    }

    /** Before anything is said of an entry. */
    @SuppressWarnings("ReferenceEquality") // the same entry, not an equal one
    private void begin(LogEntry entry) {
        if (entry.index() == entries.size()) {
            entries.add(entry);
            observer.onEntry(entry);
        } else if (entries.get(entry.index()) != entry) {
            observer.onViolation(Checker.AGREEMENT, "two different entries are agreed on at " + entry.index());
        }
    }

    void onSnapshot(LogEntry entry, List<byte[]> rows) {
        final List<byte[]> first = snapshots.computeIfAbsent(entry.index(), _ -> rows);
        for (int i = 0; i < Math.max(first.size(), rows.size()); i++) {
            if (!Arrays.equals(row(first, i), row(rows, i))) {
                observer.onViolation(
                        Checker.AGREEMENT,
                        "members' snapshots at entry %d differ in row %d: %s and %s"
                                .formatted(
                                        entry.index(),
                                        i,
                                        HexFormat.of().formatHex(row(first, i)),
                                        HexFormat.of().formatHex(row(rows, i))));
                return;
            }
        }
    }

    private static byte[] row(List<byte[]> rows, int index) {
        return index < rows.size() ? rows.get(index) : new byte[0];
    }
}
