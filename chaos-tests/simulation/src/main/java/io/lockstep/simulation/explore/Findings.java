package io.lockstep.simulation.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The result of an exploration: counts, and the shortest sequences for each kind of violation. */
final class Findings {
    private static final int EXAMPLES = 6;

    /** The sequences of one setup that violate one rule. */
    private static final class Failures {
        final Setup setup;
        final List<List<Action>> shortest = new ArrayList<>();
        long count;

        Failures(Setup setup) {
            this.setup = setup;
        }
    }

    private final int level;
    private final int depth;
    private final Map<String, Failures> failures = new TreeMap<>();
    private final Map<String, Long> exemptions = new TreeMap<>();
    private final Map<Action, Long> passedByLastAction = new EnumMap<>(Action.class);
    private long sequences;
    private long rejected;

    Findings(int level, int depth) {
        this.level = level;
        this.depth = depth;
    }

    void onRejected() {
        rejected++;
    }

    void onPassed(List<Action> sequence) {
        sequences++;
        if (!sequence.isEmpty()) {
            passedByLastAction.merge(sequence.getLast(), 1L, Long::sum);
        }
    }

    void onVerdict(Setup setup, List<Action> sequence, Verdict verdict) {
        sequences++;
        if (verdict.isExempt) {
            exemptions.merge(verdict.finding, 1L, Long::sum);
            return;
        }
        final Failures kind = failures.computeIfAbsent(verdict.finding + " (" + setup + ")", _ -> new Failures(setup));
        kind.count++;
        kind.shortest.add(List.copyOf(sequence));
        kind.shortest.sort(Comparator.comparingInt(List::size));
        if (kind.shortest.size() > EXAMPLES) {
            kind.shortest.removeLast();
        }
    }

    long sequences() {
        return sequences;
    }

    Set<Action> passedActions() {
        return passedByLastAction.keySet();
    }

    long violations() {
        return failures.values().stream().mapToLong(kind -> kind.count).sum();
    }

    String report() {
        final List<String> lines = new ArrayList<>();
        failures.forEach((finding, kind) -> {
            lines.add(
                    String.format(Locale.ROOT, "VIOLATION of %s in %,d sequences. The shortest:", finding, kind.count));
            kind.shortest.forEach(sequence -> lines.add("  " + sequence));
            transcribe(kind.setup, kind.shortest.getFirst(), lines);
            lines.add("");
        });
        passedByLastAction.forEach((action, count) ->
                lines.add(String.format(Locale.ROOT, "%,12d passed, ending with %s", count, action)));
        exemptions.forEach((cause, count) -> lines.add(String.format(Locale.ROOT, "%,12d exempt: %s", count, cause)));
        lines.add(String.format(
                Locale.ROOT,
                "level %d, depth %d: %,d sequences, %,d violations; %,d more ended with a rejected request",
                level,
                depth,
                sequences,
                violations(),
                rejected));
        return String.join("\n", lines);
    }

    void transcribe(Setup setup, List<Action> sequence, List<String> lines) {
        final Trial trial = new Trial(setup, level);
        trial.transcribe(lines);
        try {
            for (Action action : sequence) {
                lines.add("  " + action + ": " + action.description);
                trial.perform(action);
            }
            lines.add("  the price crosses the stops");
            trial.finish();
        } catch (Verdict verdict) {
            lines.add("  " + verdict.finding + "; " + trial.describePositions());
        } catch (RuntimeException e) {
            Stream.of(e.getStackTrace()).forEach(frame -> lines.add("    at " + frame));
        }
    }
}
