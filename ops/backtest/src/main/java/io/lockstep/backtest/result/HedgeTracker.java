package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.backtest.result.HedgedTrade.Totals;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeLeg;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.NetPosition;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Divides the history of one hedged position into trades. A closed trade is passed on only when the next opens, because funding can be booked late. */
final class HedgeTracker {
    private static final double EIGHT_HOURS_NS = 8 * 3_600e9;

    /** One leg's totals in its settlement asset, at the start and end of the trade. */
    private final class Leg {
        private final Shard shard;
        private Totals start;
        private Totals end;
        private double rateTimesNs;

        Leg(HedgeLeg leg) {
            shard = leg.shard();
            start = totals(shard);
            end = start;
        }

        double meanRate() {
            return shard.instrument().fundingIntervalNs() == 0 ? Double.NaN : rateTimesNs / sampledNs;
        }
    }

    private final EngineState engine;
    private final Valuation valuation;
    private final Margins margins;
    private final HedgedPosition position;
    private final Consumer<HedgedTrade> sink;
    private final List<Leg> legs;
    private @Nullable HedgeFigures entry;
    private @Nullable BigDecimal exitBasis;
    private boolean isOpen;
    private long entryNs;
    private long exitNs;
    private long filledNs;
    private long reviewedNs;
    private long sampledNs;
    private long largestUnits;
    private long nearestPpm;
    /** The part of the engine's slippage that is only the gap from a close to the next open. */
    private long openGapUnits;

    private GuardOutcome guard = GuardOutcome.NONE;

    /** The outcome before the current instant, in which a liquidation of the account may already have alarmed the guard. */
    private GuardOutcome earlierGuard = GuardOutcome.NONE;

    HedgeTracker(EngineState engine, Valuation valuation, HedgedPosition position, Consumer<HedgedTrade> sink) {
        this.engine = engine;
        this.valuation = valuation;
        this.position = position;
        this.sink = sink;
        margins = new Margins(engine);
        legs = List.of(new Leg(position.first()), new Leg(position.second()));
        filledNs = engine.clock().nowNs();
    }

    private Totals totals(Shard shard) {
        final Owner owner = shard.owners().get(position.ownerId());
        final OwnPosition own = owner.position();
        final boolean isSecond = shard.equals(position.second().shard());
        return new Totals(
                owner.realisedUnits() + own.valueUnits(valuation.midTicks(shard.shardId())) - own.costUnits(),
                own.bookedFeesUnits(),
                owner.view().fundingUnits(),
                isSecond ? position.slippageUnits() - openGapUnits : 0,
                isSecond ? position.hedgedValueUnits() : 0,
                isSecond ? position.unhedgedNs() : 0);
    }

    void onFill(Fill fill, long openGapTicks) {
        final Shard second = position.second().shard();
        final SyntheticOrder order = openGapTicks == 0 ? null : engine.orders().find(fill.orderId());
        if (order != null
                && order.shard() == second
                && order.strategyId() == position.ownerId()
                && order.hedgeRole() == HedgeRole.HEDGE) {
            openGapUnits += (long) Long.signum(fill.lots())
                    * Long.signum(openGapTicks)
                    * second.instrument().notionalUnits(Math.abs(openGapTicks), Math.abs(fill.lots()));
        }
        if (fill.shardId() == position.first().shard().shardId()
                || fill.shardId() == position.second().shard().shardId()) {
            filledNs = fill.timeNs();
            if (isOpen && fill.exitType() == ExitType.LIQUIDATION) {
                nearestPpm = 0;
                onLiquidation(fill);
            }
        }
    }

    private void onLiquidation(Fill fill) {
        if (!guard.isLiquidated()) {
            final GuardOutcome before = guard.checkedNs() < fill.timeNs() ? guard : earlierGuard;
            guard = new GuardOutcome(
                    before.guardedNs(),
                    fill.timeNs(),
                    new ShardLabels(engine).of(fill.shardId()),
                    before.checkedNs(),
                    before.checkedDistance());
        }
    }

    boolean isReleased() {
        return !position.equals(position.first().shard().owners().hedge(position.ownerId()));
    }

    void review() {
        final boolean holds = !position.first().isFlat() || !position.second().isFlat();
        if (holds && !isOpen) {
            open();
        }
        if (isOpen) {
            measure();
        }
        if (isOpen && !holds) {
            isOpen = false;
            exitNs = filledNs;
            exitBasis = HedgeFigures.basis(position);
        }
        legs.forEach(leg -> leg.end = totals(leg.shard));
    }

    private void open() {
        finish();
        isOpen = true;
        entry = HedgeFigures.of(engine, position);
        entryNs = filledNs;
        reviewedNs = filledNs;
        sampledNs = 0;
        largestUnits = 0;
        nearestPpm = Long.MAX_VALUE;
        guard = GuardOutcome.NONE;
        earlierGuard = GuardOutcome.NONE;
    }

    private void measure() {
        final long elapsedNs = engine.clock().nowNs() - reviewedNs;
        reviewedNs += elapsedNs;
        sampledNs += elapsedNs;
        final long units = position.first().shard().owners().units(position.ownerId());
        largestUnits = Math.abs(units) > Math.abs(largestUnits) ? units : largestUnits;
        long distancePpm = Long.MAX_VALUE;
        for (final Leg leg : legs) {
            final long intervalNs = leg.shard.instrument().fundingIntervalNs();
            leg.rateTimesNs += intervalNs == 0
                    ? 0
                    : leg.shard.book().fundingRatePpb() / 1e9 * EIGHT_HOURS_NS / intervalNs * elapsedNs;
            distancePpm = Math.min(distancePpm, margins.knownDistancePpm(leg.shard));
        }
        nearestPpm = Math.min(nearestPpm, distancePpm);
        if (distancePpm != Long.MAX_VALUE && guard.guardedNs() == 0 && !guard.isLiquidated()) {
            earlierGuard = guard.checkedNs() < reviewedNs ? guard : earlierGuard;
            guard = new GuardOutcome(
                    position.isNearLiquidation() ? reviewedNs : 0, 0, "", reviewedNs, distancePpm / 1e6);
        }
    }

    /** Passes on the latest trade, as the last review saw it. */
    void finish() {
        if (entry == null) {
            return;
        }
        Totals sum = Totals.ZERO;
        for (final Leg leg : legs) {
            sum = sum.plus(leg.end.minus(leg.start), units -> valuation.convert(leg.shard.shardId(), units));
        }
        sink.accept(new HedgedTrade(
                entry,
                entryNs,
                isOpen ? 0 : exitNs,
                NetPosition.coins(position.first().shard(), largestUnits),
                sum,
                isOpen ? HedgeFigures.basis(position) : exitBasis,
                legs.getFirst().meanRate(),
                legs.getLast().meanRate(),
                nearestPpm == Long.MAX_VALUE ? Double.NaN : nearestPpm / 1e6,
                guard));
        entry = null;
        for (final Leg leg : legs) {
            leg.start = leg.end;
            leg.rateTimesNs = 0;
        }
    }
}
