package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.hedge.DayStartFills;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.order.OrderListener;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.SharedLeverage;
import org.jspecify.annotations.Nullable;

/** The in-memory bus: brings what happens to the strategies that asked for it, in the order of their numbers. */
public final class StrategyRuntime implements OrderListener {

    private final EngineClock clock;
    private final Levels levels;
    private final Outputs out;
    private final StrategyTraces traces = new StrategyTraces();
    private final PortfolioAgenda agenda = new PortfolioAgenda();
    private final StrategyCalls calls = new StrategyCalls();
    private final StrategyRegistry registry;
    private final Hedges hedges;
    private final DayStartFills dayStarts;
    private final Slots<StrategySlot> strategies;
    private TimerPrices timerPrices = TimerPrices.LIVE;
    private int newFaults;

    public StrategyRuntime(
            Limits limits,
            Levels levels,
            EngineClock clock,
            Timers timers,
            SyntheticOrders orders,
            Proposals proposals,
            DayStartFills dayStarts,
            Outputs out,
            StrategyFactory factory) {
        this.clock = clock;
        this.levels = levels;
        this.dayStarts = dayStarts;
        this.out = out;
        hedges = new Hedges(clock, timers, levels);
        registry = new StrategyRegistry(
                limits,
                levels,
                factory,
                traces,
                calls,
                agenda,
                (id, shards) -> new StrategyContext(
                        id,
                        new PortfolioHost(id, shards, levels, clock, orders, agenda, traces, out, hedges),
                        levels,
                        clock,
                        timers,
                        orders,
                        proposals,
                        traces));
        strategies = registry.strategies();
    }

    /** From now on it is shown why strategies trade, and why not: for replays and backtests. */
    public void attach(StrategyTrace trace, RiskEngine risk) {
        traces.attach(trace, (shard, strategyId) -> risk.closed(shard, strategyId));
    }

    /**
     * Adds a strategy, stopped. The same definition again changes nothing. A stopped strategy can be replaced by another version of
     * itself, which keeps its parameters. A portfolio strategy can be replaced in any state, also with other shards, and keeps more.
     */
    public RejectReason define(int strategyId, String kind, String name, Slots<Shard> shards) {
        final StrategySlot before = strategies.find(strategyId);
        final RejectReason reason = registry.define(strategyId, kind, name, shards);
        final StrategySlot after = strategies.find(strategyId);
        if (before != null && after != null && after != before && (after.portfolio() != null || before.isRetired())) {
            out.strategyChanged(after);
        }
        return reason;
    }

    /** The caller has checked that it is stopped, and has no position or order. */
    public void retire(StrategySlot slot) {
        out.strategyChanged(registry.retire(slot));
    }

