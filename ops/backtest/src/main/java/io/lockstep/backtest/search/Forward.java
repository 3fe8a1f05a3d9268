package io.lockstep.backtest.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Walk-forward estimate: each part of the period is traded by the combination that had earned most before it, among those that had
 * not been halted by then.
 *
 * @param chosen for each part but the first
 */
public record Forward(List<Trial> chosen, long profitUnits) {
    public static final int PARTS = 5;

    static Forward of(List<Trial> trials) {
        final List<Trial> chosen = new ArrayList<>();
        long profitUnits = 0;
        for (int part = 1; part < PARTS; part++) {
            final int end = part;
            final Trial best = trials.stream()
                    .max(Comparator.comparing((Trial trial) -> !trial.halted() || trial.haltedPart() >= end)
                            .thenComparingLong(trial -> before(trial, end)))
                    .orElseThrow();
            chosen.add(best);
            profitUnits += best.partUnits().get(part);
        }
        return new Forward(List.copyOf(chosen), profitUnits);
    }

    private static long before(Trial trial, int end) {
        long units = 0;
        for (int part = 0; part < end; part++) {
            units += trial.partUnits().get(part);
        }
        return units;
    }
}
