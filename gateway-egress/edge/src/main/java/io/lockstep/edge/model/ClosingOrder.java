package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;

@Doc("A reduce-only market order that closes all or part of a position; a valid body for POST /v1/orders")
public record ClosingOrder(String shard, Side side, OrderType type, Decimal quantity, boolean reduceOnly) {}
