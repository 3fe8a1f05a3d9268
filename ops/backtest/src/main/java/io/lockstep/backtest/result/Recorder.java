package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Latest;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.EventSink;
import io.lockstep.backtest.cell.Faults;
import io.lockstep.events.decode.ExecutionDecoder;
import io.lockstep.events.decode.ExecutionListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.RecentSignals;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Records the engine's decisions and outputs: the order funnel, fills and trades. */
final class Recorder implements EventSink, ExecutionListener, SignalTrace {
    private static final double UNITS = 1e8;

    /** Fees and rounding may cut a purchase by this fraction of its target without a warning. */
    private static final double TOLERATED_SHORTFALL = 0.05;

    /** An attempt that was sent to the venue. */
    private static final class Sent {
        private int shardId;
        private int attempt;
        private long twiceMidTicks;
        private boolean isLimit;
        private boolean isAccepted;
        private boolean isFilled;
    }

    /** A shard's running totals in the ledger. */
    private record Booked(long realisedUnits, long feesUnits, long fundingUnits) {
        static final Booked NOTHING = new Booked(0, 0, 0);
    }

    /** Why an order was proposed: all signals with their values, and the first one's name or text. */
    private record OrderReason(String text, String tag) {
        static final OrderReason NONE = new OrderReason("", "");
    }

    private final Funnel funnel = new Funnel();
    private final Dealing dealing = new Dealing();
    private final Incidents incidents = new Incidents();
    private final Trades trades;
    private final HedgedTrades hedges;
    private final MarkOuts markOuts;
    private final TradeLabels labels;
    private final Latest<Sent> sent = new Latest<>();
    private final Latest<OrderReason> reasons = new Latest<>();
    private final StringBuilder text = new StringBuilder();
    private final RecentSignals signals = new RecentSignals();
    private final Slots<Explanation> explanations = new Slots<>();
    private final Slots<Booked> booked = new Slots<>();
    private final ExecutionDecoder decoder = new ExecutionDecoder(this);
    private final Cell cell;
    private final EngineState engine;
    private final Valuation valuation;
    private final Days days;
    private final ShardLabels names;
    private boolean hasBegun;
    private boolean isSettling;

    // The fill whose position change comes next; fillLots is 0 if there is none.
    private long fillLots;
    private long fillTicks;
    private long fillOrderId;
    private boolean isFillMaker;
    private boolean areAllTakers;
    private boolean isFillForced;

    Recorder(Cell cell, Valuation valuation, Days days, TradeLabels labels, Consumer<Trade> closedTrades) {
        this.labels = labels;
        this.cell = cell;
        engine = cell.engine();
        this.valuation = valuation;
        this.days = days;
        names = new ShardLabels(engine);
        hedges = new HedgedTrades(engine, valuation);
        markOuts = new MarkOuts(id -> engine.shards().get(id).book().twiceMidTicks() / 2.0);
        trades = new Trades(valuation, days, closedTrades.andThen(labels::onClosed));
        for (int id = 0; id < engine.strategies().end(); id++) {
            final StrategySlot strategy = engine.strategies().find(id);
            if (strategy != null) {
                explanations.put(id, new Explanation());
                funnel.addStrategy(id, strategy.context().shard().shardId());
            }
        }
    }

    /** Market events and proposals are counted from now on. */
    void begin() {
        hasBegun = true;
    }

    void countAllAsTakers() {
        areAllTakers = true;
    }

    void setSettling(boolean value) {
        isSettling = value;
    }

    Incidents incidents() {
        return incidents;
    }

    private String symbol(int shardId) {
        return names.of(shardId);
    }

    Funnel funnel() {
        return funnel;
    }

    Dealing dealing() {
        return dealing;
    }

    HedgedTrades hedges() {
        return hedges;
    }

    MarkOuts markOuts() {
        return markOuts;
    }

    Trades trades() {
        return trades;
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason gate) {
        explanations.get(strategyId).complete();
        if (hasBegun) {
            funnel.onMarketEvent(gate);
            if (gate == RejectReason.HALTED) {
                onHalted(shardId);
            }
        }
    }

