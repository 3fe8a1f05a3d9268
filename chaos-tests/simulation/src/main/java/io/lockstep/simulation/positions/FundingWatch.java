package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.statemachine.engine.market.Book;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Checks that each strategy's part of a funding payment is the rate times its own position at the venue's time. */
final class FundingWatch {
    static final int LEVEL = 11;

    /** The log's mark price can be older than the venue's. */
    private static final double PRICE_TOLERANCE = 0.25;

    private static final long ROUNDING_UNITS = 100;

    private record Change(long timeNs, Owner owner, long units) {}

    private final ClusterObserver observer;
    private final List<Change> changes = new ArrayList<>();
    private final Map<Owner, Long> totals = new HashMap<>();
    private final Map<Owner, Long> received = new HashMap<>();
    private long sinceNs = Long.MAX_VALUE;

    FundingWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    /** What the latest step has added to an owner's funding. The operator has what the strategies leave. */
    long receivedUnits(Owner owner) {
        return received.getOrDefault(owner, 0L);
    }

    void onStep(Step step, ToLongFunction<Owner> change) {
        final long[] timeNs = {step.state().clock().wallNs()};
        sinceNs = step.state().levels().current() < LEVEL ? timeNs[0] : changes.isEmpty() ? 0 : sinceNs;
        step.onInput(new ExecutionReportDecoder(), m -> timeNs[0] = m.venueTimeNs() > 0 ? m.venueTimeNs() : timeNs[0]);
        for (Owner owner : Owner.ALL) {
            if (change.applyAsLong(owner) != 0) {
                changes.add(new Change(timeNs[0], owner, change.applyAsLong(owner)));
            }
            final long total = total(owner, step);
            received.put(owner, total - totals.getOrDefault(owner, 0L));
            totals.put(owner, total);
        }
        if (step.posts(PostingReason.FUNDING) && step.state().levels().current() >= LEVEL) {
            step.onInput(
                    new FundingReportDecoder(),
                    m -> step.onOutputs(new PositionChangedDecoder(), position -> check(position.shardId(), m, step)));
        }
    }

    private void check(int shardId, FundingReportDecoder report, Step step) {
        final Book book = step.state().shards().get(shardId).book();
        final long timeNs = report.venueTimeNs();
        final List<Owner> owners =
                Owner.ALL.stream().filter(each -> each.shardId() == shardId).toList();
        final long netUnits =
                owners.stream().mapToLong(each -> units(each, timeNs)).sum();
        final double dueUnits = -PnlWatch.value(netUnits, book.markTicks()) * (book.fundingRatePpb() / 1e9);
        // Otherwise the log still lacks a fill, or one has the same time as the payment.
        final boolean isComplete = Math.abs(report.amountUnits() - dueUnits) < PRICE_TOLERANCE * Math.abs(dueUnits)
                && changes.stream().noneMatch(each -> each.timeNs == timeNs);
        for (Owner owner : owners) {
            final double expected = (double) report.amountUnits() * units(owner, timeNs) / netUnits;
            if (isComplete && timeNs > sinceNs && Math.abs(receivedUnits(owner) - expected) > ROUNDING_UNITS) {
                observer.onViolation(
                        Checker.ACCOUNTED,
                        owner + " gets " + receivedUnits(owner) + " units of funding instead of " + (long) expected);
            }
        }
    }

    private long units(Owner owner, long timeNs) {
        return changes.stream()
                .filter(each -> each.owner.equals(owner) && each.timeNs <= timeNs)
                .mapToLong(Change::units)
                .sum();
    }

    private static long total(Owner owner, Step step) {
        final var shard = step.state().shards().get(owner.shardId());
        long restUnits = shard.position().fundingUnits();
        for (var each = shard.owners().operator().next(); each != null; each = each.next()) {
            if (each.id() == owner.strategyId()) {
                return each.view().fundingUnits();
            }
            restUnits -= each.view().fundingUnits();
        }
        return owner.isOperator() ? restUnits : 0;
    }
}
