package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Level 10 harms hedged positions in known ways. Random worlds must find each of them, whatever seed the search begins with. */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES) // MAX_WORLDS can take half an hour
final class HedgeFaultsOfLevel10Test {
    private static final int LEVEL = 10;
    private static final int MAX_WORLDS = 1_500;

    /** Each fault, and what the end of a failed world's story says of it. */
    private static final Map<String, String> FAULTS = Map.of(
            "a leg without prices trips a loss limit", "LIMITED: .* is halted .* a hedged leg has no prices",
            "a remainder's close blocks the exit",
                    "hedged target 0, .* CLOSE \\w+ \\d+ WAITING(?s:.*)(FINISHED|GUARDED)",
            "the exit before a liquidation keeps the entry's pace",
                    "liquidation \\d{1,6} ppm.* sliceIntervalNs [1-9].*\n(.*\n)?.*GUARDED: .* leaves too slowly",
            "a reversal fires its new stop", "EXITED: .* a stop that was not set for this side",
            "funding goes to whoever holds the position on arrival", "ACCOUNTED: .* units of funding",
            "a slice fits a limit only without its hedge",
                    "rejected .* (GROSS_EXPOSURE|FUNDS)(?s:.*)BOUNDED: .* (trades a slice back|keeps placing)",
            "coins that share their margin do not leave", "GUARDED: .* does not leave before its account");

    @Test
    void shouldFindEachFault() {
        final long first = Long.getLong("simulation.seed", new SplittableRandom().nextInt(1_000_000_000));
        final Set<String> missing = new TreeSet<>(FAULTS.keySet());

        LongStream.iterate(first, seed -> seed + 1)
                .filter(Knobs::hasPrograms)
                .limit(MAX_WORLDS)
                .takeWhile(_ -> !missing.isEmpty())
                .forEach(seed -> search(seed, missing));

        assertThat(missing).as("not found with -Dsimulation.seed=%d", first).isEmpty();
    }

    private static void search(long seed, Set<String> missing) {
        final Story story = new Story(5_000);
        if (!Campaign.run(new Trace(seed, Knobs.of(seed, true, LEVEL, null)), story)
                .isGood()) {
            final String text = String.join("\n", story.lines());
            for (String fault : List.copyOf(missing)) {
                if (Pattern.compile(FAULTS.get(fault)).matcher(text).find()) {
                    System.out.println("simulate --hedges --level " + LEVEL + " --seed " + seed + ": " + fault);
                    missing.remove(fault);
                }
            }
        }
    }
}