    private void onHalted(int shardId) {
        final RiskScope total = engine.scopes().total();
        if (total.cause() != StateCause.DAILY_LOSS) {
            incidents.onHalt(nowNs(), symbol(shardId), "a risk limit or a safety check was breached");
        } else if (Supervision.resumesAtMidnight(engine, total)) {
            incidents.onDailyHalt(nowNs());
        } else {
            incidents.onHalt(nowNs(), "the cell", "cell.daily-loss was exceeded, and cell.resume-next-day is off");
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        if (hasBegun) {
            funnel.onReason(strategyId, name, value, threshold);
            explanations.get(strategyId).add(nowNs(), name, value);
        }
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        if (!hasBegun || proposal.kind() != Proposal.Kind.SUBMIT) {
            return;
        }
        funnel.onWanted(proposal.strategyId(), nowNs(), reason);
        checkTarget(proposal, reason);
        final Explanation explanation = explanations.find(proposal.strategyId());
        if (explanation != null) {
            explanation.complete();
            if (reason == RejectReason.NONE) {
                reasons.put(proposal.orderId(), reasonOf(proposal, explanation));
            }
        }
    }

    private void checkTarget(Proposal proposal, RejectReason reason) {
        final PortfolioLeg leg =
                proposal.strategyId() < 0 ? null : proposal.shard().owners().find(proposal.strategyId());
        final OrderType type = proposal.terms().type();
        if (leg == null
                || (type != OrderType.MARKET
                        && !(type == OrderType.LIMIT && leg.target().limit().isSet()))) {
            return;
        }
        final Target target = leg.target();
        final int shardId = proposal.shard().shardId();
        final long missingLots = target.value() - leg.lots() - proposal.terms().quantityLots();
        if (reason != RejectReason.NONE && reason != RejectReason.HALTED) {
            incidents.onMissedTarget(
                    nowNs(), symbol(shardId), "the order of a target was rejected: " + reason.meaning());
        } else if (target.kind() == Target.Kind.WEIGHTED_LOTS
                && target.isLastOrder()
                && missingLots > TOLERATED_SHORTFALL * Math.abs(target.value())) {
            incidents.onMissedTarget(
                    nowNs(), symbol(shardId), "target reduced to the free cash: spot weights must add up to 1 or less");
        }
    }

    private OrderReason reasonOf(Proposal proposal, Explanation explanation) {
        text.setLength(0);
        explanation.appendTo(text, nowNs());
        String tag = explanation.firstName(nowNs());
        if (!proposal.terms().type().isTriggered()) { // exits have no signals of their own
            final List<Signal> recent =
                    signals.of(proposal.strategyId(), proposal.shard().shardId(), nowNs());
            for (int i = 0; i < recent.size(); i++) {
                tag = tag.isEmpty() ? recent.get(i).name() : tag;
                text.append(text.isEmpty() ? "" : ", ").append(recent.get(i).text());
            }
        }
        return new OrderReason(text.toString(), tag);
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        if (hasBegun) {
            funnel.signals().add(name, value, relation, threshold);
            signals.add(strategyId, shardId, nowNs(), name, value, relation, threshold);
        }
    }

    @Override
    public void onLog(int strategyId, int shardId, String message) {
        if (hasBegun) {
            funnel.signals().log(nowNs(), shardId == Shard.NONE ? "" : names.of(shardId), message);
            signals.add(strategyId, shardId, nowNs(), message, 0, null, 0);
        }
    }

    /** A blocked hedged position retries each minute, but candles give it prices only at their closes. */
    private boolean isBetweenCloses(String message) {
        return markOuts.hasCandles()
                && message.startsWith("the hedged position waits ")
                && message.endsWith(RejectReason.STALE_VALUATION.meaning());
    }

    @Override
    public void onNote(int strategyId, int shardId, String message) {
        if (hasBegun && !isBetweenCloses(message)) {
            funnel.signals().log(nowNs(), names.of(shardId), message);
            signals.addNote(strategyId, shardId, nowNs(), message);
            if (message.startsWith("target dropped: ") || message.startsWith("target not traded: ")) {
                incidents.onMissedTarget(nowNs(), symbol(shardId), message);
            } else if (message.startsWith("limit order not filled: ")) {
                incidents.onLimitExpired();
            }
        }
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        funnel.onThrown(thrown);
        incidents.onHalt(nowNs(), "strategy " + strategyId, "it threw " + Faults.text(thrown));
    }

    private long nowNs() {
        return engine.clock().nowNs();
    }

    @Override
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        decoder.onOutput(templateId, buffer, offset);
    }

    @Override
    public void onAttemptSent(int shardId, long orderId, int attempt, long priceTicks, long quantityLots) {
        final Shard shard = engine.shards().get(shardId);
        final Sent now = new Sent();
        now.shardId = shardId;
        now.attempt = attempt;
        now.isLimit = priceTicks > 0;
        now.twiceMidTicks = shard.book().twiceMidTicks();
        sent.put(orderId, now);
        funnel.onSent();
        hedges.onOrderSent(shard);

        dealing.onSent(value(shardId, priceTicks > 0 ? priceTicks : now.twiceMidTicks / 2, quantityLots));
    }

    /** In the reporting asset. */
    private double value(int shardId, long priceTicks, long lots) {
        final long units = engine.shards().get(shardId).instrument().notionalUnits(priceTicks, lots);
        return valuation.convert(shardId, units) / UNITS;
    }

