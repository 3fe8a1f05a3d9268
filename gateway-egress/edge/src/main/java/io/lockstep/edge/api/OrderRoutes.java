package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.log.AmendOrderEncoder;
import io.lockstep.codecs.log.CancelOrderEncoder;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.ClosingOrder;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.OrderCheck;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.stream.LongStream;

/** Routes that check, place, amend and cancel single orders. */
public final class OrderRoutes {
    private static final int MAX_CLOSING_ORDERS = 100;

    private final Replica replica;
    private final Targets targets;
    private final OrderPreview preview;
    private final CommandDesk desk;

    public OrderRoutes(Replica replica, CellHistory history, Desk desk) {
        this.replica = replica;
        targets = new Targets(replica);
        preview = new OrderPreview(replica, history.feeRates());
        this.desk = new CommandDesk(desk, history.outcomes());
    }

    public List<Route> routes() {
        return List.of(
                Route.post("/v1/orders", "Place an order")
                        .requires(Scope.TRADE)
                        .body(CommandBodies.PlaceOrder.class)
                        .command(this::submit),
                Route.post(
                                "/v1/order-checks",
                                "Run the risk checks on an order and estimate its value and fee, without placing it")
                        .requires(Scope.READ)
                        .body(CommandBodies.PlaceOrder.class)
                        .returns(OrderCheck.class, call -> preview.of(read(call))),
                Route.patch("/v1/orders/{order}", "Amend an open order")
                        .requires(Scope.TRADE)
                        .body(CommandBodies.AmendOrder.class)
                        .command(this::amend),
                Route.delete("/v1/orders/{order}", "Cancel an order")
                        .requires(Scope.TRADE)
                        .command(this::cancel),
                Route.get(
                                "/v1/closing-orders/{shard}",
                                "List the reduce-only market orders that would close a position")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<List<ClosingOrder>>>() {}, this::closingOrders));
    }

    private OrderRequest read(Call call) {
        return OrderForm.read(call.body(), targets, ProcessClock.epochNs());
    }

    private Reply<CommandResult> submit(Call call) {
        final OrderRequest order = read(call);
        return desk.carryOut(
                call, order.submit(), new Receipt("", order.warning(), reason -> preview.failedCheck(order, reason)));
    }

    /** A copy, because the engine reuses its order objects. */
    private record OpenOrder(Shard shard, OrderType type) {}

    private Reply<CommandResult> amend(Call call) {
        final long orderId = call.number("order");
        final OpenOrder order = replica.ask(host -> {
            final SyntheticOrder open = host.state().orders().findOpen(orderId);
            if (open == null) {
                throw new Problem(ProblemType.NOT_FOUND, "order " + orderId + " does not exist or has ended")
                        .withRemedy("GET /v1/orders?state=open lists the open orders.");
            }
            return new OpenOrder(open.shard(), open.terms().type());
        });
        final Instrument instrument = order.shard().instrument();
        final Fields fields = call.body();
        final long price = fields.positiveOrAbsent("price", instrument.priceExponent());
        final long quantity = fields.positiveOrAbsent("quantity", instrument.quantityExponent());
        final long trigger = fields.positiveOrAbsent("trigger", instrument.priceExponent());
        fields.end();
        if (price == 0 && quantity == 0 && trigger == 0) {
            throw new Problem(ProblemType.MISSING_FIELD, "the request changes nothing")
                    .withRemedy("Send price, quantity or trigger.");
        } else if (price > 0 && order.type().isAtMarket()) {
            throw Problem.invalid(
                    "price",
                    "does not apply to an order of type " + order.type(),
                    "Amend trigger instead, or cancel the order and place one with a limit price.");
        } else if (trigger > 0 && !order.type().isTriggered()) {
            throw Problem.invalid(
                    "trigger",
                    "does not apply to an order of type " + order.type(),
                    "Amend price instead, or cancel the order and place a stop order.");
        }
        return desk.carryOut(
                call,
                writer -> writer.begin(new AmendOrderEncoder())
                        .orderId(orderId)
                        .priceTicks(price)
                        .quantityLots(quantity)
                        .triggerTicks(trigger)
                        .target(Targets.digest(order.shard())));
    }

    private Reply<CommandResult> cancel(Call call) {
        final long orderId = call.number("order");
        call.requireEmptyBody();
        return desk.carryOut(
                call, writer -> writer.begin(new CancelOrderEncoder()).orderId(orderId));
    }

    private Envelope<List<ClosingOrder>> closingOrders(Call call) {
        final Shard shard = targets.shard(call.path("shard"));
        return replica.ask(host -> Envelope.of(
                host,
                LongStream.of(closingLots(shard))
                        .mapToObj(lots -> new ClosingOrder(
                                new Names(host.state()).shard(shard.shardId()),
                                shard.position().lots() > 0 ? Side.SELL : Side.BUY,
                                OrderType.MARKET,
                                Decimal.quantity(shard.instrument(), lots),
                                true))
                        .toList()));
    }

    /** Splits a position into equal parts within the order size limit, so that no small remainder is left for last. */
    private static long[] closingLots(Shard shard) {
        final long step = shard.instrument().quantityStepLots();
        final long steps = Math.abs(shard.position().lots()) / step;
        final long maxLots = Math.min(
                shard.scope().limits().of(RiskLimit.MAX_ORDER_LOTS),
                shard.instrument().maxQuantityLots());
        final long count = Math.ceilDiv(steps, maxLots < step ? Math.max(1, steps) : maxLots / step);
        return LongStream.range(0, Math.min(count, MAX_CLOSING_ORDERS))
                .map(i -> (steps / count + (i < steps % count ? 1 : 0)) * step)
                .toArray();
    }
}
