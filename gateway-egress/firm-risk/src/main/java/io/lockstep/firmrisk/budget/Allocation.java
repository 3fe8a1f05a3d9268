package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.Money;
import java.util.List;

/** Divides one limit among the cells. Each gets what it uses, and an equal part of the rest. */
final class Allocation {
    /**
     * One cell's standing.
     *
     * @param isReachable whether it can be sent a new budget
     * @param isInterested whether it trades anything that the limit covers
     * @param granted the highest budget that is, or may still come, in force
     */
    record Claim(boolean isReachable, boolean isInterested, long used, long granted) {
        /** The upper bound of the cell's budget, until a lower one is observed in its log. */
        long reserved() {
            return Math.max(used, granted);
        }
    }

    private Allocation() {}

    /** A budget rises only into room that no other cell can still use, so lowering one and raising another takes two rounds. */
    static long[] divide(long available, List<Claim> claims) {
        final long[] budgets = targets(available, claims);
        long reserved = claims.stream().mapToLong(Claim::reserved).sum();
        for (int i = 0; i < budgets.length; i++) {
            final Claim claim = claims.get(i);
            final long others = reserved - claim.reserved();
            budgets[i] = Math.min(budgets[i], Math.max(claim.granted, available - others));
            reserved = others + Math.max(claim.reserved(), budgets[i]);
        }
        return budgets;
    }

    private static long[] targets(long available, List<Claim> claims) {
        final long unreachable = claims.stream()
                .filter(claim -> !claim.isReachable)
                .mapToLong(Claim::reserved)
                .sum();
        final long room = Math.max(0, available - unreachable);
        final long used = claims.stream()
                .filter(Claim::isReachable)
                .mapToLong(Claim::used)
                .sum();
        final long interested = claims.stream()
                .filter(claim -> claim.isReachable && claim.isInterested)
                .count();
        return claims.stream()
                .mapToLong(claim -> {
                    if (!claim.isReachable) {
                        return claim.granted;
                    } else if (used > room) {
                        return Money.multiplyDivide(claim.used, room, used);
                    }
                    return claim.used + (claim.isInterested ? (room - used) / interested : 0);
                })
                .toArray();
    }
}
