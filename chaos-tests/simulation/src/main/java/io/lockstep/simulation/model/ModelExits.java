package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigInteger;
import java.util.List;

/** Stops, targets and closes: they last as long as their position, and other orders give way to them. */
final class ModelExits {
    final ModelExitRules rules;
    private final ModelWorld world;
    private final ModelWorker worker;

    ModelExits(ModelWorld world, ModelWorker worker) {
        this.world = world;
        this.worker = worker;
        rules = new ModelExitRules(world);
    }

    private long held(ModelOrder order) {
        final long held = rules.held(order.shard, order.leg.side());
        return held - held % ModelExitRules.step(order.shard);
    }

    private static boolean couldExit(ModelOrder order) {
        final boolean isUrgent = ModelExitRules.isUrgent(order.leg);
        return !order.held
                && order.leg.algorithm() == Algorithm.NONE
                && switch (order.list) {
                    case SINGLE -> isUrgent;
                    case OCO -> true;
                    case OTO -> isUrgent && order.parent != null;
                    case BRACKET -> order.parent != null;
                };
    }

    private boolean isExit(ModelOrder order) {
        return isExit(order, order.leaves());
    }

    private boolean isExit(ModelOrder order, long leaves) {
        final boolean sellsCoins = ModelOrder.waitsForPrice(order.leg.type())
                && order.shard.instrument.isSpot()
                && order.leg.side() == Side.SELL;
        return couldExit(order) && held(order) > 0 && (order.leg.reduceOnly() || sellsCoins || leaves <= held(order));
    }

    private boolean isMarketStop(ModelOrder order) {
        return (order.leg.type() == OrderType.STOP_MARKET || order.leg.type() == OrderType.TRAILING_STOP)
                && order.leg.reduceOnly()
                && isExit(order);
    }

    boolean wouldOversell(ModelOrder order) {
        final long others = world.working(order.shard, order.leg.side()) - order.reserved();
        return isMarketStop(order) && others > 0 && order.leaves() > rules.held(order.shard, order.leg.side()) - others;
    }

    boolean persists(ModelOrder order) {
        return isExit(order)
                && (order.leg.type() == OrderType.MARKET
                        ? order.displaces || ModelBrackets.isExit(order)
                        : order.leg.type() != OrderType.LIMIT);
    }

    /** A target's fills only make its stop smaller. */
    boolean survives(ModelOrder stop, ModelOrder target) {
        return survives(stop, target, 0);
    }

    boolean survives(ModelOrder stop, ModelOrder target, long justFilled) {
        return isExit(stop, stop.leaves() - justFilled)
                && ModelOrder.waitsForPrice(stop.leg.type())
                && (target.leg.type() == OrderType.LIMIT
                        || (stop.leg.type().isStop()
                                && ModelOrder.waitsForPrice(target.leg.type())
                                && !target.leg.type().isStop()))
                && target.leg.side() == stop.leg.side();
    }

    /** A bracket's exit has left the book, so the closes that waited for room are checked at once. */
    void startCloses(ModelShard shard) {
        for (ModelOrder order : List.copyOf(world.open.values())) {
            if (order.shard == shard && order.displaces && order.waits && order.attempt == 0) {
                worker.checkAndStart(order);
            }
        }
    }

    boolean isResent(ModelOrder order) {
        return persists(order) && (order.isAtMarket() || order.attemptState == OrderState.REJECTED);
    }

    boolean restsAgain(ModelOrder order) {
        final boolean wasRemoved = order.attemptState == OrderState.CANCELLED
                || (order.attempt > 1
                        && List.of(OrderState.NOT_SENT, OrderState.REJECTED).contains(order.attemptState));
        return wasRemoved
                && isExit(order)
                && !order.isAtMarket()
                && order.leg.timeInForce() != TimeInForce.IOC
                && order.leg.timeInForce() != TimeInForce.FOK;
    }

    void fit(ModelOrder exit) {
        if (exit.leg.reduceOnly() || world.narrowest(exit.shard, exit.strategy) == TradingState.HALTED) {
            exit.quantity -= Math.max(0, exit.leaves() - held(exit));
        }
    }

    boolean outlasts(ModelOrder order, RejectReason reason) {
        if (order.leg.type() == OrderType.LIMIT) {
            return switch (reason) {
                case HALTED, SHARD_IN_DOUBT -> isExit(order);
                case NO_GATEWAY, STALE_BOOK, ORDER_RATE -> restsAgain(order);
                default -> false;
            };
        }
        return persists(order)
                && switch (reason) {
                    case QUANTITY_STEP, QUANTITY_BELOW_MINIMUM, PRICE_STEP, ATTEMPTS_EXHAUSTED -> false;
                    case NOTIONAL_BELOW_MINIMUM ->
                        order.fills.isEmpty()
                                || (order.strategy == ModelWorld.OPERATORS
                                        && order.leg.type().isStop());
                    default -> true;
                };
    }

