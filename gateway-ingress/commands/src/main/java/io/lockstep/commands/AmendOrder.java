package io.lockstep.commands;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

/** Amends an open order. */
@Doc("Amends an open order")
@Endpoint(method = "PATCH", path = "/v1/orders/{order}", right = "TRADE", summary = "Amend an open order")
public record AmendOrder(
        @Doc("The order's ID") @InPath long order,

        @Doc("The order's shard. If given, an order of another shard is not amended") @Numeric @Nullable
        String shard,

        @Doc("New limit price in the quote asset") @Numeric @Nullable
        String price,

        @Doc("New quantity, including the filled part") @Numeric @Nullable
        String quantity,

        @Doc("New trigger price of a stop or take-profit order") @Numeric @Nullable
        String trigger)
        implements OperatorCommand {}
