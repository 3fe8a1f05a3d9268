package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Turns one intent into a target, exit or limit order of a bot's portfolio, in a live cell and in a backtest. */
public final class IntentExecutor {
    /** Receives the limit orders and hedged targets that are rejected before the risk checks. */
    @FunctionalInterface
    public interface Rejections {
        void onRejected(PortfolioLeg leg, long key, String reason, String explanation);
    }

    private static final long MAX_TICKS = 1_000_000_000_000_000_000L;
    private static final long MAX_UNITS = 9 * MAX_TICKS;
    private static final long MAX_WEIGHT_PPB = 100_000_000_000L;
    private static final long MAX_TRAIL_PPM = 500_000;
    private static final HedgeSetting[] HEDGE_SETTINGS = HedgeSetting.values();

    private final StrategyContext context;
    private final OrderKeys keys;
    private final Rejections rejections;

    public IntentExecutor(StrategyContext context, OrderKeys keys, Rejections rejections) {
        this.context = context;
        this.keys = keys;
        this.rejections = rejections;
    }

    /** @throws IllegalArgumentException if the intent is out of range */
    public static void validate(IntentKind kind, PortfolioLeg leg, long value, long priceTicks, long key) {
        if (!isValid(kind, leg, value, priceTicks, key)) {
            throw new IllegalArgumentException(
                    "the bot's " + kind + " on shard " + leg.shard().shardId() + " is out of range: value " + value
                            + ", price " + priceTicks + ", key " + key);
        }
    }

    private static boolean isValid(IntentKind kind, PortfolioLeg leg, long value, long priceTicks, long key) {
        final Instrument instrument = leg.shard().instrument();
        final long maxLots = MAX_UNITS / instrument.unitsPerLot();
        final long minSign = instrument.kind().isSpot() ? 0 : -1;
        return switch (kind) {
            case TARGET_LOTS, RESIZE, HEDGE_TARGET -> isWithin(value, minSign * maxLots, maxLots);
            case TARGET_WEIGHT -> isWithin(value, minSign * MAX_WEIGHT_PPB, MAX_WEIGHT_PPB);
            case STOP_LOSS, TAKE_PROFIT -> isWithin(value, 0, MAX_TICKS);
            case TRAILING_STOP -> isWithin(value, 0, MAX_TRAIL_PPM);
            case BUY_LIMIT, SELL_LIMIT -> isWithin(value, 0, maxLots) && isWithin(priceTicks, 0, MAX_TICKS) && key > 0;
            case CANCEL, CANCEL_ALL, HEDGE_FILLS -> true;
            case HEDGE_SETTING ->
                isWithin(priceTicks, 0, HEDGE_SETTINGS.length - 1) && HEDGE_SETTINGS[(int) priceTicks].permits(value);
            default -> kind.request().accepts(value, key);
        };
    }

    private static boolean isWithin(long value, long min, long max) {
        return value >= min && value <= max;
    }

    /** The intent must be {@linkplain #validate valid}. */
    public void execute(IntentKind kind, PortfolioLeg leg, long value, long priceTicks, long key) {
        switch (kind) {
            case TARGET_LOTS -> leg.requestTarget(Target.Kind.LOTS, value);
            case TARGET_WEIGHT -> leg.requestTarget(Target.Kind.WEIGHT, value);
            case STOP_LOSS -> leg.requestExit(ExitKind.STOP_LOSS, value);
            case TRAILING_STOP -> leg.requestExit(ExitKind.TRAILING_STOP, value);
            case TAKE_PROFIT -> leg.requestExit(ExitKind.TAKE_PROFIT, value);
            case BUY_LIMIT -> placeLimit(leg, Side.BUY, value, priceTicks, key);
            case SELL_LIMIT -> placeLimit(leg, Side.SELL, value, priceTicks, key);
            case CANCEL_ALL -> leg.requestCancelAll();
            case HEDGE_TARGET -> targetHedged(leg, secondLeg(leg, key), value);
            case HEDGE_FILLS -> context.host().portfolioHedges().requestFillHedging(leg, secondLeg(leg, key));
            case HEDGE_SETTING -> {
                final HedgedPosition position = PortfolioHedges.find(leg, secondLeg(leg, key));
                if (position != null) {
                    position.set(HEDGE_SETTINGS[(int) priceTicks], value);
                }
            }
            case CANCEL -> throw new IllegalStateException("a cancel has no shard");
            default -> kind.request().apply(leg, value, key);
        }
    }

    /** @throws IllegalArgumentException if the bot does not trade that shard, or it cannot hedge the first leg */
    PortfolioLeg secondLeg(PortfolioLeg first, long shardId) {
        for (int i = 0; i < context.host().shards().end(); i++) {
            final Shard shard = context.host().shards().get(i);
            final PortfolioLeg second =
                    shard.shardId() == shardId ? shard.owners().find(first.strategyId()) : null;
            if (second != null) {
                context.host().requireHedgeable(first.shard(), shard);
                return second;
            }
        }
        throw new IllegalArgumentException("the bot does not trade shard " + shardId);
    }

    private void targetHedged(PortfolioLeg first, PortfolioLeg second, long lots) {
        if (!context.host().portfolioHedges().requestTarget(first, second, lots)) {
            rejections.onRejected(
                    first,
                    0,
                    RejectReason.HEDGED_LEG.name(),
                    "hedged target not traded: " + PortfolioHedges.LEG_IN_USE);
        }
    }

    private void placeLimit(PortfolioLeg leg, Side side, long lots, long priceTicks, long key) {
        if (!leg.isWarm()) {
            rejections.onRejected(leg, key, "WARMING_UP", "order not placed: the instrument is still warming up");
        } else if (keys.orderIdOf(key) != SyntheticOrder.NONE) {
            rejections.onRejected(leg, key, "DUPLICATE_KEY", "order not placed: an open order has the same key");
        } else if (keys.isFull()) {
            rejections.onRejected(
                    leg, key, RejectReason.CAPACITY.name(), "order not placed: the bot has too many open orders");
        } else {
            final long stepLots = leg.shard().instrument().quantityStepLots();
            final Proposal order = context.submit(leg.shard(), side, lots / stepLots * stepLots)
                    .limit(priceTicks);
            keys.add(key, order.orderId());
        }
    }

    public void cancel(long key) {
        final SyntheticOrder order = context.openOrder(keys.orderIdOf(key));
        if (order != null && order.leavesLots() > 0) {
            context.cancel(order);
        }
    }
}
