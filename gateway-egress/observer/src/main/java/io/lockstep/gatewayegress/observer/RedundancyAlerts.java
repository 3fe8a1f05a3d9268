package io.lockstep.gatewayegress.observer;

import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import io.lockstep.process.redundancy.Redundancy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns lasting redundancy problems into alert conditions. It has no clock and does no I/O. Thread-safe. */
final class RedundancyAlerts {
    /** Longer than an ordinary restart. */
    static final Duration WARN_AFTER = Duration.ofMinutes(1);

    /** By then, {@code lockstep upgrade} has given up on a process, so one that succeeds raises no critical alert. */
    static final Duration CRITICAL_AFTER = Duration.ofMinutes(5);

    /** A process in a crash loop can be ready for a moment. */
    static final Duration RESOLVE_AFTER = Duration.ofSeconds(20);

    private record Period(Duration first, Duration last) {
        boolean hasLasted(Duration time) {
            return last.minus(first).compareTo(time) >= 0;
        }
    }

    private final Map<String, Period> periods = new HashMap<>();
    private final Map<String, Alert> due = new HashMap<>();
    private boolean isStarting = true;

    /** @param now since the watch began */
    synchronized void update(Duration now, List<Redundancy.Problem> problems) {
        for (final Redundancy.Problem problem : problems) {
            final Period period =
                    periods.merge(problem.subject(), new Period(now, now), (old, _) -> new Period(old.first, now));
            // A cell without a notifier may have Prometheus instead.
            if (period.hasLasted(WARN_AFTER) && problem.cause() != Redundancy.Cause.NO_NOTIFIER) {
                due.put(problem.subject(), alert(problem, period));
            }
        }
        periods.replaceAll((subject, period) ->
                due.containsKey(subject) && problems.stream().anyMatch(each -> each.continues(subject))
                        ? new Period(period.first, now)
                        : period);
        periods.values().removeIf(period -> now.minus(period.last).compareTo(RESOLVE_AFTER) >= 0);
        due.keySet().retainAll(periods.keySet());
        isStarting = now.compareTo(RESOLVE_AFTER) < 0;
    }

    private static Alert alert(Redundancy.Problem problem, Period period) {
        final boolean isFault = problem.cause() == Redundancy.Cause.FAULT;
        final boolean isCritical = isFault && problem.endangersTrading() && period.hasLasted(CRITICAL_AFTER);
        final String title = !isFault
                ? "No redundancy for " + problem.subject()
                : (isCritical ? "Trading is at risk: " : "Redundancy is reduced: ") + problem.subject() + " is faulty";
        return new Alert(
                Topic.REDUNDANCY,
                problem.subject(),
                isCritical ? Severity.CRITICAL : Severity.WARNING,
                List.of(),
                title,
                problem.text()
                        + (isFault && problem.endangersTrading() ? ". One more failure can stop trading. " : ". ")
                        + problem.remedy());
    }

    /** @param firing these stay until their problems are known to be over, so a restart or a takeover does not resolve them */
    synchronized List<Alert> conditions(List<Alert> firing) {
        final Map<String, Alert> all = new TreeMap<>(due);
        for (final Alert old : firing) {
            if (isStarting || periods.containsKey(old.subject())) {
                all.merge(
                        old.subject(), old, (latest, _) -> latest.severity().isAtLeast(old.severity()) ? latest : old);
            }
        }
        return List.copyOf(all.values());
    }
}