    @Override
    public void onAttemptUpdated(long orderId, int attempt, OrderState state, long filledLots, int venueCode) {
        final Sent of = sent.get(orderId);
        if (of == null || of.attempt != attempt) {
            return;
        }

        if (state == OrderState.REJECTED) {
            funnel.onVenueRefusal(nowNs(), venueCode);
        } else if (state == OrderState.NOT_SENT) {
            funnel.onNotSent(nowNs());
            incidents.onMissedTarget(
                    nowNs(),
                    symbol(of.shardId),
                    "order not sent: it needs more "
                            + engine.shards().get(of.shardId).instrument().settleAsset()
                            + " than the venue reports as available, or failed another check of the gateway");
        } else if (state != OrderState.PENDING && !of.isAccepted) {
            of.isAccepted = true;
            funnel.onAccepted();
        }
        if (filledLots > 0 && !of.isFilled) {
            of.isFilled = true;
            funnel.onFilled();
            if (of.isLimit) {
                incidents.onLimitFilled();
            }
        }
        if (state.isFinal() && filledLots == 0 && hasExpired(orderId)) {
            incidents.onLimitExpired();
        }
        if (state == OrderState.FILLED && isComplete(orderId)) {
            // Entries that outlive their orders would be copied by every garbage collection.
            sent.remove(orderId);
            reasons.remove(orderId);
        }
    }

    /** Whether a good-till-date order has reached its date. The timeout of a target is logged instead. */
    private boolean hasExpired(long orderId) {
        final SyntheticOrder order = engine.orders().find(orderId);
        return order != null && order.hasExpired();
    }

    private boolean isComplete(long orderId) {
        final SyntheticOrder order = engine.orders().find(orderId);
        return order == null || (order.leavesLots() <= 0 && order.goal() != SyntheticOrder.Goal.REPLACE);
    }

    @Override
    public void onFill(
            int shardId, long orderId, long signedLots, long priceTicks, Liquidity liquidity, FillOrigin origin) {
        fillLots = signedLots;
        fillTicks = priceTicks;
        fillOrderId = orderId;
        isFillMaker = liquidity == Liquidity.MAKER && !areAllTakers;
        isFillForced = origin != FillOrigin.ORDER;
        if (origin == FillOrigin.SETTLEMENT) {
            incidents.onIsolatedLiquidation(nowNs(), symbol(shardId));
        } else if (isFillForced) {
            incidents.onHalt(nowNs(), symbol(shardId), "the position was liquidated");
        }
    }

    /** The engine reports the position after each fill and each funding payment. */
    @Override
    public void onPositionUpdated(
            int shardId, long positionLots, long realisedUnits, long feesUnits, long fundingUnits) {
        final Booked now = new Booked(realisedUnits, feesUnits, fundingUnits);
        final Booked before = Objects.requireNonNullElse(booked.find(shardId), Booked.NOTHING);
        booked.put(shardId, now);
        trades.onFunding(shardId, now.fundingUnits - before.fundingUnits);
        if (fillLots != 0) {
            final OrderReason reason = reasons.getOrDefault(fillOrderId, OrderReason.NONE);
            if (Long.signum(positionLots - fillLots) == -Long.signum(fillLots)) {
                labels.onReduced(shardId, reason.tag());
            }
            record(new Fill(
                    shardId,
                    nowNs(),
                    fillOrderId,
                    fillLots,
                    fillTicks,
                    isFillMaker,
                    now.feesUnits - before.feesUnits,
                    now.realisedUnits - before.realisedUnits,
                    positionLots,
                    exitType(),
                    reason.text()));
            fillLots = 0;
        }
    }

    private ExitType exitType() {
        if (isFillForced) {
            return ExitType.LIQUIDATION;
        } else if (isSettling) {
            return ExitType.DELISTING;
        }
        final SyntheticOrder order = engine.orders().find(fillOrderId);
        return order == null ? ExitType.SIGNAL : ExitType.of(order);
    }

    private void record(Fill executed) {
        final Sent of = sent.get(executed.orderId());
        final double value = value(executed.shardId(), executed.priceTicks(), Math.abs(executed.lots()));
        // No order could have traded at the close, so the gap to the open is no slippage.
        final long gapTicks = cell.openGapTicks(
                engine.shards().get(executed.shardId()).instrument().instrumentId());
        dealing.onFill(executed, value, of == null ? 0 : of.twiceMidTicks / 2.0 + gapTicks);
        days.onFill(executed.timeNs(), value);
        trades.onFill(executed);
        hedges.onFill(executed, gapTicks);
        markOuts.onFill(executed, value);
        if (executed.positionLots() != 0
                && Long.signum(executed.positionLots()) != Long.signum(executed.positionLots() - executed.lots())) {
            final Shard shard = engine.shards().get(executed.shardId());
            final SyntheticOrder order = engine.orders().find(executed.orderId());
            labels.onOpened(
                    shard,
                    order == null || order.strategyId() < 0
                            ? null
                            : shard.owners().find(order.strategyId()));
        }
    }
}
