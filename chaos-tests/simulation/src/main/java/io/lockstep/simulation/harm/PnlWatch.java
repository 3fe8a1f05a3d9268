package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.FeeCoin;
import io.lockstep.simulation.world.Markets;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Valuation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Checks {@link Checker#ACCOUNTED}. An owner's PnL is its cash flow plus the value of its position, so no average cost is needed. Prices and fees come
 * from the venue's ledger, and {@link FundingWatch} checks who gets the funding.
 */
public final class PnlWatch {
    private static final long ROUNDING_UNITS = 100;

    private record Figures(long units, long cashUnits, long fundingUnits) {
        static final Figures NONE = new Figures(0, 0, 0);
    }

    /** @param toleranceUnits above rounding, only where the manual leaves the price or the fee's division open */
    private record Flow(long cashUnits, long toleranceUnits, String cause) {}

    private final ClusterObserver observer;
    private final VenueFills fills;
    private final Markets markets;
    private final Map<Owner, Long> cashUnits = new HashMap<>();

    /** By shard, the time of the newest outside trade that has been booked. */
    private final Map<Integer, Long> outsideTradeNs = new HashMap<>();

    private Map<Owner, Figures> before = Map.of();
    private Map<Owner, Figures> after = Map.of();
    private boolean isPayment;
    private boolean listsFunding;

    PnlWatch(ClusterObserver observer, VenueFills fills, Markets markets) {
        this.markets = markets;
        this.observer = observer;
        this.fills = fills;
    }

    /** In 10^-8 USDT. */
    long value(int shardId, long units, long ticks) {
        return markets.get(shardId).valueOfUnits(ticks, units);
    }

    /** The position before the latest step. */
    public long unitsBefore(Owner owner) {
        return before.getOrDefault(owner, Figures.NONE).units;
    }

    public long units(Owner owner) {
        return after.getOrDefault(owner, Figures.NONE).units;
    }

    /** All that have traded. */
    Set<Owner> owners() {
        return after.keySet();
    }

    long cashUnits(Owner owner) {
        return cashUnits.getOrDefault(owner, 0L);
    }

    /** What the latest step has added to the owner's funding. Below level 11, only a payment changes that, and the owners' figures are not listed. */
    long fundingUnits(Owner owner) {
        if (!listsFunding) {
            return isPayment ? reportedUnits(owner) : 0;
        }
        return after.getOrDefault(owner, Figures.NONE).fundingUnits
                - before.getOrDefault(owner, Figures.NONE).fundingUnits;
    }

    private long reportedUnits(Owner owner) {
        return after.getOrDefault(owner, Figures.NONE).cashUnits - before.getOrDefault(owner, Figures.NONE).cashUnits;
    }

    void onStep(Step step) {
        before = after;
        isPayment = step.posts(PostingReason.FUNDING);
        listsFunding = step.isChecked() && step.state().levels().has(Behaviour.HEDGED_TRADES);
        after = new LinkedHashMap<>();
        before.keySet().forEach(each -> after.put(each, Figures.NONE));
        IntStream.range(0, markets.size()).forEach(shardId -> read(shardId, step.state()));
        final boolean isBooking =
                step.output(new PositionChangedDecoder(), _ -> true).isPresent() || isPayment;
        if (isBooking || !after.equals(before)) {
            owners().forEach(owner -> check(owner, step, isBooking));
        }
        step.onOutputs(new FillAppliedDecoder(), fill -> {
            fills.onBooked(fill);
            checkOwnCoins(fill, step);
            checkOwner(fill, step);
        });
    }

    private void check(Owner owner, Step step, boolean isBooking) {
        final long reportedUnits = reportedUnits(owner);
        final Flow flow = expected(owner, step);
        final long expectedUnits = flow.cashUnits + fundingUnits(owner);
        final boolean isRight = Math.abs(reportedUnits - expectedUnits) <= flow.toleranceUnits + ROUNDING_UNITS;
        cashUnits.merge(owner, isRight ? reportedUnits : expectedUnits, Long::sum);
        // Level 9 reports the PnL of removed pairs only as one sum.
        if (!isRight
                && step.isChecked()
                && (isBooking || step.state().levels().current() >= StopChecker.OUTCOME_LEVEL)) {
            observer.onViolation(
                    Checker.ACCOUNTED,
                    "the PnL of " + owner + " is off by " + (reportedUnits - expectedUnits) + " units after "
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
        }
        // An assignment moves a position at its entry price, which is within a tenth of the market.
        final boolean isAssignment = input != null && input.template() == PositionAssignedDecoder.TEMPLATE_ID;
        final long movedUnits = isAssignment ? sum(owner.shardId(), each -> Math.abs(change(each))) : 0;
        return new Flow(
                -value(owner.shardId(), units, midTicks),
                value(owner.shardId(), movedUnits, midTicks) / 10,
                "an input without a fill");
    }

    /** The fee is divided by quantity. Owners that are crossed, and coins that are written off at the mid price, change further quantities. */
    private Flow ofFill(Owner owner, VenueFills.Fill fill, boolean hasWriteOff, long midTicks) {
        final long units = Math.abs(change(owner));
        final long feeUnits = fill.feeOf(Math.min(units, fill.units()));
        final boolean isCrossed =
                sum(owner.shardId(), each -> Math.abs(change(each))) > Math.abs(sum(owner.shardId(), this::change));
        final long toleranceUnits = hasWriteOff
                ? fill.feeUnits() + value(owner.shardId(), units + fill.units(), Math.abs(midTicks - fill.priceTicks()))
                : isCrossed ? fill.feeUnits() : fill.feeUnits() / 500; // a fee in coins reduces the quantity
        // A part of a fee is rounded to a whole unit of its asset.
        final long roundingUnits =
                fill.feeAsset().equals(FeeCoin.ASSET) && units < fill.units() ? FeeCoin.PRICE_USDT : 0;
        return new Flow(
                -value(owner.shardId(), change(owner), fill.priceTicks()) - feeUnits,
                toleranceUnits + roundingUnits,
                "a fill with a fee in " + fill.feeAsset());
    }

    /** A strategy's purchase, and its entry in a derivative, belong to that strategy. Exits and spot sales can also take what it does not own. */
    private void checkOwner(FillAppliedDecoder fill, Step step) {
        final SyntheticOrder order = Evidence.filledOrder(step).orElse(null);
        if (fill.orderId() == 0) {
            outsideTradeNs.merge(fill.shardId(), fills.of(fill).timeNs(), Math::max);
        }
        if (!step.isChecked()
                || order == null
                || order.role() != OrderRole.ENTRY
                || Owner.of(order).isOperator()
                || (order.side() == Side.SELL && markets.get(fill.shardId()).isSpot())) {
            return;
        }
        final long units = fills.of(fill).units();
        // An outside trade that came later, but was reported first, has taken from this fill (rule 1).
        final long takenUnits = fills.of(fill).timeNs() < outsideTradeNs.getOrDefault(fill.shardId(), 0L)
                ? Math.max(0, order.side().sign() * change(new Owner(fill.shardId(), SyntheticOrder.NO_STRATEGY)))
                : 0;
        if (Math.abs(order.side().sign() * change(Owner.of(order)) + takenUnits - units) > units / 500) {
            observer.onViolation(
                    Checker.ACCOUNTED,
                    Owner.of(order) + " has changed by " + change(Owner.of(order)) + " units after its fill of "
                            + units);
        }
    }

    private void checkOwnCoins(FillAppliedDecoder fill, Step step) {
        final Owner operator = new Owner(fill.shardId(), SyntheticOrder.NO_STRATEGY);
        final SyntheticOrder order = step.state().orders().find(fill.orderId());
        if (step.isChecked()
                && markets.get(fill.shardId()).isSpot()
                && order != null
                && new ApiView(step.state()).order(fill.orderId()).isForShard()
                && step.state().shards().get(fill.shardId()).accounts().isHeldKnown()
                && units(operator) < Math.min(0, unitsBefore(operator))) {
            observer.onViolation(Checker.ACCOUNTED, operator + " is short after selling the wallet's own coins");
        }
    }

    long change(Owner owner) {
        return units(owner) - unitsBefore(owner);
    }

    long sum(int shardId, ToLongFunction<Owner> amount) {
        return owners().stream()
                .filter(each -> each.shardId() == shardId)
                .mapToLong(amount)
                .sum();
    }

    /** The operator has what is left of the shard's PnL. */
    private void read(int shardId, EngineState state) {
        final Shard shard = state.shards().get(shardId);
        long restUnits = state.valuation().profit(shard, true)
                - value(shardId, shard.position().units(), state.valuation().lastTicks(shard.book()));
        long restFundingUnits = shard.position().fundingUnits();
        for (var each = shard.owners().operator().next(); each != null; each = each.next()) {
            final long cash = each.realisedUnits() - each.position().costUnits();
            after.put(
                    new Owner(shardId, each.id()),
                    new Figures(each.position().units(), cash, each.view().fundingUnits()));
            restFundingUnits -= each.view().fundingUnits();
            restUnits -= cash;
        }
        after.put(
                new Owner(shardId, SyntheticOrder.NO_STRATEGY),
                new Figures(shard.owners().sharedUnits(shard), restUnits, restFundingUnits));
    }

    /** The price at which the cell values a single position. */
    static long ticks(EngineState state, int shardId) {
        return state.shards()
                .get(shardId)
                .book()
                .lastValuationTicks(state.clock().nowNs(), Valuation.STALE_AFTER_NS);
    }
}