    void halt(ModelScope scope) {
        final List<ModelOrder> within = world.open.values().stream()
                .filter(order -> world.isWithin(order, scope))
                .toList();
        within.stream().filter(order -> order.held).forEach(order -> halt(order, scope.isKilled));
        within.stream().filter(order -> !order.hasEnded()).forEach(order -> halt(order, scope.isKilled));
    }

    private void halt(ModelOrder order, boolean isKill) {
        final boolean stays = order.aim != ModelOrder.Aim.END
                && (order.held ? order.leg.reduceOnly() : isExit(order))
                && (!isKill || order.leg.type() != OrderType.MARKET || ModelBrackets.isExit(order));
        if (!stays) {
            worker.end(order, RejectReason.NONE);
        } else if (order.id <= world.lostOrderIds && !order.isLive()) {
            renumber(order);
        } else if (isKill) {
            withdraw(order);
        }
    }

    /** An order from before a loss of records makes no further attempt. Returns whether this is one. */
    boolean retires(ModelOrder order) {
        final boolean isLost = order.id <= world.lostOrderIds && order.aim != ModelOrder.Aim.END;
        if (isLost && isExit(order)) {
            renumber(order);
        } else if (isLost) {
            worker.end(order, RejectReason.NONE);
        }
        return isLost;
    }

    private void renumber(ModelOrder old) {
        final ModelOrder next = new ModelOrder(world.newOrderId(), old.shard, old.strategy, old.leg.withReduceOnly());
        next.price = old.price;
        next.quantity = old.leaves();
        next.trigger = old.trigger;
        next.best = old.best;
        next.retriesLeft = old.retriesLeft;
        next.displaces = old.displaces;
        next.list = old.list;
        next.partner = old.partner;
        next.parent = old.parent;
        if (old.partner != null && old.partner.partner == old) {
            old.partner.partner = next;
        }
        if (old.parent != null && old.parent.child == old) {
            old.parent.child = next;
        }
        old.list = ListKind.SINGLE;
        old.partner = null;
        old.parent = null;
        world.open.put(next.id, next);
        worker.begin(next, true);
        next.held = old.held;
        worker.end(old, RejectReason.NONE);
        if (!next.held && next.triggered) {
            worker.checkAndStart(next);
        } else if (!next.held && old.triggered) {
            worker.trigger(next);
        }
    }

    private void withdraw(ModelOrder order) {
        if (order.isLive() && rests(order)) {
            worker.change(order, order.aim == ModelOrder.Aim.CHANGE ? order.aimPrice : order.price, order.wanted());
        }
    }

    private static boolean rests(ModelOrder order) {
        return !order.isAtMarket()
                && order.leg.timeInForce() != TimeInForce.IOC
                && order.leg.timeInForce() != TimeInForce.FOK;
    }

    private List<ModelOrder> open(ModelShard shard, Side side) {
        return world.open.values().stream()
                .filter(order -> order.shard == shard && order.leg.side() == side)
                .toList();
    }

    void traded(ModelShard shard, BigInteger lotsBefore) {
        final Side side = world.positionLots(shard).compareTo(lotsBefore) < 0 ? Side.SELL : Side.BUY;
        final long closed = -side.sign() * lotsBefore.longValueExact();
        final boolean isGone =
                closed >= ModelExitRules.step(shard) && rules.held(shard, side) < ModelExitRules.step(shard);
        final boolean onlyOffset = rules.held(shard, side) >= 0 && world.working(shard, side) == 0;
        for (ModelOrder order : List.copyOf(world.open.values())) {
            final boolean wasForIt = order.leg.type() == OrderType.MARKET
                    ? order.waits && order.leg.reduceOnly()
                    : order.leg.reduceOnly() || order.leaves() <= closed;
            final boolean isIdle = order.leg.side() == side
                    ? isGone && wasForIt && couldExit(order)
                    : onlyOffset && ModelBrackets.isExit(order) && !order.held && !order.triggered;
            if (order.shard == shard && isIdle && !order.hasEnded() && order.aim != ModelOrder.Aim.END) {
                worker.end(order, ModelBrackets.isExit(order) ? RejectReason.LIST_ENDED : RejectReason.REDUCE_ONLY);
                if (order.parent != null) {
                    worker.end(order.parent, RejectReason.LIST_ENDED);
                }
            }
        }
    }

    /** Whether a new order that was rejected is a close for which others now make room. */
    boolean admits(ModelShard shard, int strategy, Input.Leg leg, RejectReason reason) {
        return leg.type() == OrderType.MARKET
                && leg.reduceOnly()
                && switch (reason) {
                    case REDUCE_ONLY,
                            HALTED,
                            REDUCING,
                            SHARD_IN_DOUBT,
                            SELF_TRADE,
                            ORDER_RATE,
                            POSITION_SIDE,
                            PRICES_NOT_LIVE,
                            QUANTITY_ABOVE_MAXIMUM,
                            NOTIONAL_ABOVE_MAXIMUM -> true;
                    case STALE_BOOK -> ModelExitRules.isClose(strategy, leg);
                    default -> false;
                }
                && (displace(shard, strategy, leg, leg.quantity()) || closesTheRest(shard, strategy, leg));
    }

