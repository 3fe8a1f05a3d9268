package io.lockstep.archivetools.why;

import io.lockstep.archivetools.why.Story.Hop;
import io.lockstep.archivetools.why.Story.Step;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;

/**
 * Shortens the lists of an order with many attempts, such as a market maker's. It keeps both ends, and the attempts that {@code why last}
 * finds an order for: the last one that was in doubt, the last one that was rejected, and the slowest.
 */
final class Excerpt {
    private static final int SHOWN_AT_ENDS = 50;
    private static final List<String> UNUSUAL_STATES = List.of(" IN_DOUBT", " REJECTED");

    private final Set<Integer> keptAttempts = new HashSet<>();

    Excerpt(List<Step> steps, List<Hop> hops) {
        for (final String state : UNUSUAL_STATES) {
            steps.reversed().stream()
                    .filter(step -> step.attempt() != 0 && step.text().contains(state))
                    .findFirst()
                    .ifPresent(step -> keptAttempts.add(step.attempt()));
        }
        hops.stream().max(Comparator.comparingLong(Hop::lengthNs)).ifPresent(hop -> keptAttempts.add(hop.attempt()));
    }

    /** @param omitted receives the length of each run of items that is left out */
    <T> void write(List<T> items, ToIntFunction<T> attemptOf, Consumer<T> kept, IntConsumer omitted) {
        int run = 0;
        for (int i = 0; i < items.size(); i++) {
            final T item = items.get(i);
            final boolean isAtEnd = i < SHOWN_AT_ENDS || i >= items.size() - SHOWN_AT_ENDS;
            if (isAtEnd || keptAttempts.contains(attemptOf.applyAsInt(item))) {
                if (run > 0) {
                    omitted.accept(run);
                }
                run = 0;
                kept.accept(item);
            } else {
                run++;
            }
        }
    }
}
