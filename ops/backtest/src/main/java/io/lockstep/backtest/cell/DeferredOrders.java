package io.lockstep.backtest.cell;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.outbox.AttemptId;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds back orders that would execute at a candle price which the strategy could not have traded at: a price on the assumed path
 * within a candle, the last close during a gap, or a close that is older than a mark price or than the price of the
 * strategy's other leg. While another leg is already inside its candle, even an order that would rest waits for the close.
 */
final class DeferredOrders {
    private static final long NO_CANDLE = 0;

    @FunctionalInterface
    interface MarketOrders {
        /** @param side 1 for a purchase, -1 for a sale */
        void onSent(int instrumentId, int side, long lots);
    }

    private record Deferred(PlaceRequest request, Consumer<PlaceRequest> sender) {}

    private final EngineState engine;
    private final Slots<SimulatedInstrument> instruments;
    private final List<Deferred> deferred = new ArrayList<>();

    /** The first order id that is assigned during the current candle. */
    private long firstOrderId = NO_CANDLE;

    private MarketOrders marketOrders = (_, _, _) -> {};
    private NextOpens nextOpens;
    private boolean hasSplitCandles;

    DeferredOrders(EngineState engine, Slots<SimulatedInstrument> instruments) {
        this.engine = engine;
        this.instruments = instruments;
        nextOpens = new NextOpens(instruments, _ -> null);
    }

    /** The splitter gets the marketable orders that are sent between two parts of a candle, and supplies the next candles. */
    void connect(CandleSplitter splitter) {
        marketOrders = splitter::onMarketOrder;
        nextOpens = new NextOpens(instruments, splitter::nextCandle);
    }

    void onSplit() {
        hasSplitCandles = true;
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
            return;
        }
        final SimulatedInstrument instrument = instrument(request);
        if (firstOrderId == NO_CANDLE && instrument.split() != null && !rests(request, instrument)) {
            final int id = instrument.engineBook().instrument().instrumentId();
            marketOrders.onSent(id, request.side() == Side.BUY ? 1 : -1, request.quantityLots());
        }
        instrument.venueBook().shiftTakers(0, false);
        if (firstOrderId == NO_CANDLE && instrument.split() == null && instrument.candleLengthNs() > 0) {
            tradeAtNextOpen(engine.orders().find(request.id().orderId()));
        }
        sender.accept(request);
    }

    private void tradeAtNextOpen(@Nullable SyntheticOrder order) {
        final StrategySlot strategy = order == null ? null : engine.strategies().find(order.strategyId());
        if (order != null && strategy != null) {
            nextOpens.apply(order, strategy);
        }
    }

    /** A cancellation must not overtake its order. */
    void cancel(AttemptId id, Runnable canceller) {
        for (int i = 0; i < deferred.size(); i++) {
            final Deferred each = deferred.get(i);
            if (each.request.id().equals(id)) {
                deferred.set(i, new Deferred(each.request, each.sender.andThen(_ -> canceller.run())));
                return;
            }
        }
        canceller.run();
    }

    private SimulatedInstrument instrument(PlaceRequest request) {
        return instrument(engine.shards().get(request.id().shardId()));
    }

    private SimulatedInstrument instrument(Shard shard) {
        return instruments.get(shard.instrument().instrumentId());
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
        final SimulatedInstrument instrument = instrument(shard);
        final SyntheticOrder order = engine.orders().find(request.id().orderId());
        if (instrument.candleLengthNs() == 0 || order == null) {
            return false;
        }
        final StrategySlot strategy = engine.strategies().find(order.strategyId());
        final boolean isOnPath = firstOrderId != NO_CANDLE;
        if (isOnPath && followsThePath(order)) {
            return false;
        }
        if (hasSplitCandles && strategy != null && isBehindSplitLeg(shard, strategy.shards())) {
            return true;
        }
        if (rests(request, instrument)) {
            return false;
        }
        if (isOnPath || instrument.split() != null) {
            return isOnPath;
        }
        final Book book = shard.book();
        final long pricedNs = book.updatedNs();
        return engine.clock().nowNs() - pricedNs >= instrument.candleLengthNs()
                || (book.markedNs() > pricedNs && book.markTicks() != book.bidTicks())
                || (strategy != null && hasNewerLeg(strategy.shards(), pricedNs));
    }

    /** Whether another leg has been played beyond this shard's latest price. A candle is played 1 ns before its close. */
    private boolean isBehindSplitLeg(Shard shard, Slots<Shard> legs) {
        if (instrument(shard).split() != null
                || engine.clock().nowNs() - shard.book().updatedNs() <= 1) {
            return false;
        }
        return IntStream.range(0, legs.end())
                .anyMatch(i -> instrument(legs.get(i)).split() != null);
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
