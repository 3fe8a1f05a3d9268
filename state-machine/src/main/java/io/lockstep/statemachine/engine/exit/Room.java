package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.time.Timers;
import org.agrona.collections.Long2LongHashMap;

/**
 * Rules 4 and 8: shares a position among the orders that close it. An exit needs room in its owner's position, and in the pool that
 * the venue checks: the wallet for a spot sale, and otherwise the positions of all owners.
 */
final class Room {
    static final int TOP_RANK = 4;

    private static final long WALLET_KEY = Integer.MAX_VALUE;

    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final Long2LongHashMap claimedByOwner = new Long2LongHashMap(0);

    Room(SyntheticOrders orders, OrderWorker worker) {
        this.orders = orders;
        this.worker = worker;
    }

    /** A resting order gives way to an exit of a higher rank: market orders, stop-limits that can trade, other stop-limits, and take-profit limits. */
    static int rank(SyntheticOrder order) {
        final OrderType type = order.terms().type();
        if (!order.role().isExit() || type == OrderType.LIMIT) {
            return 0;
        }
        if (type == OrderType.STOP_LIMIT) {
            return TriggerList.isMarketable(order) ? 3 : 2;
        }
        return type.isAtMarket() ? TOP_RANK : 1;
    }

    /** Whether an exit of a higher rank is waiting for resting orders to leave, so that no other may take their place. */
    static boolean isAwaited(Shard shard, Side side, int rank) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.reason() == RejectReason.REDUCE_ONLY
                    && order.side() == side
                    && order.isReady()
                    && order.sliceTimerId() == Timers.NONE
                    && rank(order) > rank) {
                return true;
            }
        }
        return false;
    }

    /** Whether a limit target could pass its price unfilled, because an order of its owner rests farther from the market. */
    static boolean isBehindFartherLimit(SyntheticOrder target) {
        final Shard shard = target.shard();
        final Side side = target.side();
        if (target.terms().type() != OrderType.LIMIT || Claims.inFlightLots(shard, target.ownerId(), side) > 0) {
            return false;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.reservedLots() > 0
                    && keptLots(order) > 0
                    && Claims.isOf(order, target.ownerId(), side)
                    && side.sign() * (target.priceTicks() - order.priceTicks()) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether the venue would reject a market order within its owner's position, because other orders offer that quantity. */
    static boolean mustDisplace(Shard shard, int ownerId, OrderTerms terms) {
        final Side side = terms.side();
        if (terms.type() != OrderType.MARKET
                || shard.exposure().workingLots(side) == 0
                || Claims.restingLots(shard, Owner.ANY, side) == 0) {
            return false;
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        final boolean isCounted = Holdings.isSpotSale(shard, side) || (leg != null && leg.isExitFailing());
        return isCounted
                && terms.quantityLots()
                        > poolLots(shard, side, terms.quantityLots())
                                - shard.exposure().workingLots(side);
    }

    /** @param rejectedLots a quantity that the venue has rejected, and may accept only as a reduction of the net position; else 0 */
    private static long poolLots(Shard shard, Side side, long rejectedLots) {
        final long netLots = Holdings.exactLots(shard, Owner.ANY, side);
        if (rejectedLots > 0
                && rejectedLots <= netLots
                && !shard.instrument().kind().isSpot()) {
            return netLots;
        }
        return Holdings.grossLots(shard, side) + (Holdings.isSpotSale(shard, side) ? Holdings.unownedLots(shard) : 0);
    }

    private static boolean yields(SyntheticOrder order, SyntheticOrder exit) {
        return order.reservedLots() > 0 && Claims.rests(order) && rank(order) < rank(exit);
    }

    private static boolean competes(SyntheticOrder order, SyntheticOrder exit, boolean inPool) {
        return inPool
                ? order.side() == exit.side()
                        && (order.role().reduces()
                                || Holdings.isSpotSale(exit.shard(), exit.side())
                                || (isRejected(exit) && yields(order, exit)))
                : Holdings.sellsWallet(exit)
                        ? Holdings.sellsWallet(order)
                        : Claims.isOf(order, exit.ownerId(), exit.side());
    }

    /** A venue may count any resting order against a reduce-only one, so after two rejections those give way too. */
    private static boolean isRejected(SyntheticOrder exit) {
        return exit.purpose().failures() > 1 && exit.attempt().state() == OrderState.REJECTED;
    }

    /** What is left beside all other orders; negative if they exceed the position. */
    private static long unclaimedLots(SyntheticOrder exit, boolean inPool) {
        final Shard shard = exit.shard();
        final Side side = exit.side();
        if (!inPool && !Holdings.sellsWallet(exit)) {
            return Claims.freeLots(shard, exit.ownerId(), side);
        }
        long lots = inPool
                ? poolLots(shard, side, isRejected(exit) ? exit.attempt().quantityLots() : 0)
                : Holdings.unownedLots(shard);
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots -= competes(order, exit, inPool) ? Math.max(0, order.reservedLots() - Holdings.openingLots(order)) : 0;
        }
        return lots;
    }

    private static long yieldingLots(SyntheticOrder exit, boolean inPool) {
        final Shard shard = exit.shard();
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots += competes(order, exit, inPool) && yields(order, exit) ? order.reservedLots() : 0;
        }
        return lots;
    }

    /** The part of a quantity that an exit can close once the resting orders have given way. */
    static long availableLots(SyntheticOrder exit, long lots) {
        if (exit.shard().exposure().workingLots(exit.side()) == 0) {
            return lots;
        }
        final long ownLots = unclaimedLots(exit, false) + yieldingLots(exit, false);
        return Holdings.toStep(
                exit.shard(), Math.min(lots, Math.min(ownLots, unclaimedLots(exit, true) + yieldingLots(exit, true))));
    }

    /** An entry against the position may wait half a minute for its retry, and must not hold up a stop meanwhile. */
    void cancelUnsentEntries(SyntheticOrder exit, long lots) {
        for (SyntheticOrder order = exit.shard().orders().first(); order != null; order = order.nextInShard()) {
            if (order.awaitsRetry()
                    && !order.role().reduces()
                    && rank(exit) > 0
                    && (competes(order, exit, false) || competes(order, exit, true))
                    && availableLots(exit, lots) < lots) {
                worker.cancel(order, RejectReason.REDUCE_ONLY);
            }
        }
    }

    /** Shrinks or cancels the oldest resting orders until a quantity fits. Returns whether it fits already. */
    boolean clear(SyntheticOrder exit, long lots) {
        return exit.shard().exposure().workingLots(exit.side()) == 0
                || (clear(exit, lots, false) && clear(exit, lots, true));
    }

    private boolean clear(SyntheticOrder exit, long lots, boolean inPool) {
        final Shard shard = exit.shard();
        long missingLots = lots - unclaimedLots(exit, inPool);
        if (missingLots <= 0) {
            return true;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            missingLots -=
                    competes(order, exit, inPool) && yields(order, exit) ? order.reservedLots() - keptLots(order) : 0;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final long keptLots = competes(order, exit, inPool) && yields(order, exit) ? keptLots(order) : 0;
            if (missingLots > 0 && keptLots > 0) {
                limit(order, keptLots - missingLots);
                missingLots -= keptLots - keptLots(order);
            }
        }
        return false;
    }

    /** What an order reserves once its pending change has been carried out. */
    private static long keptLots(SyntheticOrder order) {
        if (order.role().isExit()) {
            return order.goal() == SyntheticOrder.Goal.FILL ? order.reservedLots() : 0;
        }
        return Claims.isLeaving(order) ? 0 : Claims.leavesLots(order);
    }

    /** An exit keeps its quantity, and returns to the venue with what is free then. */
    private void limit(SyntheticOrder order, long lots) {
        final long keptLots = lots - lots % order.shard().instrument().quantityStepLots();
        if (order.role().isExit() && order.attempt().isDeferred()) {
            worker.resize(order, order.wantedLots());
        } else if (order.role().isExit()) {
            worker.withdraw(order);
        } else if (keptLots <= 0) {
            worker.cancel(order, RejectReason.REDUCE_ONLY);
        } else {
            worker.resize(order, order.filledLots() + keptLots);
        }
    }

    /** Limits the working orders that only reduce to what older ones leave of their owner's position. */
    void trim(Shard shard) {
        claimedByOwner.clear();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.role().reduces() && order.reservedLots() > 0 && keptLots(order) > 0) {
                final boolean sellsWallet = Holdings.sellsWallet(order);
                final long key = (sellsWallet ? WALLET_KEY : order.ownerId() + 1L)
                        * order.side().sign();
                final long heldLots = sellsWallet ? Holdings.unownedLots(shard) : Holdings.exactLots(order);
                final long openingLots = Holdings.openingLots(order);
                final long claimedLots = claimedByOwner.get(key);
                if (!sellsWallet && isOverbooked(order)) {
                    limit(order, 0);
                } else if (keptLots(order) - openingLots > heldLots - claimedLots) {
                    limit(
                            order,
                            order.terms().type().isAtMarket()
                                    ? Holdings.toStep(shard, heldLots - claimedLots)
                                    : heldLots - claimedLots);
                }
                if (keptLots(order) > openingLots) {
                    claimedByOwner.put(key, claimedLots + keptLots(order) - openingLots);
                }
            }
        }
    }

    /** Whether an exit that has not been sent yet needs a quantity that orders in flight will take. */
    private static boolean isOverbooked(SyntheticOrder exit) {
        if (!exit.role().isExit() || !exit.attempt().isDeferred() || Claims.rests(exit)) {
            return false;
        }
        final Shard shard = exit.shard();
        final Side side = exit.side();
        if (exit.ownerId() == Owner.ANY) {
            return Claims.inFlightLots(shard, Owner.ANY, side) > Holdings.exactLots(shard, Owner.ANY, side);
        }
        if (Claims.ownInFlightLots(shard, exit.ownerId(), side) - Holdings.openingLots(exit)
                > Holdings.exactLots(shard, exit.ownerId(), side)) {
            return true;
        }
        long lots = Claims.ownInFlightLots(shard, Owner.ANY, side);
        for (Owner owner = shard.owners().operator(); owner != null && lots > 0; owner = owner.next()) {
            lots -= Math.max(
                    0, Holdings.exactLots(shard, owner.id(), side) - Claims.ownInFlightLots(shard, owner.id(), side));
        }
        return lots > 0;
    }

    /** Clears the cell's orders that an exit would trade with. It does not wait: the venue's self-trade prevention covers the race. */
    void cancelCrossing(SyntheticOrder exit) {
        final Book book = exit.shard().book();
        final Side side = exit.side();
        final long ticks =
                exit.terms().type().isAtMarket() ? TriggerList.price(book, TriggerBy.QUOTE, side) : exit.priceTicks();
        final long ownTicks = book.ownQuotes().bestTicks(side.opposite());
        if (exit.terms().isPostOnly() || ownTicks <= 0 || side.sign() * (ticks - ownTicks) < 0) {
            return;
        }
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final boolean crosses = order.shard().book() == book
                    && order.side() != side
                    && !order.terms().type().isAtMarket()
                    && order.attempt().liveLots() > 0
                    && !Claims.isLeaving(order)
                    && side.sign() * (ticks - order.attempt().priceTicks()) >= 0;
            if (crosses && order.role().isExit()) {
                worker.withdraw(order);
            } else if (crosses) {
                worker.cancel(order, RejectReason.SELF_TRADE);
            }
        }
    }
}
