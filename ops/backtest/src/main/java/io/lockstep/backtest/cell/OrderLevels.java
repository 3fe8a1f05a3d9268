package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The prices, in the venue's ticks, at which the open orders of one instrument execute. Direction 1 is up, -1 is down. */
final class OrderLevels {
    /** @param side 1 for a purchase, -1 for a sale */
    record Level(long orderId, int side, long ticks, long lots) {}

    private final SyntheticOrders orders;
    private final SimulatedInstrument instrument;

    OrderLevels(SyntheticOrders orders, SimulatedInstrument instrument) {
        this.orders = orders;
        this.instrument = instrument;
    }

    long priceStepTicks() {
        return instrument.priceStepTicks();
    }

    /** Whether an order is a stop that reduces its shard's position. */
    static boolean isStopLoss(SyntheticOrder order) {
        return isStop(order) && reduces(order);
    }

    static boolean isFixedStopLoss(SyntheticOrder order) {
        return isStopLoss(order) && order.terms().type() != OrderType.TRAILING_STOP;
    }

    private static boolean isStop(SyntheticOrder order) {
        final OrderType type = order.terms().type();
        return type == OrderType.STOP_MARKET || type == OrderType.STOP_LIMIT || type == OrderType.TRAILING_STOP;
    }

    private static boolean reduces(SyntheticOrder order) {
        return order.side().sign() * order.shard().position().lots() < 0;
    }

    /** The direction in which the price must move to execute an order. */
    private static int direction(SyntheticOrder order) {
        final int side = order.side().sign();
        return order.isArmed() && isStop(order) ? side : -side;
    }

    /** A trigger fires when it is touched. A limit order fills only when the price passes it. 0 if it waits for no price. */
    private long level(SyntheticOrder order) {
        final int direction = direction(order);
        if (order.isArmed() && order.terms().type().isTriggered()) {
            return instrument.toVenue(order.terms().triggerTicks(), direction);
        }
        return order.attempt().state().isFinal() || order.attempt().priceTicks() == 0
                ? 0
                : instrument.toVenue(order.attempt().priceTicks(), direction) + direction;
    }

    private @Nullable SyntheticOrder first() {
        return skipOthers(orders.firstOpen());
    }

    private @Nullable SyntheticOrder after(SyntheticOrder order) {
        return skipOthers(orders.after(order));
    }

    private @Nullable SyntheticOrder skipOthers(@Nullable SyntheticOrder from) {
        SyntheticOrder order = from;
        while (order != null && order.shard().book() != instrument.engineBook()) {
            order = orders.after(order);
        }
        return order;
    }

