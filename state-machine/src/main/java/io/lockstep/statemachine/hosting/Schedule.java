package io.lockstep.statemachine.hosting;

/** An action that runs by the calendar. Its next time is part of the snapshot. */
final class Schedule {
    private final CalendarRule rule;
    private final Runnable action;
    private final long[] dueNs;

    Schedule(CalendarRule rule, Runnable action, long[] dueNs) {
        this.rule = rule;
        this.action = action;
        this.dueNs = dueNs;
    }

    void restart(long nowNs) {
        dueNs[0] = rule.nextAfter(nowNs);
    }

    void postpone(long untilNs) {
        dueNs[0] = untilNs;
    }

    long dueNs() {
        return dueNs[0];
    }

    Runnable action() {
        return action;
    }
}
