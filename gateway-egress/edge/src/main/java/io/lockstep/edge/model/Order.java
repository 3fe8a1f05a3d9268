package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("An order with its attempts")
public record Order(
        @JsonUnwrapped Details details,

        @Doc("The latest 20 attempts; in a stream event, only those that changed")
        List<Attempt> attempts) {
    @Doc("An order without its attempts")
    public record Details(
            long id,
            String shard,
            @Doc("\"by hand\" for an operator's order") String strategy,
            OrderState state,

            @Doc("Why it was rejected or ended unfilled") @Nullable
            RejectReason reason,

            @Nullable String why,
            Side side,
            OrderType type,
            TimeInForce timeInForce,
            @Doc("Limit price") @Nullable Decimal price,

            @Doc("Trigger price of a stop or take-profit order") @Nullable
            Decimal trigger,

            Decimal quantity,
            Decimal filled,
            @Nullable Decimal averagePrice,

            @Doc("With its unit, such as 5000 ppm") @Nullable
            String trailingDistance,

            @Nullable Algorithm algorithm,

            @Doc("The kind of order list that it belongs to") @Nullable
            ListKind list,

            @Doc("Present only if true") @Nullable Boolean postOnly,
            @Doc("Present only if true") @Nullable Boolean reduceOnly,

            @Doc("What it is for; absent for a backstop, and below behaviour level 9") @Nullable
            OrderRole role,

            @Doc("Whose position it trades; absent if it may reduce any position of its shard") @Nullable
            String owner,

            @Doc("The part of an exit that opens a position, or on spot sells unowned coins") @Nullable
            Decimal extraQuantity,

            Instant opened,
            Instant changed) {}

    @Doc("One order sent to the venue")
    public record Attempt(
            int number,
            OrderState state,
            Decimal quantity,
            Decimal filled,
            @Doc("Absent for a market order") @Nullable Decimal price,
            RequestState placeRequest,
            RequestState cancelRequest,
            @Doc("The venue's order ID") @Nullable String venueOrder,
            @Doc("The venue's error code") @Nullable Integer venueCode) {}
}
