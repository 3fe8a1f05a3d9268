package io.lockstep.backtest.cell;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.entry.ImmediateOrders;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.request.Latency;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The short way of market and IOC orders between the engine and the venue: the same latencies and reports as through the gateway,
 * but without its bookkeeping for failures and without request text, which take most of an order's time. An order that the venue
 * or the gateway might reject is handed to the gateway when it arrives.
 */
final class DirectOrders {
    /** With a slower response, the gateway could compare holdings while a fill that it does not know of is under way. */
    private static final long MAX_LATENCY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final VirtualLog log;
    private final ImmediateOrders orders;
    private final Latency latency;
    private final Slots<SimulatedInstrument> instruments;
    private final MarginMonitor margins;
    private final Leverages leverages;
    private final boolean isEnabled;

    DirectOrders(
            VirtualLog log,
            PaperVenue venue,
            Fees fees,
            Latency latency,
            Slots<SimulatedInstrument> instruments,
            MarginMonitor margins,
            Leverages leverages) {
        this.leverages = leverages;
        this.log = log;
        this.latency = latency;
        this.instruments = instruments;
        this.margins = margins;
        orders = venue.immediateOrders();
        isEnabled = latency.maxRoundTripNs() <= MAX_LATENCY_NS && !fees.isSpotBuyFeeInBase();
    }

    /** Sends a request the short way if it qualifies, and otherwise through its gateway. */
    void send(PlaceRequest request, PaperGateway gateway) {
        final boolean isImmediate = request.type() == OrderType.MARKET || request.timeInForce() == TimeInForce.IOC;
        final Shard shard = log.state().shards().get(request.id().shardId());
        leverages.apply(gateway.session(), shard);
        if (isEnabled
                && isImmediate
                && !request.postOnly()
                && !gateway.session().mayReject()
                && shard.positionSide() == io.lockstep.statemachine.engine.ledger.PositionSide.NET) {
            orders.onArrival(gateway.session().requests(), () -> execute(request, shard, gateway));
        } else {
            gateway.send(request);
        }
    }

    private void execute(PlaceRequest request, Shard shard, PaperGateway gateway) {
        final SimulatedInstrument instrument =
                instruments.get(shard.instrument().instrumentId());
        margins.revalue();
        final boolean maySend = log.nowNs() <= request.deadlineNs() && gateway.closedBecause() == null;
        final ImmediateOrders.Executed executed = maySend
                ? orders.execute(gateway.session().account(), instrument.venueBook(), terms(request, instrument))
                : null;
        if (executed == null) {
            final boolean wasSuspended = latency.isSuspended();
            latency.suspend(true); // the entry latency has already passed
            gateway.send(request);
            latency.suspend(wasSuspended);
            return;
        }
        if (!executed.trades().isEmpty()) {
            instrument.margin().onFill(log.nowNs());
            gateway.session().onDirectFill();
        }
        gateway.session().deliver((PaperGateway.DirectEvent) () -> report(request, executed, instrument));
        orders.settle();
    }

    private static OrderTerms terms(PlaceRequest request, SimulatedInstrument instrument) {
        final boolean isMarket = request.type() == OrderType.MARKET;
        return new OrderTerms(
                isBuy(request) ? OrderSide.BUY : OrderSide.SELL,
                isMarket
                        ? io.lockstep.venue.exchange.order.OrderType.MARKET
                        : io.lockstep.venue.exchange.order.OrderType.LIMIT,
                io.lockstep.venue.exchange.order.TimeInForce.IOC,
                isMarket ? 0 : instrument.toVenue(request.priceTicks(), -1),
                request.quantityLots(),
                PositionSide.BOTH,
                request.reduceOnly(),
                null);
    }

    private static boolean isBuy(PlaceRequest request) {
        return request.side() == io.lockstep.codecs.outbox.Side.BUY;
    }

    private void report(PlaceRequest request, ImmediateOrders.Executed executed, SimulatedInstrument instrument) {
        log.beginDirectInput();
        final Side side = isBuy(request) ? Side.BUY : Side.SELL;
        final long venueId = executed.orderId();
        apply(new DirectReport(request.id(), request.epoch(), ExecutionKind.ACCEPTED, side, venueId, 0, 0, 0, 0, 0));
        final List<PaperTrade> trades = executed.trades();
        final boolean isOrderedByTime =
                instrument.engineBook().instrument().venue().hasTextIds();
        long filledLots = 0;
        for (int i = 0; i < trades.size(); i++) {
            final PaperTrade trade = trades.get(i);
            filledLots += trade.quantityLots();
            apply(new DirectReport(
                    request.id(),
                    request.epoch(),
                    ExecutionKind.FILL,
                    side,
                    venueId,
                    trade.tradeId(),
                    instrument.toEngine(trade.priceTicks()),
                    trade.quantityLots(),
                    trade.feeUnits(),
                    isOrderedByTime ? trade.timeNs() : 0));
        }
        if (filledLots < request.quantityLots()) {
            apply(new DirectReport(request.id(), request.epoch(), ExecutionKind.EXPIRED, side, venueId, 0, 0, 0, 0, 0));
        }
        log.endDirectInput();
    }

    /** These reports are facts, which the engine takes from any session. */
    private void apply(DirectReport report) {
        log.engine().gateways().onExecutionReport(0, report);
        log.engine().carryOutProposals();
    }
}