    /** The first level after {@code fromTicks} on the way to {@code toTicks}; {@code toTicks} if there is none. */
    long next(long fromTicks, long toTicks) {
        final int direction = Long.signum(toTicks - fromTicks);
        long next = toTicks;
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            final long level = direction(order) == direction ? level(order) : 0;
            if (level > 0 && direction * (level - fromTicks) > 0 && direction * (level - next) < 0) {
                next = level;
            }
        }
        return next;
    }

    /** The quantity that limit entries and additions within a candle's range buy, less the quantity that they sell. */
    long entryLots(TickCandle candle) {
        long lots = 0;
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (!isStop(order) && !reduces(order) && isReached(order, candle)) {
                lots += order.side().sign() * order.leavesLots();
            }
        }
        return lots;
    }

    /** The orders within a candle's range, except stop losses, which every path is assumed to reach. */
    List<Level> within(TickCandle candle) {
        return levels(order -> !isStopLoss(order) && isReached(order, candle));
    }

    List<Level> stopLosses() {
        return levels(order -> order.isArmed() && isStopLoss(order));
    }

    /** The stop losses that some path through a candle can reach. */
    List<Level> stopLossesWithin(TickCandle candle) {
        return levels(order -> order.isArmed() && isStopLoss(order) && mayExecute(order, candle));
    }

    private List<Level> levels(Predicate<SyntheticOrder> kind) {
        final List<Level> levels = new ArrayList<>();
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (kind.test(order)) {
                levels.add(new Level(order.orderId(), order.side().sign(), level(order), order.leavesLots()));
            }
        }
        return levels;
    }

    /** Whether a stop loss fires at exactly this price while a target lies within the candle's range. */
    boolean isAmbiguous(TickCandle candle, long priceTicks) {
        return reaches(candle, order -> order.isArmed() && isStopLoss(order) && level(order) == priceTicks)
                && reachesTarget(candle);
    }

    /** The first level within a candle's range, in one direction, at which an order reduces the position; 0 if there is none. */
    long nearestExit(TickCandle candle, int direction) {
        long nearest = 0;
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (reduces(order)
                    && direction(order) == direction
                    && isReached(order, candle)
                    && (nearest == 0 || direction * (level(order) - nearest) < 0)) {
                nearest = level(order);
            }
        }
        return nearest;
    }

    /**
     * Of the stops of a kind within a candle's range, the level of the one that loses most by the close; 0 if there is none. A stop
     * entry beyond a target does not count, because the way there would take the profit.
     */
    long worstStop(TickCandle candle, Predicate<SyntheticOrder> kind) {
        long worst = 0;
        long maxLoss = Long.MIN_VALUE;
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (order.isArmed() && isStop(order) && kind.test(order) && isReached(order, candle)) {
                final long loss = direction(order) * (level(order) - candle.close());
                if (loss > maxLoss && (reduces(order) || !isBeyondExit(order, candle))) {
                    worst = level(order);
                    maxLoss = loss;
                }
            }
        }
        return worst;
    }

    private boolean isBeyondExit(SyntheticOrder entry, TickCandle candle) {
        final long exitTicks = nearestExit(candle, direction(entry));
        return exitTicks != 0 && direction(entry) * (level(entry) - exitTicks) >= 0;
    }

    /** The trailing stops that follow the price in one direction. */
    List<TrailingStop> trailingStops(int direction) {
        final List<TrailingStop> stops = new ArrayList<>();
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (order.isArmed()
                    && order.terms().type() == OrderType.TRAILING_STOP
                    && direction(order) == -direction
                    && order.extremeTicks() > 0) {
                stops.add(new TrailingStop(
                        direction,
                        bestTicks(order),
                        (double) order.terms().trailingPpm() / Money.PPM,
                        !order.awaitsActivation()));
            }
        }
        return stops;
    }

    /** Before its activation, a trailing stop's extreme is one tick short of the activation price. */
    private long bestTicks(SyntheticOrder stop) {
        final int direction = -stop.side().sign();
        return instrument.toVenue(stop.extremeTicks() + (stop.awaitsActivation() ? direction : 0), direction);
    }

    boolean reachesTarget(TickCandle candle) {
        return reaches(candle, order -> !isStop(order) && reduces(order));
    }

    private boolean reaches(TickCandle candle, Predicate<SyntheticOrder> kind) {
        for (SyntheticOrder order = first(); order != null; order = after(order)) {
            if (kind.test(order) && isReached(order, candle)) {
                return true;
            }
        }
        return false;
    }

    /** False only if the order certainly stays as it is, whichever path the price takes. */
    boolean mayExecute(SyntheticOrder order, TickCandle candle) {
        if (order.isArmed() && order.awaitsActivation()) {
            final int direction = -order.side().sign();
            return direction * (candle.extreme(direction) - bestTicks(order)) >= 0;
        }
        final long level = level(order);
        if (level == 0 || !(order.isArmed() || order.state().isOnBook()) || isReached(order, level, candle)) {
            return true;
        }
        // A trailing stop can also be hit between the extremes. The two ticks allow for rounding.
        return order.terms().type() == OrderType.TRAILING_STOP
                && (double) (candle.high() - candle.low() + 2) * Money.PPM
                        >= (double) candle.low() * order.terms().trailingPpm();
    }

    private boolean isReached(SyntheticOrder order, TickCandle candle) {
        return isReached(order, level(order), candle);
    }

    private static boolean isReached(SyntheticOrder order, long level, TickCandle candle) {
        return level > 0 && (direction(order) > 0 ? level <= candle.high() : level >= candle.low());
    }
}
