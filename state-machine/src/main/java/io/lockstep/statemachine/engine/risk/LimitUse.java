package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.sum.Summation;
import org.agrona.collections.LongHashSet;

/** Measures how much of a limit is used, in the limit's own unit. For the dashboard and metrics: no decision depends on it. */
public final class LimitUse {
    /** The limit applies to each order by itself, or a price is missing. */
    public static final long UNKNOWN = Money.OVERFLOW;

    private final EngineState state;
    private final Portfolio portfolio;
    private final Margins margins;

    public LimitUse(EngineState state) {
        this(state, Summation.scanning(state.shards()));
    }

    public LimitUse(EngineState state, Summation summation) {
        this.state = state;
        portfolio = new Portfolio(state.shards(), state.strategies(), state.valuation(), summation);
        margins = new Margins(state.valuation(), summation);
    }

    public long of(RiskScope scope, RiskLimit limit) {
        return switch (limit) {
            case MAX_POSITION_LOTS -> position(state.shards().get(scope.id()));
            case OPEN_ORDERS -> scope.openOrders();
            case ORDERS_PER_WINDOW -> counted(scope, Rate.ORDERS);
            case CANCELS_PER_WINDOW -> counted(scope, Rate.CANCELS);
            case EXECUTIONS_PER_WINDOW -> counted(scope, Rate.EXECUTIONS);
            case GROSS_EXPOSURE_UNITS -> portfolio.grossUnits(scope, null, Side.BUY, 0);
            case NET_EXPOSURE_UNITS -> net(scope);
            case DAILY_LOSS_UNITS -> loss(scope, scope.dayStartUnits());
            case DRAWDOWN_UNITS -> loss(scope, scope.peakUnits());
            case FUNDS_UNITS -> funds(scope);
            case MARGIN_USE_PPM -> marginUse(scope);
            default -> UNKNOWN;
        };
    }

    /** The PnL that the loss limits of a scope are compared with, or {@link #UNKNOWN}. */
    public long profitUnits(RiskScope scope) {
        return portfolio.profitUnits(scope, state.levels().has(Behaviour.LOSSES_AT_LAST_PRICES));
    }

    private static long position(Shard shard) {
        final long held = shard.position().lots();
        return Math.max(
                Math.abs(held + shard.exposure().workingLots(Side.BUY)),
                Math.abs(held - shard.exposure().workingLots(Side.SELL)));
    }

    private long counted(RiskScope scope, Rate rate) {
        final RateWindow window = scope.window(rate);
        int count = 0;
        for (int age = 0; age < window.size(); age++) {
            count += state.clock().nowNs() - window.timeNs(age) < scope.windowNs() ? 1 : 0;
        }
        return count;
    }

    /** The highest of the wallets that the scope's derivatives draw on. */
    private long marginUse(RiskScope scope) {
        final LongHashSet wallets = new LongHashSet();
        long highestPpm = UNKNOWN;
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && portfolio.isWithin(shard, scope)
                    && shard.leverage() > 0
                    && wallets.add(Margins.walletKey(shard))
                    && margins.isKnown(shard)) {
                final long equity = margins.equityUnits(shard);
                final long needed = margins.initialUnits(shard, Side.BUY, 0);
                if (equity <= 0 || needed == UNKNOWN) {
                    return UNKNOWN;
                }
                highestPpm = Math.max(highestPpm, Money.multiplyDivide(needed, Money.PPM, equity));
            }
        }
        return highestPpm;
    }

    private long net(RiskScope scope) {
        final long up = portfolio.netUnits(scope, null, Side.BUY, 0);
        final long down = portfolio.netUnits(scope, null, Side.SELL, 0);
        return up == UNKNOWN || down == UNKNOWN ? UNKNOWN : Math.max(up, down);
    }

    /** Profit adds to the allocated funds, and a loss uses them up. */
    private long funds(RiskScope scope) {
        final long used = portfolio.usedUnits(scope, null, Side.BUY, 0);
        final long profit = portfolio.profitUnits(scope);
        return used == UNKNOWN || profit == UNKNOWN ? UNKNOWN : Math.max(0, used - profit);
    }

    /** How far the profit is below an earlier value. */
    private long loss(RiskScope scope, long fromUnits) {
        final long profit = Money.sum(profitUnits(scope), Math.max(0, portfolio.basisCorrectionUnits(scope)));
        return profit == UNKNOWN || scope.day() == RiskScope.NO_DAY ? UNKNOWN : Math.max(0, fromUnits - profit);
    }
}
