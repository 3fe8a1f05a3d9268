package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.ValidOrder;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.ClosingOrder;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.OrderCheck;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Routes that place an order, and that preview orders without sending them. */
final class OrderRoutes {
    private final Replica replica;
    private final OrderPreview preview;
    private final CommandValidator validator;
    private final CommandDesk desk;
    private final boolean requiresType;

    OrderRoutes(
            Replica replica, OrderPreview preview, CommandValidator validator, CommandDesk desk, boolean requiresType) {
        this.requiresType = requiresType;
        this.replica = replica;
        this.preview = preview;
        this.validator = validator;
        this.desk = desk;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/orders", "Place an order")
                        .requires(Scope.TRADE)
                        .body(PlaceOrder.class)
                        .command(this::place),
                Route.post(
                                "/v1/order-checks",
                                "Run the risk checks on an order and estimate its value and fee, without placing it")
                        .requires(Scope.READ)
                        .body(PlaceOrder.class)
                        .returns(OrderCheck.class, this::check),
                Route.get(
                                "/v1/closing-orders/{shard}",
                                "List the reduce-only market orders that would close a position")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<List<ClosingOrder>>>() {}, this::closingOrders));
    }

    private PlaceOrder order(Call call) {
        final PlaceOrder order = call.body(PlaceOrder.class);
        if (requiresType && order.type() == null) {
            throw Problem.invalid(
                    "type",
                    "is required, so that a missing price is never a market order",
                    "Add type, such as LIMIT or MARKET.");
        }
        return order;
    }

    private Reply<CommandResult> place(Call call) {
        final PlaceOrder command = order(call);
        return desk.execute(call, command, valid -> {
            final ValidOrder order = validator.order(command);
            return new Receipt(
                    "", warning(call, command, order), reason -> preview.failedCheck(order, reason), valid.remedies());
        });
    }

    private OrderCheck check(Call call) {
        final PlaceOrder command = order(call);
        final ValidOrder order = Problem.unlessInvalid(() -> validator.order(command));
        return preview.of(order, warning(call, command, order));
    }

    /** A client whose price calculation yields null would otherwise trade at market without noticing. */
    private static String warning(Call call, PlaceOrder command, ValidOrder order) {
        final Stream<String> nullPrice = Stream.of("price", "stop", "takeProfit")
                .filter(field -> command.type() == null && call.isNull(field))
                .limit(1)
                .map(field -> field + " is null, so the order is of type "
                        + order.terms().type() + ". Send type to have a missing price rejected.");
        return Stream.concat(nullPrice, order.warnings().stream()).collect(Collectors.joining(" "));
    }

    private Envelope<List<ClosingOrder>> closingOrders(Call call) {
        final List<ValidOrder> orders =
                Problem.unlessInvalid(() -> validator.closingOrders(new ClosePosition(call.path("shard"), false)));
        return replica.ask(host -> Envelope.of(
                host,
                orders.stream()
                        .map(order -> new ClosingOrder(
                                order.shard().name(),
                                order.terms().side(),
                                order.terms().type(),
                                Decimal.quantity(
                                        host.state()
                                                .shards()
                                                .get(order.shard().id())
                                                .instrument(),
                                        order.terms().quantityLots()),
                                order.terms().isReduceOnly()))
                        .toList()));
    }
}