    /** An operator's close of the whole position waits behind smaller immediate orders, and in a kill behind any. */
    private boolean closesTheRest(ModelShard shard, int strategy, Input.Leg leg) {
        final long left = rules.held(shard, leg.side()) - leg.quantity();
        final long leaving = open(shard, leg.side()).stream()
                .filter(order -> !rests(order) && order.leg.algorithm() != Algorithm.TWAP)
                .mapToLong(ModelOrder::reserved)
                .sum();
        return ModelExitRules.isClose(strategy, leg)
                && ModelExitRules.isUrgent(leg)
                && shard.account.isLeased()
                && left >= 0
                && left < ModelExitRules.step(shard)
                && leaving > 0
                && (leaving < leg.quantity() || rules.isKilled(shard, strategy));
    }

    boolean displace(ModelShard shard, int strategy, Input.Leg leg, long lots) {
        final long held = rules.held(shard, leg.side());
        if (!ModelExitRules.isUrgent(leg)
                || !shard.account.isLeased()
                || lots > held
                || (rules.isKilled(shard, strategy) && !ModelExitRules.isClose(strategy, leg))) {
            return false;
        }
        final List<ModelOrder> resting = open(shard, leg.side()).stream()
                .filter(order -> order.reserved() > 0 && (rests(order) || order.leg.algorithm() == Algorithm.TWAP))
                .toList();
        final long free = held - lots - world.working(shard, leg.side());
        final long room =
                free + resting.stream().mapToLong(ModelOrder::reserved).sum();
        if (free >= 0 || room < 0) {
            return false;
        }
        for (ModelOrder order : resting) {
            final long excess = resting.stream().mapToLong(ModelExits::kept).sum() - room;
            if (excess > 0 && kept(order) > 0) {
                final long left = Math.max(0, kept(order) - excess);
                worker.resize(order, order.filled() + left - left % shard.instrument.rules.quantityStepLots());
            }
        }
        return true;
    }

    private static long kept(ModelOrder order) {
        return order.aim == ModelOrder.Aim.END ? 0 : Math.max(0, order.wantedLeft());
    }

    boolean awaitsRoom(ModelShard shard, Side side) {
        return world.open.values().stream().anyMatch(order -> order.shard == shard && order.leg.reduceOnly())
                && open(shard, side).stream()
                        .anyMatch(order -> order.waits && order.reason == RejectReason.REDUCE_ONLY && persists(order));
    }

    /** Returns the quantity of the next attempt. Our orders that an exit would trade with leave the book. */
    long prepare(ModelOrder order, long lots) {
        final ModelRisk.Wish wish =
                new ModelRisk.Wish(order.shard, order.strategy, order.leg, order.price, lots, order.reserved(), order);
        if (!rules.isExit(wish)) {
            return rules.sent(wish);
        }
        final long part = rules.part(wish).lots();
        for (ModelOrder other : world.open.values()) {
            if (other.aim != ModelOrder.Aim.END && wish.hits(other)) {
                if (isExit(other)) {
                    withdraw(other);
                } else {
                    worker.end(other, RejectReason.SELF_TRADE);
                }
            }
        }
        return part;
    }

    /** The position has changed: reduce-only orders may ask for no more than there is to close, the oldest first. */
    void trimReduceOnly(ModelShard shard) {
        final BigInteger position = world.positionLots(shard);
        BigInteger left = position.abs();
        final int closing = -position.signum();
        for (ModelOrder order : List.copyOf(world.open.values())) {
            if (order.shard != shard || !order.leg.reduceOnly() || order.reserved() <= 0 || order.hasEnded()) {
                continue;
            }
            final BigInteger most = isMarketStop(order) ? position.abs() : left;
            if (order.leg.side().sign() != closing || most.signum() == 0) {
                worker.end(order, RejectReason.REDUCE_ONLY);
            } else if (BigInteger.valueOf(order.wantedLeft()).compareTo(left) > 0 && order.aim != ModelOrder.Aim.END) {
                final long price = order.aim == ModelOrder.Aim.CHANGE ? order.aimPrice : order.price;
                final long kept =
                        most.min(BigInteger.valueOf(order.wantedLeft())).longValueExact();
                worker.change(order, price, Math.addExact(order.filled(), kept));
            }
            final long takes = order.hasEnded() ? 0 : Math.max(0, order.leaves());
            left = left.subtract(BigInteger.valueOf(takes).min(left));
        }
    }
}
