package io.lockstep.archivetools.whatif;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Runs changed engines beside the original one on the same log. */
public final class WhatIf implements Watcher {
    private final List<Variant> variants;
    private final long from;
    private final Side original;
    private boolean isBegun;

    private WhatIf(List<Variant> variants, long from) {
        this.variants = variants;
        this.from = from;
        original = new Side(variants.stream().allMatch(Variant::isStrict));
    }

    /**
     * Compares them.
     *
     * @param from the changes are made behind this position of the log
     * @param to it ends at this one
     * @param shown so many differences are told in full
     * @throws IllegalArgumentException where the changes are about something that the log does not have
     */
    public static Outcome of(History history, Changes changes, long from, long to, int shown) throws IOException {
        return of(history, List.of(changes), from, to, shown).getFirst();
    }

    /** The same of several changes, each for itself, in one reading of the log. */
    static List<Outcome> of(History history, List<Changes> each, long from, long to, int shown) throws IOException {
        final List<Outcome> outcomes = run(
                history,
                each.stream().map(changes -> new Variant(changes, null, shown)).toList(),
                from,
                to);
        for (final Changes changes : each) {
            if (!changes.unknown().isEmpty()) {
                throw new IllegalArgumentException("no parameter or limit matches " + changes.unknown()
                        + " in the selected period. Use --param STRATEGY.PARAMETER=VALUE or --limit SCOPE.LIMIT=VALUE;"
                        + " lockstep archive state lists the names");
            }
        }
        return outcomes;
    }

    /**
     * Compares with another version of a strategy, up to the first difference: what the new one would remember then, only it knows.
     *
     * @throws IllegalArgumentException where the log has no version of it
     */
    public static Outcome of(History history, NewVersion version) throws IOException {
        final Variant variant = new Variant(new Changes(Map.of(), Map.of()), version, 1);
        final Outcome outcome = run(history, List.of(variant), 0, history.end()).getFirst();
        version.requireUsed();
        return outcome;
    }

    private static List<Outcome> run(History history, List<Variant> variants, long from, long to) throws IOException {
        final WhatIf whatIf = new WhatIf(variants, from);
        history.before(from, whatIf).moveTo(to);
        return variants.stream()
                .map(variant -> variant.outcome(whatIf.original))
                .toList();
    }

    @Override
    public void onBegin(Playhead at) {
        original.attach(at.host());
    }

    @Override
    public void onEntry(Playhead at) {
        if (!isBegun && at.position() > from) {
            isBegun = true;
            variants.forEach(variant -> variant.begin(at));
        }
        original.begin();
        variants.forEach(variant -> variant.onEntry(at));
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (isBegun) {
            original.onOutput(buffer, offset, length);
        }
    }

    @Override
    public void onApplied(Playhead at) {
        variants.forEach(variant -> variant.onApplied(at, original));
    }
}
