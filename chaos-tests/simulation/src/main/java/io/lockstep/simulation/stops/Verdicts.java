package io.lockstep.simulation.stops;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.Violation;
import io.lockstep.simulation.world.VirtualTime;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports violations, counts exemptions, and keeps the deadlines of the duties that the cell has not fulfilled yet. */
final class Verdicts {
    /** A longer gap between two entries is an outage of the cluster, which does not count towards a deadline. */
    private static final long MAX_STEP_NS = 100 * VirtualTime.MS;

    /** Their deadlines count from the failure: see {@link #addIfRecent}. */
    private static final Set<Exemption> FAILURES = EnumSet.of(
            Exemption.FAILED_ATTEMPT,
            Exemption.FAILED_TARGET,
            Exemption.BACKSTOP_FAILED,
            Exemption.BACKSTOP_CANCELLED_OUTSIDE);

    /** @param failure completes a sentence about the subject */
    record Duty(Checker checker, long withinNs, String failure) {}

    private record Key(Object subject, Duty duty) {
        Violation violation() {
            return new Violation(duty.checker, subject + " " + duty.failure);
        }
    }

    private static final class Deadline {
        final Set<Exemption> counted = EnumSet.noneOf(Exemption.class);
        Set<Exemption> causes = Set.of();
        long dueNs;
        boolean isRenewed;
    }

    private final ClusterObserver observer;
    private final Runnable beforeViolation;
    private final Map<Key, Deadline> deadlines = new LinkedHashMap<>();
    private boolean isEnforcing;
    private long logNs;
    private long runningNs;

    Verdicts(ClusterObserver observer, boolean isEnforcing, Runnable beforeViolation) {
        this.beforeViolation = beforeViolation;
        this.observer = observer;
        this.isEnforcing = isEnforcing;
    }

    void advance(long timeNs) {
        runningNs += Math.clamp(timeNs - logNs, 0, MAX_STEP_NS);
        logNs = Math.max(logNs, timeNs);
    }

    long runningNs() {
        return runningNs;
    }

    /** Adds a failure to the causes until its deadline. */
    void addIfRecent(Set<Exemption> causes, Holding holding, Exemption failure) {
        final Long atNs = holding.failuresNs.get(failure);
        if (atNs != null && runningNs - atNs < failure.deadlineNs()) {
            causes.add(failure);
        }
    }

    long nowNs() {
        return logNs;
    }

    boolean isEnforcing() {
        return isEnforcing;
    }

    void setEnforcing(boolean isOn) {
        isEnforcing = isOn;
        deadlines.clear();
    }

    void fail(Checker checker, String what) {
        if (isEnforcing) {
            beforeViolation.run();
            observer.onViolation(checker, what);
        }
    }

    void exempt(Exemption cause) {
        if (isEnforcing) {
            observer.onExemption(cause);
        }
    }

    void mark(Mark mark) {
        observer.onMark(mark);
    }

    /** To be called in every review while a duty is unfulfilled, with the causes that excuse it at that moment. */
    void owe(Object subject, Duty duty, Set<Exemption> causes) {
        final Key key = new Key(subject, duty);
        final Deadline deadline = deadlines.computeIfAbsent(key, _ -> new Deadline());
        if (deadline.dueNs == 0) {
            deadline.dueNs = runningNs + duty.withinNs;
        }
        deadline.isRenewed = true;
        deadline.causes = causes;
        for (Exemption cause : causes) {
            deadline.dueNs = Math.max(deadline.dueNs, runningNs + (FAILURES.contains(cause) ? 0 : cause.deadlineNs()));
            if (deadline.counted.add(cause)) {
                exempt(cause);
            }
        }
        if (runningNs > deadline.dueNs) {
            deadline.dueNs = Long.MAX_VALUE;
            fail(duty.checker, key.violation().what());
        }
    }

    /** Forgets the duties that this review found fulfilled. */
    void endReview() {
        deadlines.values().removeIf(deadline -> !deadline.isRenewed);
        deadlines.values().forEach(deadline -> deadline.isRenewed = false);
    }

    /** The open duties that a healthy cell must still fulfil. */
    List<Violation> unsettled() {
        return deadlines.entrySet().stream()
                .filter(each -> each.getValue().causes.stream().noneMatch(Exemption::outlastsFaults))
                .map(each -> each.getKey().violation())
                .toList();
    }
}
