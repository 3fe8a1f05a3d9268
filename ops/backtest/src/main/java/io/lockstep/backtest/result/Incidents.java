package io.lockstep.backtest.result;

import io.lockstep.archivetools.figures.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The events after which a backtest did not trade as its strategy intended. */
final class Incidents {
    private final Map<String, String> halts = new LinkedHashMap<>();
    private final Map<String, String> firstMisses = new LinkedHashMap<>();
    private final Map<String, Long> missCounts = new LinkedHashMap<>();

    /** Only the first halt of each subject is reported. */
    void onHalt(long timeNs, String subject, String cause) {
        halts.computeIfAbsent(
                subject, _ -> "trading of " + subject + " was halted at " + Words.millisecond(timeNs) + ": " + cause);
    }

    void onMissedTarget(long timeNs, String symbol, String reason) {
        firstMisses.computeIfAbsent(reason, _ -> symbol + " at " + Words.millisecond(timeNs));
        missCounts.merge(reason, 1L, Long::sum);
    }

    boolean isHalted() {
        return !halts.isEmpty();
    }

    List<String> warnings() {
        final List<String> warnings = new ArrayList<>(halts.values());
        missCounts.forEach((reason, count) -> warnings.add(
                reason + " (" + (count == 1 ? "" : count + " times, first ") + firstMisses.get(reason) + ")"));
        return warnings;
    }
}
