package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.PortfolioListener;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a bot in the engine. It decides nothing itself: {@link BotDesk} applies the decisions of the bot's process to its
 * portfolio, and on that process's replica it passes events to a {@link BotListener}.
 */
public final class BotStrategy implements Strategy, PortfolioListener {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long DAY_NS = 86_400 * SECOND_NS;
    private static final long MAX_CAPITAL_UNITS = 1_000_000_000_000_000_000L;

    /** Snapshots store these values. */
    private static final long WARMING_UP = 0;

    private static final long STARTED = 1;
    private static final long EXITING = 2;

    private final StrategyContext context;
    private final StrategyPortfolio portfolio;
    private final Slots<PortfolioLeg> legsByShard = new Slots<>();
    private final Parameter maxSignalAgeNs;
    private final Parameter heartbeatTimeoutNs;
    private final long[] phase;
    private final long[] startedNs;
    private final long[] isDroppingSignals;
    private final BotLease lease;
    private final BotCheckpoint checkpoint;
    private final StagedDecision staged;
    private final OrderKeys keys;
    private final DecisionExecutor executor;
    private BotListener listener = BotListener.NONE;

    /** From the last decision, for the headline. No decision depends on them, so snapshots leave them out. */
    private BotRestriction restriction = BotRestriction.NONE;

    private boolean isBehind;

    /** @throws RuntimeException if the kind is malformed, or the shards cannot form a portfolio */
    public BotStrategy(String kind, StrategyContext context) {
        this.context = context;
        portfolio = context.host().open(context.parameter("capital:dec", 0, 0, MAX_CAPITAL_UNITS), this);
        final BotKind.Frame[] frames = BotKind.frames(kind);
        for (BotKind.Frame frame : frames) {
            portfolio.addPeriod(frame.lengthNs(), frame.warmup()).keep(frame.keep());
        }
        portfolio.allocateBars();
        for (PortfolioLeg leg : portfolio.legs()) {
            legsByShard.put(leg.shard().shardId(), leg);
        }
        final long shortestBarNs = frames.length == 0 ? 0 : portfolio.periods()[frames.length - 1].lengthNs();
        maxSignalAgeNs = context.parameter(
                "maxSignalAgeNs", Math.clamp(shortestBarNs, 5 * SECOND_NS, 60 * SECOND_NS), 1, DAY_NS);
        heartbeatTimeoutNs = context.parameter("heartbeatTimeoutNs", 10 * SECOND_NS, 3 * SECOND_NS, DAY_NS);
        final StateBlocks blocks = portfolio.blocks();
        phase = blocks.declare("the phase", 1);
        startedNs = blocks.declare("the time of the bot's start", 1);
        isDroppingSignals = blocks.declare("whether the bot's last signal was stale", 1);
        lease = new BotLease(blocks, context);
        checkpoint = new BotCheckpoint(blocks);
        staged = new StagedDecision(blocks);
        keys = new OrderKeys(blocks);
        executor = new DecisionExecutor(this, staged, new IntentExecutor(context, keys, this::reject), context);
    }

    /** Null for no strategy, or for one that is not a bot. */
    public static @Nullable BotStrategy of(@Nullable StrategySlot slot) {
        return slot != null && slot.strategy() instanceof BotStrategy bot ? bot : null;
    }

    /** For replicas. The listener is not part of the state, and is lost when the bot is redefined. */
    public void listen(BotListener newListener) {
        listener = newListener;
    }

    public StrategyPortfolio portfolio() {
        return portfolio;
    }

    public BotLease lease() {
        return lease;
    }

    public BotCheckpoint checkpoint() {
        return checkpoint;
    }

    /** Whether {@link BotListener#onStart} was due since the last start, and no exit has been requested. */
    public boolean isStarted() {
        return phase[0] == STARTED;
    }

    /** Whether it has never been started, and so cannot have been stopped by an operator. */
    public boolean isNew() {
        return startedNs[0] == 0;
    }

    /** Whether its process is still loading its history, and will then start it. */
    public boolean awaitsFirstStart() {
        return lease.isOnline() && isNew();
    }

    public BotRestriction restriction() {
        return restriction;
    }

    /** Whether the holder of the lease has not responded yet, or responds to events whose signals are stale. */
    public boolean isCatchingUp() {
        return lease.sequence() == 0 || isBehind;
    }

    void onResponse(DecisionPart part) {
        restriction = part.restriction();
        isBehind = part.eventTimeNs() < context.nowNs() - maxSignalAgeNs.get();
    }

    StagedDecision staged() {
        return staged;
    }

    /** @throws IllegalArgumentException for a shard that the bot does not trade */
    PortfolioLeg leg(int shardId) {
        final PortfolioLeg leg = legsByShard.find(shardId);
        if (leg == null) {
            throw new IllegalArgumentException("the bot does not trade shard " + shardId);
        }
        return leg;
    }

