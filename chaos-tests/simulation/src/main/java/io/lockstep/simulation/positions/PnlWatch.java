package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Valuation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Checks {@link Checker#ACCOUNTED}. An owner's PnL is its cash flow plus the value of its position, so no average cost is needed. Prices and fees come
 * from the venue's ledger, and {@link Checker#OWNED} checks the quantities.
 */
final class PnlWatch {
    private static final long ROUNDING_UNITS = 100;

    private record Figures(long units, long cashUnits) {
        static final Figures NONE = new Figures(0, 0);
    }

    /** @param toleranceUnits above rounding, only where the manual leaves the price or the fee's division open */
    private record Flow(long cashUnits, long toleranceUnits, String cause) {}

    private final ClusterObserver observer;
    private final VenueFills fills;
    private final FundingWatch funding;
    private final Map<Owner, Long> cashUnits = new HashMap<>();
    private Map<Owner, Figures> before = Map.of();
    private Map<Owner, Figures> after = Map.of();

    PnlWatch(ClusterObserver observer, VenueFills fills) {
        this.observer = observer;
        this.fills = fills;
        funding = new FundingWatch(observer);
    }

    /** In 10^-8 USDT. */
    static long value(long units, long ticks) {
        return TradedWorld.valueUnits(ticks, units) / TradedWorld.UNITS_PER_LOT;
    }

    /** The position before the latest step. */
    long unitsBefore(Owner owner) {
        return before.getOrDefault(owner, Figures.NONE).units;
    }

    long units(Owner owner) {
        return after.getOrDefault(owner, Figures.NONE).units;
    }

    long pnlUnits(Owner owner, EngineState state) {
        return cashUnits.getOrDefault(owner, 0L) + value(units(owner), ticks(state, owner.shardId()));
    }

    void onStep(Step step) {
        before = after;
        after = new HashMap<>();
        IntStream.range(0, TradedWorld.SHARDS).forEach(shardId -> read(shardId, step.state()));
        funding.onStep(step, this::change);
        final boolean isBooking =
                step.output(new PositionChangedDecoder(), _ -> true).isPresent() || step.posts(PostingReason.FUNDING);
        if (isBooking || !after.equals(before)) {
            Owner.ALL.forEach(owner -> check(owner, step, isBooking));
        }
        step.onOutputs(new FillAppliedDecoder(), fill -> checkOwnCoins(fill, step));
    }

    private void check(Owner owner, Step step, boolean isBooking) {
        final long reportedUnits =
                after.getOrDefault(owner, Figures.NONE).cashUnits - before.getOrDefault(owner, Figures.NONE).cashUnits;
        final Flow trade = expected(owner, step);
        final long fundingUnits =
                step.state().levels().current() >= FundingWatch.LEVEL ? funding.receivedUnits(owner) : 0;
        final Flow flow = new Flow(trade.cashUnits + fundingUnits, trade.toleranceUnits, trade.cause);
        final boolean isRight = Math.abs(reportedUnits - flow.cashUnits) <= flow.toleranceUnits + ROUNDING_UNITS;
        cashUnits.merge(owner, isRight ? reportedUnits : flow.cashUnits, Long::sum);
        // Level 9 reports the PnL of removed pairs only as one sum.
        if (!isRight
                && step.isChecked()
                && (isBooking || step.state().levels().current() >= StopChecker.OUTCOME_LEVEL)) {
            observer.onViolation(
                    Checker.ACCOUNTED,
                    "the PnL of " + owner + " is off by " + (reportedUnits - flow.cashUnits) + " units after "
                            + flow.cause);
        }
    }

    private Flow expected(Owner owner, Step step) {
        final long units = change(owner);
        final long midTicks = step.state().shards().get(owner.shardId()).book().twiceMidTicks() / 2;
        final Optional<FillAppliedDecoder> applied =
                step.output(new FillAppliedDecoder(), each -> each.shardId() == owner.shardId());
        final Message input = step.input();
        if (applied.isPresent()) {
            return ofFill(owner, fills.of(applied.get()), step.posts(PostingReason.ADJUSTMENT), midTicks);
        } else if (input != null
                && step.posts(PostingReason.FUNDING)
                && step.state().levels().current() < FundingWatch.LEVEL) {
            final FundingReportDecoder report = input.as(new FundingReportDecoder());
            final long netUnits = sum(owner.shardId(), this::units);
            // Venues report funding by symbol, so in hedge mode the report does not name the side.
            final long amountUnits =
                    step.output(new PositionChangedDecoder(), each -> each.shardId() == owner.shardId())
                                    .isPresent()
                            ? report.amountUnits()
                            : 0;
            return new Flow(
                    netUnits != 0 ? amountUnits * units(owner) / netUnits : owner.isOperator() ? amountUnits : 0,
                    0,
                    "funding");
        }
        // An assignment moves a position at its entry price, which is within a tenth of the market.
        final boolean isAssignment = input != null && input.template() == PositionAssignedDecoder.TEMPLATE_ID;
        final long movedUnits = isAssignment ? sum(owner.shardId(), each -> Math.abs(change(each))) : 0;
        return new Flow(-value(units, midTicks), value(movedUnits, midTicks) / 10, "an input without a fill");
    }

    /** The fee is divided by quantity. Owners that are crossed, and coins that are written off at the mid price, change further quantities. */
    private Flow ofFill(Owner owner, VenueFills.Fill fill, boolean hasWriteOff, long midTicks) {
        final long units = Math.abs(change(owner));
        final long feeUnits = fill.feeUnits() * Math.min(units, fill.units()) / fill.units();
        final boolean isCrossed =
                sum(owner.shardId(), each -> Math.abs(change(each))) > Math.abs(sum(owner.shardId(), this::change));
        final long toleranceUnits = hasWriteOff
                ? fill.feeUnits() + value(units + fill.units(), Math.abs(midTicks - fill.priceTicks()))
                : isCrossed ? fill.feeUnits() : fill.feeUnits() / 500; // a fee in coins reduces the quantity
        return new Flow(
                -value(change(owner), fill.priceTicks()) - feeUnits,
                toleranceUnits,
                "a fill with a fee in " + fill.feeAsset());
    }

    private void checkOwnCoins(FillAppliedDecoder fill, Step step) {
        final Owner operator = new Owner(fill.shardId(), SyntheticOrder.NO_STRATEGY);
        final SyntheticOrder order = step.state().orders().find(fill.orderId());
        if (step.isChecked()
                && TradedWorld.isSpot(fill.shardId())
                && order != null
                && new ApiView(step.state()).order(fill.orderId()).isForShard()
                && step.state().shards().get(fill.shardId()).accounts().isHeldKnown()
                && units(operator) < Math.min(0, unitsBefore(operator))) {
            observer.onViolation(Checker.ACCOUNTED, operator + " is short after selling the wallet's own coins");
        }
    }

    private long change(Owner owner) {
        return units(owner) - unitsBefore(owner);
    }

    private static long sum(int shardId, ToLongFunction<Owner> amount) {
        return Owner.ALL.stream()
                .filter(each -> each.shardId() == shardId)
                .mapToLong(amount)
                .sum();
    }

    /** The operator has what is left of the shard's PnL. */
    private void read(int shardId, EngineState state) {
        final Shard shard = state.shards().get(shardId);
        long restUnits =
                state.valuation().profit(shard, true) - value(shard.position().units(), ticks(state, shardId));
        for (var each = shard.owners().operator().next(); each != null; each = each.next()) {
            final long cash = each.realisedUnits() - each.position().costUnits();
            after.put(new Owner(shardId, each.id()), new Figures(each.position().units(), cash));
            restUnits -= cash;
        }
        after.put(
                new Owner(shardId, SyntheticOrder.NO_STRATEGY),
                new Figures(shard.owners().sharedUnits(shard), restUnits));
    }

    private static long ticks(EngineState state, int shardId) {
        return state.shards()
                .get(shardId)
                .book()
                .lastValuationTicks(state.clock().nowNs(), Valuation.STALE_AFTER_NS);
    }
}
