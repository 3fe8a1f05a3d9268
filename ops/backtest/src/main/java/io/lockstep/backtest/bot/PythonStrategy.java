package io.lockstep.backtest.bot;

import io.lockstep.backtest.cell.BarsOnly;
import io.lockstep.backtest.cell.TradeDetails;
import io.lockstep.python.BacktestBars;
import io.lockstep.python.BotEvents;
import io.lockstep.python.BotException;
import io.lockstep.python.BotSpec;
import io.lockstep.python.OrderPlan;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.bot.IntentExecutor;
import io.lockstep.statemachine.engine.bot.OrderKeys;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a bot as a portfolio strategy of a backtest. Virtual time stands still while the bot decides. */
final class PythonStrategy implements Strategy, PortfolioListener, BarsOnly, TradeDetails {
    private record Rejection(PortfolioLeg leg, long key, String reason) {}

    private static final long MAX_CAPITAL_UNITS = 1_000_000_000_000_000_000L;
    private static final int CHECKPOINT_EVERY = 1_024;

    private final StrategyContext context;
    private final Decider decider;
    private final StrategyPortfolio portfolio;
    private final List<Parameter> parameters;
    private final BotEvents events;
    private final IntentApplier intents;
    private final OrderKeys keys = new OrderKeys(new StateBlocks());
    private final List<Rejection> rejections = new ArrayList<>();
    private @Nullable BacktestBars collected;
    private @Nullable OrderPlan plan;
    private boolean isStarted;
    private boolean continuesLive;
    private boolean resumes;
    private long requests;
    private int positions;

    PythonStrategy(StrategyContext context, BotSpec spec, Decider decider) {
        this.context = context;
        this.decider = decider;
        portfolio = context.host().open(context.parameter("capital:dec", 0, 0, MAX_CAPITAL_UNITS), this);
        parameters = spec.params().stream()
                .map(each -> context.parameter(each.engineName(), each.initial(), each.min(), each.max()))
                .toList();
        spec.timeframes()
                .forEach(each ->
                        portfolio.addPeriod(each.lengthNs(), each.warmup()).keep(each.keep()));
        portfolio.allocateBars();
        events = new BotEvents(spec, portfolio);
        intents = new IntentApplier(context, portfolio, new IntentExecutor(context, keys, this::onIntentRejected));
    }

    private void onIntentRejected(PortfolioLeg leg, long key, String reason, String explanation) {
        intents.log(leg.index(), key == 0 ? explanation : "limit " + explanation);
        if (events.wants(BotSpec.Callback.REJECTED)) {
            rejections.add(new Rejection(leg, key, reason));
        }
    }

    /** Makes this strategy collect its bars instead of starting the bot. */
    BacktestBars collectBars() {
        collected = new BacktestBars(portfolio);
        return collected;
    }

    /** Continues a live bot from its checkpoint; without {@code on_start} if it resumes. */
    void restore(byte[] checkpoint, boolean isResumed) {
        events.restore(checkpoint);
        continuesLive = true;
        resumes = isResumed;
    }

    /** Starts the bot once it is warm, and returns whether it has started. */
    private boolean start() {
        if (collected != null) {
            collected.collect();
        } else if (!isStarted && events.isWarm()) {
            isStarted = true;
            for (int i = 0; i < parameters.size(); i++) {
                events.param(i, parameters.get(i).get());
            }
            addView();
            if (resumes) {
                events.resume(context.nowNs());
            } else {
                events.start(context.nowNs());
            }
            decide();
            requestPlan();
        }
        return isStarted;
    }

    private void requestPlan() {
        try {
            plan = plan == null ? decider.plan(portfolio) : plan;
        } catch (BotException e) {
            throw new BotFailure(e);
        }
    }

    @Override
    public boolean ignoresCloses() {
        return collected != null
                || (isStarted && !events.wants(BotSpec.Callback.QUOTE) && !events.wants(BotSpec.Callback.TRADE));
    }

    /** Prepares a callback, and returns whether the bot has it. */
    private boolean enter(BotSpec.Callback callback) {
        if (!start() || !events.wants(callback)) {
            return false;
        }
        addView();
        return true;
    }

    private void addView() {
        if (decider.needsView()) {
            events.view();
        }
    }

