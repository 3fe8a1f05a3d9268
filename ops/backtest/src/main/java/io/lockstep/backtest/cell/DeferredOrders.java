package io.lockstep.backtest.cell;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.venue.exchange.order.OrderSide;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds back orders that would execute at a candle price which the strategy could not have traded at: a price on the assumed path
 * within a candle, the last close during a gap, or a close that is older than a mark price or than the price of the
 * strategy's other leg.
 */
final class DeferredOrders {
    private static final long NO_CANDLE = 0;

    private record Deferred(PlaceRequest request, Consumer<PlaceRequest> sender) {}

    private final EngineState engine;
    private final Slots<SimulatedInstrument> instruments;
    private final List<Deferred> deferred = new ArrayList<>();

    /** The first order id that is assigned during the current candle. */
    private long firstOrderId = NO_CANDLE;

    DeferredOrders(EngineState engine, Slots<SimulatedInstrument> instruments) {
        this.engine = engine;
        this.instruments = instruments;
    }

    void beginCandle() {
        firstOrderId = engine.orders().nextOrderId();
    }

    void endCandle() {
        firstOrderId = NO_CANDLE;
    }

    /** Sends a request now, or in a later {@link #release}. */
    void send(PlaceRequest request, Consumer<PlaceRequest> sender) {
        if (mustWait(request)) {
            deferred.add(new Deferred(request, sender));
        } else {
            sender.accept(request);
        }
    }

    /** Sends the requests that need not wait any longer. Their deadlines start again. */
    void release() {
        if (deferred.isEmpty()) {
            return;
        }
        final List<Deferred> waiting = List.copyOf(deferred);
        deferred.clear();
        waiting.forEach(each -> send(renewed(each.request), each.sender));
    }

    private PlaceRequest renewed(PlaceRequest old) {
        final long nowNs = engine.clock().nowNs();
        return new PlaceRequest(
                old.id(),
                old.epoch(),
                old.side(),
                old.type(),
                old.timeInForce(),
                old.postOnly(),
                old.reduceOnly(),
                old.priceTicks(),
                old.quantityLots(),
                nowNs,
                nowNs + old.deadlineNs() - old.committedTimeNs(),
                old.causeTimeNs());
    }

    private boolean mustWait(PlaceRequest request) {
        final Shard shard = engine.shards().get(request.id().shardId());
        final SimulatedInstrument instrument =
                instruments.get(shard.instrument().instrumentId());
        final SyntheticOrder order = engine.orders().find(request.id().orderId());
        if (instrument.candleLengthNs() == 0 || order == null || rests(request, instrument)) {
            return false;
        }
        if (firstOrderId != NO_CANDLE) {
            return !followsThePath(order);
        }
        final Book book = shard.book();
        final long pricedNs = book.updatedNs();
        final StrategySlot strategy = engine.strategies().find(order.strategyId());
        return engine.clock().nowNs() - pricedNs >= instrument.candleLengthNs()
                || (book.markedNs() > pricedNs && book.markTicks() != book.bidTicks())
                || (strategy != null && hasNewerLeg(strategy.shards(), pricedNs));
    }

    private static boolean hasNewerLeg(Slots<Shard> legs, long thanNs) {
        for (int i = 0; i < legs.end(); i++) {
            if (legs.get(i).book().updatedNs() > thanNs) {
                return true;
            }
        }
        return false;
    }

    private boolean rests(PlaceRequest request, SimulatedInstrument instrument) {
        final OrderSide side = request.side() == Side.BUY ? OrderSide.BUY : OrderSide.SELL;
        return request.type() == OrderType.LIMIT
                && request.timeInForce() != TimeInForce.IOC
                && request.timeInForce() != TimeInForce.FOK
                && !instrument
                        .venue()
                        .isMarketable(instrument.venueBook(), side, instrument.toVenue(request.priceTicks(), -1));
    }

    /** Stop losses, exits of brackets, and triggers from before the candle execute where the path reaches them. */
    private boolean followsThePath(SyntheticOrder order) {
        return OrderLevels.isStopLoss(order)
                || (order.listKind() == ListKind.BRACKET && order.parentId() != SyntheticOrder.NONE)
                || (order.terms().type().isTriggered() && order.orderId() < firstOrderId);
    }
}
