package io.lockstep.simulation.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs every sequence of applicable actions up to a depth, in each {@link Setup}. A sequence that fails is not extended. */
final class Exploration {
    /** The first behaviour level with backstops. */
    static final int MIN_LEVEL = 8;

    /** Sequences are divided among the parts by this many first actions. Every part runs the shorter ones, and the first counts them. */
    private static final int PARTITION_DEPTH = 3;

    private final int level;
    private final int depth;
    private final int part;
    private final int parts;
    private final Findings findings;
    private int prefixes;

    private Exploration(int level, int depth, int part, int parts) {
        this.level = level;
        this.depth = depth;
        this.part = part;
        this.parts = parts;
        findings = new Findings(level, depth);
    }

    /** @param part from 1 to {@code parts} */
    static Findings run(int level, int depth, int part, int parts) {
        final Exploration exploration = new Exploration(level, depth, part, parts);
        for (Setup setup : Setup.values()) {
            exploration.explore(setup, new ArrayList<>());
        }
        return exploration.findings;
    }

    private void explore(Setup setup, List<Action> sequence) {
        if (sequence.size() == PARTITION_DEPTH && prefixes++ % parts != part - 1) {
            return;
        }
        final boolean isCounted = part == 1 || sequence.size() >= PARTITION_DEPTH;
        for (Action action : judge(setup, sequence, isCounted ? findings : new Findings(level, depth))) {
            sequence.add(action);
            explore(setup, sequence);
            sequence.removeLast();
        }
    }

    /** Returns the actions by which the sequence is extended. */
    private List<Action> judge(Setup setup, List<Action> sequence, Findings into) {
        final Trial trial = new Trial(setup, level);
        List<Action> next = List.of();
        try {
            for (Action action : sequence) {
                if (!trial.perform(action)) {
                    into.onRejected();
                    return next;
                }
            }
            if (sequence.size() < depth) {
                next = Stream.of(Action.values()).filter(trial::isApplicable).toList();
            }
            trial.finish();
            into.onPassed(sequence);
            return next;
        } catch (RuntimeException e) {
            final Verdict verdict = e instanceof Verdict known ? known : Verdict.violation("an exception: " + e);
            into.onVerdict(setup, sequence, verdict);
            return verdict.isExempt ? next : List.of();
        }
    }
}
