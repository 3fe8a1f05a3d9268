package io.lockstep.simulation;

import io.lockstep.process.status.StatusJson;
import io.lockstep.simulation.positions.Action;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The results that {@code simulate --hedges} adds up. */
final class HedgeTotals {
    /** The highest value of any world. */
    private record Worst(BigDecimal value, long seed) {
        Worst max(BigDecimal other, long otherSeed) {
            final int order = other.compareTo(value);
            return order > 0 || (order == 0 && (seed == 0 || otherSeed < seed)) ? new Worst(other, otherSeed) : this;
        }
    }

    private record Summary(
            long worlds,
            Map<Action.Kind, Long> events,
            long failedHedges,
            Worst longestUnreportedSeconds,
            Worst highestFailedHedgeCostUsdt,
            List<String> failures) {}

    private final Map<Action.Kind, Long> events = new EnumMap<>(Action.Kind.class);
    private long failedHedges;
    private Worst unreported = new Worst(BigDecimal.ZERO, 0);
    private Worst cost = new Worst(BigDecimal.ZERO, 0);

    void add(Outcome outcome, List<Action> actions) {
        actions.forEach(each -> events.merge(each.kind(), 1L, Long::sum));
        failedHedges += outcome.hedges().failedHedges();
        unreported = unreported.max(
                BigDecimal.valueOf(outcome.hedges().longestUnreportedNs(), 9).setScale(2, RoundingMode.UP),
                outcome.seed());
        cost = cost.max(
                BigDecimal.valueOf(outcome.hedges().costUnits(), 8).setScale(2, RoundingMode.UP), outcome.seed());
    }

    String json(Totals totals) {
        final List<String> failures = totals.failed().stream()
                .map(each -> "--seed " + each.seed() + ": " + each.violations().getFirst())
                .toList();
        return StatusJson.write(new Summary(totals.seeds(), events, failedHedges, unreported, cost, failures));
    }

    List<String> lines() {
        return List.of(
                "longest unreported imbalance: %s s (seed %d)".formatted(unreported.value, unreported.seed),
                "highest cost of failed hedges in one world: %s USDT (seed %d); %d hedges failed in all"
                        .formatted(cost.value, cost.seed, failedHedges));
    }
}
