package io.lockstep.backtest.result;

import io.lockstep.backtest.cell.EventSink;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.FillOrigin;
import io.lockstep.codecs.outbox.Liquidity;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Records the engine's decisions and outputs: the order funnel, fills and trades. */
final class Recorder implements EventSink, StrategyTrace {
    private static final double UNITS = 1e8;

    /** An attempt that was sent to the venue. */
    private static final class Sent {
        private int attempt;
        private long twiceMidTicks;
        private boolean isAccepted;
        private boolean isFilled;
    }

    /** A shard's running totals in the ledger. */
    private record Booked(long realisedUnits, long feesUnits, long fundingUnits) {
        static final Booked NOTHING = new Booked(0, 0, 0);
    }

    private final Funnel funnel = new Funnel();
    private final Dealing dealing = new Dealing();
    private final Trades trades;
    private final Latest<Sent> sent = new Latest<>();
    private final Latest<String> reasons = new Latest<>();
    private final Slots<Explanation> explanations = new Slots<>();
    private final Map<Integer, Booked> booked = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final EngineState engine;
    private final Valuation valuation;
    private final Days days;
    private boolean hasBegun;

    // The fill whose position change comes next; fillLots is 0 if there is none.
    private long fillLots;
    private long fillTicks;
    private long fillOrderId;
    private boolean isFillMaker;
    private boolean isFillForced;

    Recorder(EngineState engine, Valuation valuation, Days days, Consumer<Trade> closedTrades) {
        this.engine = engine;
        this.valuation = valuation;
        this.days = days;
        trades = new Trades(valuation, days, closedTrades);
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

    Funnel funnel() {
        return funnel;
    }

    Dealing dealing() {
        return dealing;
    }

    Trades trades() {
        return trades;
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason gate) {
        explanations.get(strategyId).complete();
        if (hasBegun) {
            funnel.onMarketEvent(gate);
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
        final Explanation explanation = explanations.find(proposal.strategyId());
        if (explanation != null) {
            explanation.complete();
            if (reason == RejectReason.NONE) {
                reasons.put(proposal.orderId(), explanation.textAt(nowNs()));
            }
        }
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        funnel.onThrown(thrown);
    }

    private long nowNs() {
        return engine.clock().nowNs();
    }

    @Override
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case PlaceOrderDecoder.TEMPLATE_ID -> onSent(place.wrapAndApplyHeader(buffer, offset, header));
            case AttemptChangedDecoder.TEMPLATE_ID -> onAttempt(attempt.wrapAndApplyHeader(buffer, offset, header));
            case FillAppliedDecoder.TEMPLATE_ID -> onFill(fill.wrapAndApplyHeader(buffer, offset, header));
            case PositionChangedDecoder.TEMPLATE_ID -> onPosition(position.wrapAndApplyHeader(buffer, offset, header));
            default -> {} // not part of the result
        }
    }

    private void onSent(PlaceOrderDecoder order) {
        final Shard shard = engine.shards().get(order.shardId());
        final Sent now = new Sent();
        now.attempt = order.attempt();
        now.twiceMidTicks = shard.book().twiceMidTicks();
        sent.put(order.orderId(), now);
        funnel.onSent();
        final long priceTicks = order.priceTicks() > 0 ? order.priceTicks() : now.twiceMidTicks / 2;
        dealing.onSent(value(order.shardId(), priceTicks, order.quantityLots()));
    }

    /** In the reporting asset. */
    private double value(int shardId, long priceTicks, long lots) {
        final long units = engine.shards().get(shardId).instrument().notionalUnits(priceTicks, lots);
        return valuation.convert(shardId, units) / UNITS;
    }

    private void onAttempt(AttemptChangedDecoder changed) {
        final Sent of = sent.get(changed.orderId());
        if (of == null || of.attempt != changed.attempt()) {
            return;
        }
        final OrderState state = changed.state();
        if (state == OrderState.REJECTED) {
            funnel.onVenueRefusal(nowNs(), changed.venueCode());
        } else if (state == OrderState.NOT_SENT) {
            funnel.onNotSent(nowNs());
        } else if (state != OrderState.PENDING && !of.isAccepted) {
            of.isAccepted = true;
            funnel.onAccepted();
        }
        if (changed.filledLots() > 0 && !of.isFilled) {
            of.isFilled = true;
            funnel.onFilled();
        }
        if (state == OrderState.FILLED && isComplete(changed.orderId())) {
            // Entries that outlive their orders would be copied by every garbage collection.
            sent.remove(changed.orderId());
            reasons.remove(changed.orderId());
        }
    }

    private boolean isComplete(long orderId) {
        final SyntheticOrder order = engine.orders().find(orderId);
        return order == null || (order.leavesLots() <= 0 && order.goal() != SyntheticOrder.Goal.REPLACE);
    }

    private void onFill(FillAppliedDecoder applied) {
        fillLots = applied.side() == Side.BUY ? applied.quantityLots() : -applied.quantityLots();
        fillTicks = applied.priceTicks();
        fillOrderId = applied.orderId();
        isFillMaker = applied.liquidity() == Liquidity.MAKER;
        isFillForced = applied.fillOrigin() != FillOrigin.ORDER;
    }

    /** The engine reports the position after each fill and each funding payment. */
    private void onPosition(PositionChangedDecoder changed) {
        final int shardId = changed.shardId();
        final Booked now = new Booked(changed.realisedUnits(), changed.feesUnits(), changed.fundingUnits());
        final Booked before = booked.getOrDefault(shardId, Booked.NOTHING);
        booked.put(shardId, now);
        trades.onFunding(shardId, now.fundingUnits - before.fundingUnits);
        if (fillLots != 0) {
            record(new Fill(
                    shardId,
                    nowNs(),
                    fillOrderId,
                    fillLots,
                    fillTicks,
                    isFillMaker,
                    now.feesUnits - before.feesUnits,
                    now.realisedUnits - before.realisedUnits,
                    changed.positionLots(),
                    exitType(),
                    reasons.getOrDefault(fillOrderId, "")));
            fillLots = 0;
        }
    }

    private ExitType exitType() {
        if (isFillForced) {
            return ExitType.LIQUIDATION;
        }
        final SyntheticOrder order = engine.orders().find(fillOrderId);
        return order == null ? ExitType.SIGNAL : ExitType.of(order);
    }

    private void record(Fill executed) {
        final Sent of = sent.get(executed.orderId());
        final double value = value(executed.shardId(), executed.priceTicks(), Math.abs(executed.lots()));
        dealing.onFill(executed, value, of == null ? 0 : of.twiceMidTicks / 2.0);
        days.onFill(executed.timeNs(), value);
        trades.onFill(executed);
    }
}