    /** Executes the staged intents of a running bot. A signal from before its start is stale too. */
    void execute(long eventTimeNs) {
        if (portfolio.rules().pairs().exists()) {
            staged.retain(legsByShard); // the bot may have decided before its pair list removed a shard
        }
        executor.validate();
        final boolean isStale = eventTimeNs < Math.max(startedNs[0], context.nowNs() - maxSignalAgeNs.get());
        final boolean hasDropped = executor.execute(isStale);
        if (hasDropped && isDroppingSignals[0] == 0) {
            report(AnomalyKind.STALE_SIGNAL, context.nowNs() - eventTimeNs);
        }
        isDroppingSignals[0] = hasDropped || (isStale && isDroppingSignals[0] != 0) ? 1 : 0;
    }

    void reject(PortfolioLeg leg, long key, String reason, String explanation) {
        final StrategyTrace trace = context.host().trace();
        if (trace != null) {
            trace.onNote(portfolio.strategyId(), leg.shard().shardId(), explanation);
        }
        listener.onRejected(leg, key, reason);
    }

    /** Returns the new deadline. */
    long onHeartbeat(long sessionId) {
        lease.renew(sessionId, context.nowNs() + heartbeatTimeoutNs.get());
        return lease.deadlineNs();
    }

    /** Cancels the limit orders. Exits wait in the engine and stay, and a target that was accepted is still reached or times out. */
    void goOffline() {
        lease.expire();
        context.host().outputs().botLeaseChanged(portfolio.strategyId(), lease);
        for (PortfolioLeg leg : portfolio.legs()) {
            leg.requestCancelUntimed();
        }
    }

    private void report(AnomalyKind kind, long detail) {
        context.host().outputs().anomaly(kind, context.shard().shardId(), 0, portfolio.strategyId(), detail);
    }

    /** Returns whether the bot receives events. */
    private boolean enter() {
        for (int i = 0; phase[0] == WARMING_UP && i < portfolio.legs().length; i++) {
            if (portfolio.legs()[i].isWarm()) {
                phase[0] = STARTED;
                listener.onStart();
            }
        }
        return isStarted();
    }

    @Override
    public void onStart() {
        phase[0] = WARMING_UP;
        startedNs[0] = context.nowNs();
        keys.removeEnded(context);
        enter();
    }

    @Override
    public void onQuote(Shard shard) {
        final PortfolioLeg leg = leg(shard.shardId());
        if (enter() && leg.isWarm()) {
            listener.onQuote(leg);
        }
    }

    @Override
    public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
        final PortfolioLeg leg = leg(shard.shardId());
        if (enter() && leg.isWarm()) {
            listener.onTrade(leg, aggressor, priceTicks, quantityLots);
        }
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        final PortfolioLeg leg = legsByShard.find(order.shard().shardId());
        if (leg != null && enter()) {
            listener.onOrder(leg, order, keys.keyOf(order.orderId()));
        }
        if (order.isEnded()) {
            keys.remove(order.orderId());
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        final PortfolioLeg leg = legsByShard.find(order.shard().shardId());
        if (leg != null && enter()) {
            listener.onFill(leg, order, keys.keyOf(order.orderId()), priceTicks, quantityLots);
        }
    }

    @Override
    public void onRejected(Proposal proposal) {
        if (proposal.kind() != Proposal.Kind.SUBMIT) {
            return;
        }
        if (enter()) {
            listener.onRejected(
                    leg(proposal.shard().shardId()),
                    keys.keyOf(proposal.orderId()),
                    proposal.rejection().name());
        }
        keys.remove(proposal.orderId());
    }

    @Override
    public boolean onExit(boolean force) {
        phase[0] = EXITING;
        portfolio.closeAll();
        return true;
    }

    @Override
    public void beforeBars() {}

    @Override
    public void onBars(int closedPeriods) {
        if (enter() && areBarsCurrent(portfolio, context.nowNs())) {
            listener.onBars();
        }
    }

    /** Bars that closed during an outage of the cluster are history, not signals. */
    public static boolean areBarsCurrent(StrategyPortfolio portfolio, long nowNs) {
        boolean isCurrent = true;
        for (BarPeriod period : portfolio.periods()) {
            isCurrent &= nowNs - period.openNs() < period.lengthNs();
        }
        return isCurrent;
    }

    @Override
    public long nextScheduleNs() {
        return lease.deadlineNs();
    }

    /** The heartbeat is overdue. */
    @Override
    public void onSchedule() {
        report(AnomalyKind.BOT_OFFLINE, 0);
        goOffline();
    }
}
