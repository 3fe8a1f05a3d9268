package io.lockstep.simulation.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The position of the operator or the strategy, and the exits that the manual promises for it. */
final class Owner {
    final List<Exit> exits = new ArrayList<>();
    private final boolean isSpot;
    private long lots;

    Owner(boolean isSpot) {
        this.isSpot = isSpot;
    }

    long lots() {
        return lots;
    }

    /** The size of the position if it has this direction, or else 0. */
    long held(int direction) {
        return Math.max(0, direction * lots);
    }

    long sum(ToLongFunction<Exit> quantity) {
        long sum = 0;
        for (Exit exit : exits) {
            sum += quantity.applyAsLong(exit);
        }
        return sum;
    }

    long count(Predicate<Exit> filter) {
        return sum(exit -> filter.test(exit) ? 1 : 0);
    }

    boolean has(Predicate<Exit> filter) {
        return count(filter) > 0;
    }

    /** How much of a position in this direction its stops cover. */
    long covered(int direction, ToLongFunction<Exit> quantity) {
        return Math.min(
                held(direction),
                sum(exit -> exit.isStop && exit.direction == direction ? quantity.applyAsLong(exit) : 0));
    }

    /** Whether closes are due for the whole position in this direction. */
    boolean isClosing(int direction) {
        return sum(exit -> !exit.isStop && exit.direction == direction ? exit.dueLots : 0) >= held(direction);
    }

    void trade(long signedLots) {
        final int before = Long.signum(lots);
        lots += signedLots;
        if (before != 0 && before != Long.signum(lots)) {
            endExits(before);
        }
        for (Exit exit : exits) {
            exit.dueLots = Math.min(exit.dueLots, held(exit.direction));
            if (signedLots * exit.direction < 0 && held(exit.direction) < exit.minLots) {
                exit.isTargetReduced = true;
                exit.minLots = exit.isTriggered ? held(exit.direction) : exit.minLots;
            }
            if (!isSpot && signedLots * exit.direction > 0) {
                final long absorbed = Math.clamp(held(exit.direction) - exit.maxLots, 0, exit.excessLots);
                if (exit.isTriggered) {
                    exit.maxLots += absorbed; // its entry may have been sent already
                    exit.isExcessOptional = true;
                } else {
                    exit.excessLots -= absorbed;
                    exit.grow(absorbed);
                }
            }
        }
    }

    /** Rule 6. */
    private void endExits(int direction) {
        exits.removeIf(exit -> exit.direction == direction && (exit.excessLots == 0 || !(isSpot || exit.isTriggered)));
        for (Exit exit : exits) {
            if (exit.direction == direction) {
                exit.minLots = 0;
                exit.maxLots = isSpot ? 0 : exit.maxLots;
            }
        }
    }

    /** Deducts a fill from the exits that may have caused it, first from that of its order. Returns what none of them explains. */
    long deduct(VenueOrder order, long filledLots) {
        long rest = deduct(order, filledLots, exit -> exit.orderIds.contains(order.id));

        rest = deduct(order, rest, exit -> exit.isStop == (order.type != VenueOrder.Type.MARKET));
        return deduct(order, rest, _ -> true);
    }

    private long deduct(VenueOrder order, long filledLots, Predicate<Exit> filter) {
        long rest = filledLots;
        for (Exit exit : exits) {
            if (exit.mayFill() && exit.direction == -order.sign && filter.test(exit)) {
                rest = exit.deduct(rest);
            }
        }
        return rest;
    }

    /** Deducts a sale from the triggered stops' quantity beyond the position, and returns the rest. */
    long deductExcess(long soldLots) {
        long rest = soldLots;
        for (Exit exit : exits) {
            final long taken = exit.isTriggered ? Math.min(rest, exit.excessLots) : 0;
            exit.excessLots -= taken;

            rest -= taken;
        }
        return rest;
    }

    /** A strategy's own close need not be repeated after a halt or a rejection, or after another order has reduced its position. */
    void waiveStrategyCloses() {
        exits.stream().filter(exit -> exit.isStrategyClose).forEach(exit -> exit.dueLots = 0);
    }

    /** An open entry keeps a triggered stop at its quantity. It may also get the stop's entry part rejected as a self-trade. */
    void onPrice(long priceTicks, boolean hasOpenEntry, boolean hasKillFile) {
        for (Exit exit : exits) {
            if (!exit.isTriggered
                    && (exit.direction > 0 ? priceTicks <= Prices.STOP : priceTicks >= Prices.SHORT_STOP)) {
                exit.isTriggered = true;
                exit.isExcessOptional |= (hasOpenEntry || hasKillFile) && !isSpot;
                exit.dueLots = Math.min(exit.minLots, held(exit.direction));
                exit.minLots = hasOpenEntry ? exit.minLots : exit.dueLots;
            }
        }
    }

    /** @param mustFill whether a target can trade now. Of several targets, the manual does not say which does */
    void onTargetPrice(boolean mustFill) {
        for (Exit exit : exits) {
            if (exit.hasTarget && exit.direction > 0) {
                exit.isTargetReached = true;
                if (mustFill
                        && exit.minLots > 0
                        && !(exit.isTargetReduced && lots > exit.minLots)
                        && count(each -> each.hasTarget) == 1) {
                    exit.dueLots = Math.max(exit.dueLots, 1);
                }
            }
        }
    }

    /** Everything that was due has been executed. */
    void onSettled(boolean hasOpenEntry) {
        exits.removeIf(
                exit -> (exit.isTriggered && !(hasOpenEntry && lots <= 0)) || exit.maxLots + exit.excessLots == 0);
        exits.forEach(exit -> exit.isTargetReached = false);
    }
}
