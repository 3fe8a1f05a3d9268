package io.lockstep.simulation.stops;

/** Rule 5: divides an exit's quantity between the position, and an entry or the wallet's unowned coins. */
final class Parts {
    private Parts() {}

    static void divide(Order order, long lots, boolean isReduceOnly) {
        final Holding holding = order.holding;
        final long beyond =
                isReduceOnly || holding.isPortfolio ? 0 : Math.max(0, lots - holding.shard.inSteps(order.heldLots()));
        order.entryLots = 0;
        if (holding.shard.isSpot && order.side < 0) {
            final long rest = beyond - holding.enteringLots(order.side);
            order.walletLots = rest > lots / 100 ? walletLots(order, rest) : 0;
        } else if (!holding.isOperator()
                || holding.shard.holdings.stream()
                        .noneMatch(each -> each.isPortfolio && each.shard.inSteps(each.against(order.side)) > 0)) {
            order.entryLots = beyond;
        }
        order.promisedLots = lots - order.entryLots - order.walletLots;
    }

    /** Remainders of less than a step can leave the number of unowned coins open. Within that range, the reported part counts. */
    private static long walletLots(Order order, long wantedLots) {
        final ShardRecord shard = order.holding.shard;
        final long reportedLots = order.terms.onlyReduces() ? order.terms.extraLots() : wantedLots;
        return shard.inSteps(Math.min(wantedLots, Math.clamp(reportedLots, shard.unownedLots(), shard.freeLots())));
    }

    /** For a strategy's exit, whose request the checker cannot see. */
    static void divideIfNew(Order order) {
        if (order.undividedLots > 0) {
            divide(order, order.undividedLots, order.terms.isReduceOnly());
            order.undividedLots = 0;
        }
    }

    /** An exit that waits to be sent may have shrunk to its position without an event (rule 4). Within that range, the reported part counts. */
    private static long amendedWalletLots(Order order, long lots, long change) {
        final long leastLots = Math.clamp(order.walletLots + change, 0, lots);
        final long coveredLots = order.role == Order.Role.STOP ? order.promisedLots : order.heldLots();
        final long beyondLots = lots - order.holding.shard.inSteps(coveredLots);
        return order.isArmed() || order.liveLots > 0
                ? leastLots
                : Math.clamp(order.terms.extraLots(), leastLots, Math.max(leastLots, beyondLots));
    }

    /** A manual spot exit that waits for its price is divided again. Otherwise an existing entry or wallet part takes the change. */
    static void amend(Order order, long lots) {
        final long change = lots - order.wantedLots();
        if (change == 0) {
            return;
        }
        order.convertedLots = 0;
        if (order.holding.shard.isSpot && order.side < 0 && order.holding.isOperator() && order.isArmed()) {
            divide(order, lots, order.terms.isReduceOnly());
        } else if (order.entryLots > 0 && (order.promisedLots == 0 || (order.isTriggered && order.liveLots == 0))) {
            order.promisedLots = Math.min(lots, order.promisedLots); // a due stop has shrunk with its position (rule 4)
            order.entryLots = lots - order.promisedLots;
        } else {
            order.walletLots = order.walletLots == 0 ? 0 : amendedWalletLots(order, lots, change);
            order.entryLots = order.entryLots == 0 ? 0 : Math.clamp(order.entryLots + change, 0, lots);
            order.promisedLots = lots - order.entryLots - order.walletLots;
        }
    }
}
