package io.lockstep.simulation.positions;

import static io.lockstep.statemachine.engine.portfolio.Owner.ANY;

import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.HaltEntriesDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.codecs.outbox.FeedChangedDecoder;
import io.lockstep.codecs.outbox.FeedState;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.FillOrigin;
import io.lockstep.codecs.outbox.LeaseChangedDecoder;
import io.lockstep.codecs.outbox.LeaseLeverageDecoder;
import io.lockstep.codecs.outbox.LevelChangedDecoder;
import io.lockstep.codecs.outbox.StrategyChangedDecoder;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.harm.PnlWatch;
import io.lockstep.simulation.harm.Step;
import io.lockstep.simulation.harm.VenueFills;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Encounter;
import io.lockstep.simulation.world.Encounter.Event;
import io.lockstep.simulation.world.Encounter.OwnerKind;
import io.lockstep.simulation.world.FeeCoin;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reports each event to every owner that it concerns, and that had a position before it. */
record EncounterWatch(World world, ClusterObserver observer, VenueFills fills, PnlWatch pnl) {
    private static final List<Owner> OWNERS = IntStream.range(0, TradedWorld.SHARDS)
            .boxed()
            .flatMap(shardId -> IntStream.concat(
                            IntStream.range(0, Traders.COUNT), IntStream.of(SyntheticOrder.NO_STRATEGY))
                    .mapToObj(id -> new Owner(shardId, id)))
            .toList();

    void onStep(Step step) {
        onInput(step);
        step.onOutputs(
                new FillAppliedDecoder(), m -> onFill(m, step.state().orders().find(m.orderId())));
        step.onOutputs(new TradingStateChangedDecoder(), m -> {
            if (m.state() == TradingState.HALTED) {
                count(
                        switch (m.cause()) {
                            case COMMAND -> Event.KILL;
                            case DAILY_LOSS, DRAWDOWN -> Event.LOSS_LIMIT;
                            default -> Event.AUTOMATIC_HALT;
                        },
                        each -> each.isIn(m.scopeKind(), m.scopeId(), world.markets()));
            }
        });
        step.onOutputs(
                new StrategyChangedDecoder(),
                m -> count(
                        m.state() == StrategyState.FAULTED ? Event.STRATEGY_FAULT : Event.STRATEGY_STOP,
                        each -> each.strategyId() == m.strategyId()
                                && (m.state() == StrategyState.FAULTED || m.state() == StrategyState.STOPPED)));
        step.onOutputs(
                new FeedChangedDecoder(),
                m -> count(
                        Event.PRICES_LOST,
                        each -> m.state() == FeedState.STALE
                                && world.market().instrument(each.shardId()) == m.instrumentId()));
        step.onOutputs(
                new LeaseChangedDecoder(),
                m -> count(Event.LEASE_CHANGE, each -> each.isIn(Scope.ACCOUNT, m.accountId(), world.markets())));
        step.onOutputs(new LeaseLeverageDecoder(), m -> count(Event.LEVERAGE_CHANGE, on(m.shardId())));
        step.onOutputs(new LevelChangedDecoder(), _ -> count(Event.LEVEL_RAISE, _ -> true));
    }

    private void onInput(Step step) {
        step.onInput(
                new HaltEntriesDecoder(),
                m -> count(Event.HALT_COMMAND, each -> each.isIn(m.scopeKind(), m.scopeId(), world.markets())));
        step.onInput(
                new TradeCloseRequestedDecoder(),
                m -> count(Event.CLOSE_TRADE, new Owner(m.shardId(), m.strategyId())::equals));
        step.onInput(
                new PositionAssignedDecoder(),
                m -> count(Event.ASSIGNMENT, new Owner(m.shardId(), m.fromStrategyId())::equals));
        step.onInput(
                new StrategyCommandDecoder(),
                m -> count(
                        Event.EXIT_COMMAND,
                        each -> each.strategyId() == m.strategyId()
                                && m.action().name().endsWith("EXIT")));
        step.onInput(new FundingReportDecoder(), m -> count(Event.FUNDING, on(m.shardId())));
        step.onInput(
                new TransferReportDecoder(),
                m -> count(
                        Event.WITHDRAWAL,
                        each -> each.isIn(Scope.ACCOUNT, m.accountId(), world.markets())
                                && TradedWorld.base(each.shardId()).equals(m.asset())));
        step.onInput(
                new ScopeRetiredDecoder(),
                m -> count(
                        Event.OTHER_PAIR_RETIRED,
                        each -> m.scopeKind() == Scope.SHARD && each.shardId() != m.scopeId()));
        step.onInput(new PairsSelectedDecoder(), m -> {
            final Set<Integer> selected = new HashSet<>();
            m.shards().forEach(each -> selected.add(each.shardId()));
            count(
                    Event.PAIR_DROPPED,
                    each -> each.strategyId() == m.strategyId()
                            && m.candidates() > 0
                            && !selected.contains(each.shardId()));
        });
    }

    private void onFill(FillAppliedDecoder fill, @Nullable SyntheticOrder order) {
        final Predicate<Owner> isChanged = each -> pnl.units(each) != pnl.unitsBefore(each);
        if (fills.of(fill).feeAsset().equals(FeeCoin.ASSET)) {
            count(Event.THIRD_ASSET_FEE, isChanged);
        }
        final long heldUnits = OWNERS.stream()
                .filter(on(fill.shardId()))
                .mapToLong(pnl::unitsBefore)
                .sum();
        if (order == null) {
            count(fill.fillOrigin() == FillOrigin.ORDER ? Event.OUTSIDE_TRADE : Event.LIQUIDATION, isChanged);
        } else if (order.isBackstop()) {
            count(Event.BACKSTOP_FILL, isChanged);
        } else if (order.role() == OrderRole.STOP || order.role() == OrderRole.TARGET) {
            count(order.role() == OrderRole.STOP ? Event.STOP_FILL : Event.TAKE_PROFIT_FILL, isChanged);
        } else if (order.ownerId() == ANY
                && order.terms().isReduceOnly()
                && order.terms().isImmediate()) {
            count(Event.CLOSE_SHARD, isChanged);
        } else if (order.ownerId() == ANY
                && TradedWorld.isSpot(fill.shardId())
                && order.side().sign() < 0
                && fills.of(fill).units() > heldUnits) {
            count(Event.OWN_COINS_SOLD, isChanged);
        }
    }

    /** For an event that has no step. */
    void countForAll(Event event) {
        count(event, _ -> true, pnl::units);
    }

    private void count(Event event, Predicate<Owner> isConcerned) {
        count(event, isConcerned, pnl::unitsBefore);
    }

    private void count(Event event, Predicate<Owner> isConcerned, ToLongFunction<Owner> units) {
        final long stepUnits = world.settings().rules().stepLots() * TradedWorld.UNITS_PER_LOT;
        OWNERS.stream()
                .filter(each -> Math.abs(units.applyAsLong(each)) >= stepUnits && isConcerned.test(each))
                .forEach(each -> observer.onEncounter(new Encounter(event, kind(each.strategyId()))));
    }

    private static Predicate<Owner> on(int shardId) {
        return each -> each.shardId() == shardId;
    }

    private static OwnerKind kind(int id) {
        return switch (id) {
            case SyntheticOrder.NO_STRATEGY -> OwnerKind.OPERATOR;
            case Traders.BOT -> OwnerKind.BOT;
            case Traders.HOOK -> OwnerKind.HOOK;
            default -> Traders.PORTFOLIOS.contains(id) ? OwnerKind.PORTFOLIO : OwnerKind.TICK;
        };
    }
}
