package io.lockstep.clusternode.monitoring;

import io.lockstep.process.Transition;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.HedgeProblem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** Logs each {@link HedgeProblem} that raises an alert, in the words of {@code status}: once for each cause, and when it ends. */
final class HedgeLog {
    private record Key(String title, String firstLeg) {}

    /** @param reported the leg and cause in the latest warning; empty before the first */
    private record Period(long sinceNs, String reported) {}

    private final Logger log;
    private Map<Key, Period> periods = new HashMap<>();

    HedgeLog(Logger log) {
        this.log = log;
    }

    void review(List<HedgeProblem> problems, long nowNs) {
        final Map<Key, Period> ended = periods;
        periods = new HashMap<>();
        for (final HedgeProblem problem : problems) {
            if (problem.kind() != HedgeProblem.Kind.BLOCKED) {
                final Key key = new Key(problem.title(), problem.first());
                final Period known = ended.remove(key);
                periods.put(key, report(problem, known == null ? new Period(nowNs, "") : known, nowNs));
            }
        }
        ended.forEach((key, period) -> {
            if (!period.reported.isEmpty()) {
                log.info("no longer applies: {}", key.title);
            }
        });
    }

    private Period report(HedgeProblem problem, Period period, long nowNs) {
        final boolean isUnhedged = problem.kind() == HedgeProblem.Kind.UNHEDGED;
        final boolean isDue =
                isUnhedged || (nowNs - period.sinceNs >= StopState.ALERT_DELAY_NS && !Transition.isUnderWay());
        final String cause = problem.leg() + " " + problem.cause();
        if (!isDue || cause.equals(period.reported)) {
            return period;
        }
        log.warn(
                "{}. {}. See ops/runbooks/alerts.md#{}",
                problem.title(),
                problem.detail(),
                isUnhedged ? "lockstepunhedgedposition" : "lockstephedgeblocked");
        return new Period(period.sinceNs, cause);
    }
}
