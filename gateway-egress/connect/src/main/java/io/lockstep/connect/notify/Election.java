package io.lockstep.connect.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Decides which instance sends. It needs neither the cluster nor another server, because the notifier must outlive both. Instances
 * that cannot reach each other both become active: a duplicate alert is better than none. It has no clock and does no I/O.
 */
final class Election {
    /**
     * What an instance publishes to the others.
     *
     * @param instance random, and new at each start
     */
    record Report(String instance, boolean active, NotifierState state) {
        Report {
            Objects.requireNonNull(instance, "instance");
            Objects.requireNonNull(state, "state");
        }

        /** The later term wins, because the earlier one was taken for dead. */
        private boolean outranks(Report other) {
            return state.term() != other.state.term()
                    ? state.term() > other.state.term()
                    : instance.compareTo(other.instance) < 0;
        }
    }

    /** @param state to continue from, or to keep as a standby */
    record Decision(boolean active, NotifierState state) {}

    private final int instances;
    private final Duration takeoverAfter;
    private Instant activeSeenAt;

    /** @param instances the number of configured addresses, which may include this instance's own */
    Election(int instances, Duration takeoverAfter, Instant now) {
        this.instances = instances;
        this.takeoverAfter = takeoverAfter;
        activeSeenAt = now;
    }

    /** @param responses of the configured addresses that responded in this round */
    Decision decide(Report own, List<Report> responses, Instant now) {
        final List<Report> others = responses.stream()
                .filter(each -> !each.instance().equals(own.instance()))
                .toList();
        for (final Report other : others) {
            if (other.active() && (!own.active() || other.outranks(own))) {
                activeSeenAt = now;
                return new Decision(false, other.state());
            }
        }
        if (own.active()) {
            return new Decision(true, own.state());
        }
        NotifierState newest = own.state();
        for (final Report other : others) {
            newest = other.state().isNewerThan(newest) ? other.state() : newest;
        }
        final boolean isVacant = responses.size() == instances || !now.isBefore(activeSeenAt.plus(takeoverAfter));
        final boolean isFirst = others.stream().allMatch(other -> own.instance().compareTo(other.instance()) < 0);
        return new Decision(isVacant && isFirst, newest);
    }
}