    public RejectReason setParameter(int strategyId, String name, long value) {
        final StrategySlot slot = strategies.find(strategyId);
        if (slot == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final Slots<Parameter> parameters = slot.context().parameters();
        for (int i = 0; i < parameters.end(); i++) {
            final Parameter parameter = parameters.get(i);
            if (parameter.name().equals(name)) {
                final long oldValue = parameter.get();
                final RejectReason reason = parameter.set(value);
                if (reason == RejectReason.NONE) {
                    out.parameterChanged(strategyId, i, oldValue, value);
                }
                return reason;
            }
        }
        return RejectReason.UNKNOWN_PARAMETER;
    }

    /** Carries out a supervisor's command, but for the cancelling of orders, which is the caller's. */
    public RejectReason command(int strategyId, StrategyAction action) {
        final StrategySlot slot = strategies.find(strategyId);
        if (slot == null || slot.isRetired()) {
            return slot == null ? RejectReason.UNKNOWN_STRATEGY : RejectReason.RETIRED;
        }
        final StrategyState from = slot.state();
        final boolean isPossible = switch (action) {
            case START -> from == StrategyState.STOPPED || from == StrategyState.FAULTED;
            case STOP -> from != StrategyState.STOPPED;
            case PAUSE -> from == StrategyState.RUNNING;
            case RESUME -> from == StrategyState.PAUSED;
            case GRACEFUL_EXIT -> from == StrategyState.RUNNING || from == StrategyState.PAUSED;
            case FORCE_EXIT ->
                from == StrategyState.RUNNING || from == StrategyState.PAUSED || from == StrategyState.EXITING;
        };
        if (!isPossible) {
            return RejectReason.WRONG_STATE;
        }

        switch (action) {
            case STOP -> enter(slot, StrategyState.STOPPED);
            case PAUSE -> enter(slot, StrategyState.PAUSED);
            case START, RESUME -> {
                enter(slot, StrategyState.RUNNING);
                start(slot);
            }
            case GRACEFUL_EXIT -> exit(slot, false);
            case FORCE_EXIT -> exit(slot, true);
        }
        return RejectReason.NONE;
    }

    /** A strategy said that it is done. */
    public void stop(int strategyId) {
        enter(strategies.get(strategyId), StrategyState.STOPPED);
    }

    /** Tracks when the next bar, schedule or retry is due. */
    public PortfolioAgenda agenda() {
        return agenda;
    }

    /** Delivers the bars, schedules and retries that were due first; more may be overdue. */
    public void onDue() {
        final long dueNs = agenda.takeDueNs();
        timerPrices.beforeCallback();
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null) {
                onDue(slot, dueNs);
            }
        }
        timerPrices.afterCallback();
    }

    private void onDue(StrategySlot slot, long dueNs) {
        final StrategyPortfolio portfolio = slot.portfolio();
        try {
            if (slot.isActive()) {
                calls.enter(slot.strategyId(), slot.kind());
            }
            if (portfolio != null) {
                portfolio.advance(dueNs, slot.isActive());
            } else if (slot.isActive()) {
                agenda.expect(slot.context().bars().tell(slot.strategy(), dueNs));
                agenda.expect(slot.context().requests().expire(dueNs));
            }
            calls.leave();
        } catch (RuntimeException | LinkageError e) {
            fault(slot, calls.leave(e));
        }
        if (portfolio != null) {
            agenda.expect(portfolio.nextDueNs(slot.isActive()));
        }
    }

    public void onQuote(int instrumentId) {
        publish(instrumentId, MarketEvent.QUOTE, Side.BUY, 0, 0);
    }

    public void onDepth(int instrumentId) {
        publish(instrumentId, MarketEvent.DEPTH, Side.BUY, 0, 0);
    }

    public void onTrade(int instrumentId, Side aggressor, long priceTicks, long quantityLots) {
        publish(instrumentId, MarketEvent.TRADE, aggressor, priceTicks, quantityLots);
    }

    public void onMark(int instrumentId) {
        publish(instrumentId, MarketEvent.MARK, Side.BUY, 0, 0);
    }

    /** Keeps what was calculated for a strategy, and tells it where it runs. */
    public RejectReason onCalculation(int strategyId, int index, long value, long timeNs) {
        final StrategySlot slot = strategies.find(strategyId);
        if (slot == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final Calculation calculation = slot.context().calculations().find(index);
        if (calculation == null) {
            return RejectReason.UNKNOWN_PARAMETER;
        }
        final RejectReason reason = calculation.set(value, timeNs + clock.aheadNs(), clock.nowNs());
        if (reason == RejectReason.NONE && slot.isActive()) {
            call(slot, calculation, 0, 0, (to, result, _, _) -> to.onCalculation(result));
        }
        return reason;
    }

    @Override
    public void onReleased(SyntheticOrder order) {
        hedges.onReleased(order);
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        order.shard().lostStops().onOrder(order);
        hedges.onOrder(order);
        final PortfolioLeg leg = order.shard().owners().find(order.strategyId());
        if (leg != null) {
            leg.markChanged();
        }
        final StrategySlot slot = active(order.strategyId());
        if (slot != null) {
            slot.rejections().onOrder(order, clock.nowNs());
        }
        call(slot, order, 0, 0, (to, changed, _, _) -> to.onOrder(changed));
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        hedges.onFill(order, priceTicks, quantityLots);
        dayStarts.onFill(order, priceTicks, quantityLots);
        final PortfolioLeg leg = order.shard().owners().find(order.ownerId());
        if (leg != null) {
            leg.trade().onFill(order);
        }
        if (quantityLots > 0) { // a fraction counts once it completes a lot
            call(active(order.strategyId()), order, priceTicks, quantityLots, Strategy::onFill);
        }
    }

    /** It was decided on a proposal. */
    public void onDecided(Proposal proposal, RejectReason reason) {
        traces.decided(proposal, reason);
        if (reason != RejectReason.NONE) {
            proposal.reject(reason);
            final StrategySlot slot = active(proposal.strategyId());
            if (slot != null) {
                slot.rejections().onRejected(proposal, reason, clock.nowNs());
            }
            call(slot, proposal, 0, 0, (to, rejected, _, _) -> to.onRejected(rejected));
        }
    }

    /** Counts a target that is too small for any order as a rejected entry. */
    public void onEntryTooSmall(int strategyId, Shard shard) {
        final StrategySlot slot = active(strategyId);
        if (slot != null) {
            slot.rejections().add(shard, RejectReason.NOTIONAL_BELOW_MINIMUM, clock.nowNs());
        }
    }

    /** Explains to a trace why the engine did not trade a target. */
    public void note(int strategyId, Shard shard, String message) {
        final StrategyTrace trace = traces.trace();
        if (trace != null) {
            trace.onNote(strategyId, shard.shardId(), message);
        }
    }

    public void onTimer(long subject) {
        final StrategySlot slot = active(StrategyTimer.strategyId(subject));
        if (slot != null && slot.context().generation() == StrategyTimer.generation(subject)) {
            timerPrices.beforeCallback();
            call(slot, slot, subject, 0, (to, _, timer, _) -> to.onTimer(StrategyTimer.tag(timer)));
            timerPrices.afterCallback();
        }
    }

    /** Whether a strategy's proposals are to be heard; an operator's always are. */
    public boolean mayPropose(int strategyId) {
        return registry.mayPropose(strategyId);
    }

    /** A strategy that faulted and was not taken yet; null when there is none. */
    public @Nullable StrategySlot takeFaulted() {
        for (int id = 0; newFaults > 0 && id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && slot.hasNewFault()) {
                slot.setNewFault(false);
                newFaults--;
                return slot;
            }
        }
        return null;
    }

    /** @return null for a number that is not defined */
    public @Nullable StrategySlot find(int strategyId) {
        return strategies.find(strategyId);
    }

    /** Every strategy's number is below this. */
    public int end() {
        return strategies.end();
    }

    private @Nullable StrategySlot active(int strategyId) {
        final StrategySlot slot = strategies.find(strategyId);
        return slot != null && slot.isActive() ? slot : null;
    }

    @Nullable
    Subscriptions subscriptions(int instrumentId) {
        return registry.subscriptions(instrumentId);
    }

    void setTimerPrices(TimerPrices prices) {
        timerPrices = prices;
    }

    StrategyTraces traces() {
        return traces;
    }

    void publish(int instrumentId, MarketEvent event, Side side, long priceTicks, long quantityLots) {
        final Subscriptions subscriptions = registry.subscriptions(instrumentId);
        for (int i = 0; subscriptions != null && i < subscriptions.size(); i++) {
            final StrategySlot slot = subscriptions.strategy(i);
            hedges.touch(slot.strategyId(), subscriptions.shard(i));
            if (!MarketEvent.CLOSING_TRADE.equals(event)) { // a candle is one event, traced with its quote
                traces.market(slot, subscriptions.shard(i));
            }
            final StrategyPortfolio portfolio = slot.portfolio();
            if (portfolio != null && MarketEvent.TRADE.equals(event)) {
                portfolio.onTrade(subscriptions.shard(i), priceTicks, quantityLots);
            } else if (portfolio != null && MarketEvent.QUOTE.equals(event)) {
                portfolio.onQuote(subscriptions.shard(i));
            }
            if (slot.isActive()) {
                try {
                    calls.enter(slot.strategyId(), slot.kind());
                    event.tell(slot, subscriptions.shard(i), side, priceTicks, quantityLots);
                    calls.leave();
                } catch (RuntimeException | LinkageError e) {
                    fault(slot, calls.leave(e));
                }
            }
        }
    }

    private void start(StrategySlot slot) {
        final Calculations calculations = slot.context().host().calculations();
        if (calculations != null) {
            calculations.abandonAll();
        }
        slot.context().bars().begin();
        SharedLeverage.dropInherited(slot);
        agenda.expect(0);
        call(slot, slot, 0, 0, (to, _, _, _) -> to.onStart());
    }

    private void exit(StrategySlot slot, boolean force) {
        if (slot.state() != StrategyState.EXITING) {
            enter(slot, StrategyState.EXITING);
            if (levels.has(Behaviour.EXIT_AFTER_PAUSE)) {
                agenda.expect(0); // the schedules and bars of a paused strategy were not on the agenda
            }
        }
        call(slot, slot, 0, 0, (to, _, _, _) -> {
            if (!to.onExit(force)) {
                enter(slot, StrategyState.STOPPED);
            }
        });
    }

    private <T> void call(
            @Nullable StrategySlot slot, T subject, long first, long second, StrategyCalls.Callback<T> callback) {
        if (slot != null) {
            try {
                calls.enter(slot.strategyId(), slot.kind());
                callback.run(slot.strategy(), subject, first, second);
                calls.leave();
            } catch (RuntimeException | LinkageError e) {
                fault(slot, calls.leave(e));
            }
        }
    }

    public StrategyRegistry registry() {
        return registry;
    }

    /** Whether no fault, portfolio or hedged position waits to be handled. */
    public boolean isIdle() {
        return newFaults == 0 && !agenda.hasWork() && !hedges.hasDue();
    }

    public Hedges hedges() {
        return hedges;
    }

    public StrategyCalls calls() {
        return calls;
    }

    /** Stops a strategy because of an error. The caller of {@link #takeFaulted} cancels its orders. */
    public void fault(StrategySlot slot, RuntimeException thrown) {
        traces.thrown(slot.strategyId(), thrown);
        newFaults++;
        slot.setNewFault(true);
        slot.setLastFault(thrown);
        enter(slot, StrategyState.FAULTED);
    }

    private void enter(StrategySlot slot, StrategyState state) {
        if (state == StrategyState.STOPPED || state == StrategyState.FAULTED) {
            slot.context().forget();
        }
        slot.setState(state);
        final StrategyPortfolio portfolio = slot.portfolio();
        if (portfolio != null && !slot.isActive()) {
            portfolio.onInactive();
        }
        out.strategyChanged(slot);
    }
}