    /** What is rejected during {@code on_rejected} waits for the next event, because a bot that retries there would stop the clock. */
    private void decide() {
        request();
        if (!rejections.isEmpty()) {
            addView();
            rejections.forEach(each -> events.rejected(context.nowNs(), each.leg(), each.key(), each.reason()));
            rejections.clear();
            request();
        }
    }

    private void request() {
        if (!events.hasCallbacks()) {
            return;
        }
        requests++;
        if (requests % CHECKPOINT_EVERY == 0 || Long.bitCount(requests) == 1) {
            events.checkpoint();
        }
        try {
            decider.decide(events, intents);
        } catch (BotException e) {
            throw new BotFailure(e);
        }
    }

    private PortfolioLeg leg(Shard shard) {
        return Objects.requireNonNull(shard.owners().find(portfolio.strategyId()));
    }

    @Override
    public void onStart() {
        isStarted = false;
        keys.removeEnded(context);
        start();
    }

    @Override
    public void onQuote(Shard shard) {
        if (enter(BotSpec.Callback.QUOTE) && leg(shard).isWarm()) {
            events.quote(context.nowNs(), leg(shard));
            decide();
        }
    }

    @Override
    public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
        if (enter(BotSpec.Callback.TRADE) && leg(shard).isWarm()) {
            events.trade(context.nowNs(), leg(shard), aggressor, priceTicks, quantityLots);
            decide();
        }
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        if (enter(BotSpec.Callback.ORDER)) {
            events.order(context.nowNs(), leg(order.shard()), order, keys.keyOf(order.orderId()));
            decide();
        }
        if (order.isEnded()) {
            keys.remove(order.orderId());
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        if (enter(BotSpec.Callback.FILL)) {
            final long key = keys.keyOf(order.orderId());
            events.fill(context.nowNs(), leg(order.shard()), order, key, priceTicks, quantityLots);
            decide();
        }
    }

    @Override
    public void onRejected(Proposal proposal) {
        if (proposal.kind() != Proposal.Kind.SUBMIT) {
            return;
        }
        final long key = keys.keyOf(proposal.orderId());
        keys.remove(proposal.orderId());
        if (enter(BotSpec.Callback.REJECTED)) {
            events.rejected(
                    context.nowNs(),
                    leg(proposal.shard()),
                    key,
                    proposal.rejection().name());
            decide();
        }
    }

    @Override
    public void beforeBars() {}

    @Override
    public void onBars(int closedPeriods) {
        if (!start() || (continuesLive && !BotStrategy.areBarsCurrent(portfolio, context.nowNs()))) {
            return;
        }
        if (intents.skipsUntilNs() != 0) {
            closeIfDue(closedPeriods);
            return;
        }
        if (plan == null) {
            enter(BotSpec.Callback.BAR);
            events.bars(context.nowNs()); // also without a callback, because others read the history
            decide();
            return;
        }
        try {
            plan.deliver(closedPeriods, context.nowNs(), intents);
        } catch (BotException e) {
            throw new BotFailure(e);
        }
    }

    /** A position that has ended without a callback, as by a liquidation, also wakes the bot. */
    private void closeIfDue(int closedPeriods) {
        final int shortest = portfolio.periods().length - 1;
        final BarPeriod period = portfolio.periods()[shortest];
        if ((closedPeriods & (1 << shortest)) == 0 || context.nowNs() - period.openNs() >= period.lengthNs()) {
            return;
        }
        final int before = positions;
        positions = 0;
        for (final PortfolioLeg leg : portfolio.legs()) {
            positions += leg.side() == 0 ? 0 : 1;
        }
        if (period.openNs() >= intents.skipsUntilNs() || positions != before) {
            addView();
            events.close(context.nowNs(), period.openNs());
            decide();
        }
    }

    @Override
    public double leverage(int shardId) {
        return intents.leverageOf(shardId);
    }

    @Override
    public String takeExitTag(int shardId) {
        return intents.takeExitTag(shardId);
    }

    @Override
    public long nextScheduleNs() {
        return intents.wakeNs();
    }

    @Override
    public void onSchedule() {
        if (enter(BotSpec.Callback.TIMER)) {
            events.time(context.nowNs());
            decide();
        }
    }
}
