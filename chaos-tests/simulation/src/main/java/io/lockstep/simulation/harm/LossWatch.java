package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks {@link Checker#LIMITED} with the cash flows that {@link PnlWatch} has counted. Losses are reviewed once a second from the first limit on.
 * The legs of a hedged position are worth the coin's latest price at either exchange.
 */
final class LossWatch {
    private static final long ROUNDING_UNITS = 1_000;

    /** Two markets of a coin differ by less than this part of the price. */
    private static final long BASIS_DIVISOR = 600;

    /** The cell takes up to this many seconds to replace a silent leg's price, or to confirm a basis. */
    private static final int ESTIMATE_REVIEWS = 7;

    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private record Key(Scope kind, int id) {}

    private record Range(long min, long max) {
        static final Range ZERO = new Range(0, 0);

        Range plus(long one, long other) {
            return new Range(min + Math.min(one, other), max + Math.max(one, other));
        }

        Range less(Range other) {
            return new Range(min - other.max, max - other.min);
        }

        Range orHigher(Range other) {
            return new Range(Math.max(min, other.min), Math.max(max, other.max));
        }
    }

    /** @param startUnits the least that the scope was really worth at the day's start, whatever a late leg reported */
    private record Baseline(long day, int reviews, long startUnits, Range start, Range peak) {
        /** A late leg excuses a low start only until both legs have reported the profit. */
        Baseline next(Baseline now) {
            if (now.day != day) {
                return new Baseline(now.day, 0, now.startUnits, now.start, peak.orHigher(now.peak));
            }
            final long reportedUnits = reviews < ESTIMATE_REVIEWS ? Math.min(startUnits, now.start.min) : start.min;
            final Range raised = new Range(Math.max(start.min, reportedUnits), start.max);
            return new Baseline(day, reviews + 1, startUnits, raised, peak.orHigher(now.peak));
        }
    }

    private final Evidence evidence;
    private final Map<Key, Baseline> baselines = new HashMap<>();
    private final Map<List<?>, Integer> missedReviews = new HashMap<>();
    private long reviewNs = Long.MAX_VALUE;

    LossWatch(Evidence evidence) {
        this.evidence = evidence;
    }

    boolean isDue(EngineState state) {
        return state.clock().nowNs() >= reviewNs;
    }

    void onStep(Step step) {
        final boolean isDue = isDue(step.state());
        final Slots<RiskScope> scopes = step.state().scopes().all();
        for (int i = 0; i < scopes.end(); i++) {
            final RiskScope scope = scopes.get(i);
            final boolean isReviewed = scope.limits().has(RiskLimit.DAILY_LOSS_UNITS)
                    || scope.limits().has(RiskLimit.DRAWDOWN_UNITS)
                    || scope.limits().has(RiskLimit.BUDGET_LIFETIME_NS);
            if (!step.isChecked() && scope.day() != RiskScope.NO_DAY) {
                adopt(scope, step.state());
            } else if (isDue && isReviewed) {
                review(scope, step);
            }
            if (isDue || (isReviewed && reviewNs == Long.MAX_VALUE)) {
                reviewNs = step.state().clock().nowNs() + VirtualTime.SECOND;
            }
        }
    }

    /**
     * The losses that an earlier behaviour level has counted continue to count. A raise may change the prices of hedged
     * legs. Only a strategy's baseline moves with them, so only there must that change be taken out again.
     */
    private void adopt(RiskScope scope, EngineState state) {
        final long reportedUnits = new Portfolio(state).profitUnits(scope, true);
        final long countedUnits = scope.kind() == Scope.STRATEGY
                ? atOwnPrices(scope, state)
                : atPrices(
                        scope,
                        each -> state.valuation().lastTicks(each.shard(state).book()));
        final long units = countedUnits - reportedUnits;
        final Range pnl = new Range(units, units);
        baselines.put(
                new Key(scope.kind(), scope.id()),
                new Baseline(
                        scope.day(),
                        ESTIMATE_REVIEWS,
                        units + scope.dayStartUnits(),
                        pnl.plus(scope.dayStartUnits(), scope.dayStartUnits()),
                        pnl.plus(scope.peakUnits(), scope.peakUnits())));
    }

    private void review(RiskScope scope, Step step) {
        final Range pnl = pnl(scope, step.state());
        // A profit must count as a peak, or at the day's start, only once both legs have reported it.
        final Range certain = new Range(Math.min(pnl.min, atOwnPrices(scope, step.state())), pnl.max);
        final long day = step.state().clock().nowNs() / DAY_NS;
        final Range unbooked = unbookedHedges(scope, step.state());
        final long peakUnits = Math.min(certain.min + unbooked.min, pnl.min + unbookedUnits(scope, step.state()));
        final Baseline now = new Baseline(
                day,
                0,
                pnl.min + unbooked.min,
                certain.plus(unbooked.min, unbooked.max),
                new Range(peakUnits, certain.max));
        final Baseline baseline = baselines.merge(new Key(scope.kind(), scope.id()), now, Baseline::next);
        check(scope, RiskLimit.DAILY_LOSS_UNITS, StateCause.DAILY_LOSS, baseline.start.less(pnl), step);
        check(scope, RiskLimit.DRAWDOWN_UNITS, StateCause.DRAWDOWN, baseline.peak.less(pnl), step);
    }

    /**
     * What the cash flows lack because the venue has filled a hedge that the cell has not booked yet. The other leg's
     * move since that fill is no PnL. An order that the venue has not filled excuses nothing.
     */
    private Range unbookedHedges(RiskScope scope, EngineState state) {
        Range sum = Range.ZERO;
        for (Owner leg : legsOf(state, _ -> true)) {
            if (!leg.isIn(scope.kind(), scope.id(), evidence.markets())) {
                continue;
            }
            long restLots = -leg.trade(state).stream().mapToLong(evidence::lots).sum();
            for (VenueFills.Unbooked fill : evidence.fills().unbooked(leg.shardId())) {
                final long lots = Math.clamp(fill.lots(), Math.min(0, restLots), Math.max(0, restLots));
                restLots -= lots;
                sum = sum.plus(0, evidence.market(leg).valueUnits(evidence.ticks(leg) - fill.priceTicks(), lots));
            }
        }
        return sum;
    }

    /**
     * The PnL of all unbooked fills on the shards of hedged legs, because a peak that the venue never had need not
     * count. It is 0 for a strategy, because the fills may belong to another owner.
     */
    private long unbookedUnits(RiskScope scope, EngineState state) {
        final Map<Integer, Owner> byShard = new HashMap<>();
        for (Owner leg : legsOf(state, _ -> true)) {
            if (scope.kind() != Scope.STRATEGY && leg.isIn(scope.kind(), scope.id(), evidence.markets())) {
                byShard.put(leg.shardId(), leg);
            }
        }
        long units = 0;
        for (Owner leg : byShard.values()) {
            for (VenueFills.Unbooked fill : evidence.fills().unbooked(leg.shardId())) {
                units += evidence.market(leg).valueUnits(evidence.ticks(leg) - fill.priceTicks(), fill.lots());
            }
        }
        return units;
    }

    private void check(RiskScope scope, RiskLimit limit, StateCause cause, Range loss, Step step) {
        final long maxUnits = scope.limits().has(limit) ? scope.limits().of(limit) : Long.MAX_VALUE;
        final boolean hasTripped = step.output(
                        new TradingStateChangedDecoder(),
                        each -> each.cause() == cause
                                && each.state() == io.lockstep.codecs.outbox.TradingState.HALTED
                                && each.scopeKind().name().equals(scope.kind().name())
                                && each.scopeId() == scope.id())
                .isPresent();
        final boolean isMissed = loss.min - ROUNDING_UNITS > maxUnits && scope.state() != TradingState.HALTED;
        final int misses = missedReviews.merge(
                List.of(new Key(scope.kind(), scope.id()), limit), isMissed ? 1 : 0, (old, one) -> one * (old + 1));
        if (hasTripped
                ? loss.max + ROUNDING_UNITS < maxUnits
                : misses > (loss.min == loss.max ? 0 : ESTIMATE_REVIEWS)) {
            evidence.observer()
                    .onNote("the cell counts a PnL of " + new Portfolio(step.state()).profitUnits(scope, true)
                            + " from "
                            + scope.dayStartUnits() + " and a peak of " + scope.peakUnits() + "; the truth is "
                            + pnl(scope, step.state()) + " from " + baselines.get(new Key(scope.kind(), scope.id())));
            evidence.fail(
                    Checker.LIMITED,
                    scope.kind() + " " + scope.id() + (hasTripped ? " is halted" : " trades on") + " after a loss of "
                            + (hasTripped ? loss.max : loss.min) + ", although " + limit + " is " + maxUnits
                            + (hasSilentLeg(step.state()) ? "; a hedged leg has no prices" : ""));
        }
    }

    private boolean hasSilentLeg(EngineState state) {
        return HedgeFigures.positions(state).stream()
                .filter(each -> !each.isFlat())
                .flatMap(each -> Stream.of(each.first(), each.second()))
                .anyMatch(leg -> Protection.hasStalePrices(
                                leg.shard(), state.clock().nowNs())
                        || evidence.world().market().isSilent(leg.shard().shardId()));
    }

    /** As level 10 counts it: each position has its own price, even if that lags. */
    private long atOwnPrices(RiskScope scope, EngineState state) {
        return atPrices(scope, each -> PnlWatch.ticks(state, each.shardId()));
    }

    private long atPrices(RiskScope scope, ToLongFunction<Owner> ticks) {
        return evidence.pnl().owners().stream()
                .filter(each -> each.isIn(scope.kind(), scope.id(), evidence.markets()))
                .mapToLong(each -> evidence.pnl().cashUnits(each)
                        + evidence.pnl().value(each.shardId(), evidence.pnl().units(each), ticks.applyAsLong(each)))
                .sum();
    }

    private Range pnl(RiskScope scope, EngineState state) {
        final Predicate<Owner> isInScope = each -> each.isIn(scope.kind(), scope.id(), evidence.markets());
        Range sum = Range.ZERO;
        for (Owner owner : evidence.pnl().owners()) {
            if (isInScope.test(owner)) {
                sum = addValue(
                        sum.plus(evidence.pnl().cashUnits(owner), evidence.pnl().cashUnits(owner)),
                        owner,
                        isInScope,
                        state);
            }
        }
        return sum;
    }

    /**
     * What a partner does not offset within the scope may also have its own mark price, which follows a jump a second later. The estimate of a
     * hedged leg applies to every position in its instrument.
     */
    private Range addValue(Range sum, Owner owner, Predicate<Owner> isInScope, EngineState state) {
        final long ownTicks = PnlWatch.ticks(state, owner.shardId());
        final List<Owner> legs = legsOf(state, _ -> true).stream()
                .filter(leg -> evidence.market(leg)
                        .coin()
                        .equals(evidence.market(owner).coin()))
                .toList();
        final Optional<Owner> latest = legs.stream().noneMatch(leg -> leg.shardId() == owner.shardId())
                ? Optional.empty()
                : lastQuoted(legs, state);
        if (latest.isEmpty()) {
            final long valueUnits =
                    evidence.market(owner).valueOfUnits(ownTicks, evidence.pnl().units(owner));
            return sum.plus(valueUnits, valueUnits);
        }
        final TradedMarket market = evidence.market(owner);
        final long ticks = midTicks(latest.get(), market, state);
        final long lots = evidence.lots(owner);
        final long partnerLots = owner.trade(state).stream()
                        .filter(isInScope)
                        .mapToLong(evidence::lots)
                        .sum()
                - lots;
        final long restLots = lots - Math.clamp(-partnerLots, Math.min(0, lots), Math.max(0, lots));
        final long valueUnits = market.valueOfUnits(ticks, evidence.pnl().units(owner));
        // The leg's true price is never wrong, although a coarse tick lets two markets drift apart.
        final long unseenTicks = evidence.ticks(owner) - ticks;
        final long ownUnits = market.valueUnits(ownTicks - ticks, restLots);
        final long lastUnits = lastOfSilentLegs(owner, state)
                .map(leg -> market.valueUnits(midTicks(leg, market, state) - ticks, restLots))
                .orElse(0L);
        final Range rest = Range.ZERO.plus(0, ownUnits);
        return sum.plus(valueUnits - valueUnits / BASIS_DIVISOR, valueUnits + valueUnits / BASIS_DIVISOR)
                .plus(0, market.valueUnits(unseenTicks, lots))
                .plus(Math.min(rest.min, lastUnits), Math.max(rest.max, lastUnits));
    }

    /**
     * The leg that reported last, if the feeds of an instrument and of all its partners have failed. A partner's flat
     * position with a third market does not help, because it may have no basis yet.
     */
    private Optional<Owner> lastOfSilentLegs(Owner owner, EngineState state) {
        final List<Owner> pairs = legsOf(state, each -> hasLeg(each, owner));
        final List<Owner> connected = legsOf(
                state,
                each -> hasLeg(each, owner) || (!each.isFlat() && pairs.stream().anyMatch(leg -> hasLeg(each, leg))));
        return connected.stream().allMatch(leg -> evidence.world().market().isSilent(leg.shardId()))
                ? lastQuoted(connected, state)
                : Optional.empty();
    }

    private static boolean hasLeg(HedgedPosition position, Owner owner) {
        return position.first().shard().shardId() == owner.shardId()
                || position.second().shard().shardId() == owner.shardId();
    }

    private static List<Owner> legsOf(EngineState state, Predicate<HedgedPosition> filter) {
        return HedgeFigures.positions(state).stream()
                .filter(filter)
                .flatMap(each -> Owner.of(each, each.first()).trade(state).stream())
                .toList();
    }

    private static Optional<Owner> lastQuoted(List<Owner> legs, EngineState state) {
        return legs.stream()
                .max(Comparator.comparingLong(leg -> leg.shard(state).book().quoteSequence()));
    }

    private long midTicks(Owner leg, TradedMarket in, EngineState state) {
        final long ticks = leg.shard(state).book().twiceMidTicks() / 2;
        return ticks * in.multiple() / evidence.market(leg).multiple();
    }
}
