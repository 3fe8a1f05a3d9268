package io.lockstep.simulation.stops;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.ListKind;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each new order its owner, role and promise (rules 2 and 5): an operator's from the request, and any other from its first event. */
record NewOrders(CellRecord cell) {
    void onRequest(SubmitOrdersDecoder request, long firstId, UserView view) {
        final ListKind kind = request.listKind();
        final boolean hasEntry = kind == ListKind.BRACKET || kind == ListKind.OTO;
        final List<Order> list = new ArrayList<>();
        for (SubmitOrdersDecoder.LegsDecoder leg : request.legs()) {
            final long id = firstId + list.size();
            final boolean isChild = hasEntry && !list.isEmpty();
            final Role role = role(OrderType.valueOf(leg.orderType().name()), isChild || kind == ListKind.OCO);
            final ShardRecord shard = cell.shards.get(leg.shardId());
            final int side = CellRecord.sign(leg.side());
            final Holding other = shard.defaultHolding(view);
            final boolean isForOther = role != Role.PLAIN
                    && !hasEntry
                    && other.against(side) >= (leg.flags().reduceOnly() || shard.isHedged ? 1 : leg.quantityLots());
            final Order order =
                    new Order(id, side, role, isForOther ? other : shard.holding(Holding.OPERATOR), view.order(id));
            if (leg.orderType() != io.lockstep.codecs.log.OrderType.LIMIT) {
                order.triggerBy = leg.triggerBy();
                order.triggerTicks = leg.triggerTicks();
                order.limitTicks = leg.priceTicks();
            }
            order.exceedsShard = !order.terms.isForShard() && leg.quantityLots() > shard.against(side);
            order.requestedLots = leg.quantityLots();
            order.trailingPpm = leg.trailingPpm();
            order.expiresNs = leg.expiresNs();
            order.follow(isChild ? list.getFirst() : null);
            if (order.isExit() && !isChild) {
                Parts.divide(order, leg.quantityLots(), leg.flags().reduceOnly() || isForOther);
            }
            if (role == Role.STOP && shard.isSpot && order.triggerBy == TriggerBy.MARK) {
                cell.verdicts.fail(Checker.PROTECTED, order + " was accepted, but can never trigger (rule 10)");
            }
            if (order.terms.holder() != order.holding.owner) {
                cell.verdicts.fail(Checker.OWNED, order + " was given to another owner (rule 2)");
            }
            list.add(cell.add(order));
        }
        if (kind == ListKind.BRACKET || kind == ListKind.OCO) {
            pair(list.get(list.size() - 2), list.getLast());
        }
    }

    /** @param ended the orders that end later in the same log entry, of which it may continue one */
    void onFirstEvent(OrderChangedDecoder event, UserView view, List<Order> ended) {
        final UserView.Terms terms = view.order(event.orderId());
        final Holding holding = cell.shards
                .get(event.shardId())
                .holding(
                        event.strategyId() == Holding.OPERATOR
                                        || !cell.verdicts.isEnforcing()
                                        || (!cell.setup.checksFromStart() && !ended.isEmpty())
                                ? terms.holder()
                                : event.strategyId());
        final int side = CellRecord.sign(event.side());
        final Role role = event.attempt() == ClientOrderId.STOP_ATTEMPT
                ? Role.BACKSTOP
                : terms.type() == OrderType.MARKET && terms.isReduceOnly() && !terms.isForShard()
                        ? Role.CLOSE
                        : role(terms.type(), terms.parentId() != 0 || terms.partnerId() != 0 || terms.isReduceOnly());
        final Order order = cell.add(new Order(event.orderId(), side, role, holding, terms));
        if (order.isArmed()) {
            order.triggerBy = terms.triggerBy();
        }
        if (role == Role.BACKSTOP && event.state() == OrderState.IN_DOUBT) { // adopted after a restore
            order.attempt = event.attempt();
            order.liveLots = event.quantityLots();
            order.sentTicks = terms.triggerTicks();
            order.isOvertaken = true;
        }
        final Optional<Order> before = predecessor(order, ended, view);

        if (holding.isPortfolio || (role != Role.STOP && role != Role.TARGET)) {
            return;
        }
        // A stop for the wallet can have the same trigger as the one that this order continues.
        final boolean continuesWhole = before.filter(
                        each -> each.walletLots == 0 && each.leavesLots == event.quantityLots())
                .isPresent();
        if (role == Role.STOP
                && !continuesWhole
                && terms.parentId() == 0
                && terms.extraLots() == 0
                && takesOverPart(order, event.quantityLots(), view)) {
            return;
        }
        if (before.isPresent() && terms.parentId() <= before.get().id) {
            order.succeed(before.get());
            // Level 8 gives armed stops new ids too.
            order.isTriggered |= cell.verdicts.isEnforcing() && order.mayHaveTriggered();
            return;
        }

        order.follow(cell.orders.get(terms.parentId()));
        if (order.parent == null) {
            order.undividedLots = event.quantityLots();
        }
        final Order partner = cell.orders.get(terms.partnerId());
        if (partner != null) {
            pair(order, partner);
        }
    }

    private Optional<Order> predecessor(Order next, List<Order> ended, UserView view) {
        return ended.stream()
                .filter(each -> each.successor == null)
                .filter(each -> each.walletLots == 0
                        || next.terms.extraLots() > 0
                        || view.order(each.id).extraLots() == 0)
                .filter(each -> each.holding.shard == next.holding.shard)
                // A level raise can have given it to another owner in the same log entry.
                .filter(each -> each.holding == next.holding
                        || (!cell.verdicts.isEnforcing() && view.order(each.id).holder() == next.holding.owner))
                .filter(each -> each.side == next.side
                        && each.role == next.role
                        && next.terms.triggerTicks() == view.order(each.id).triggerTicks())
                .findFirst();
    }

    /** The position's part of a triggered stop for the wallet may continue under a new id (rule 8). */
    private static boolean takesOverPart(Order next, long lots, UserView view) {
        for (Order stop : next.holding.orders) {
            final boolean isDivided = stop.mayHaveTriggered()
                    && stop.walletLots > 0
                    && stop.successor == null
                    && stop.promisedLots > 0
                    && view.order(stop.id).extraLots() > 0;
            if (isDivided
                    && stop.side == next.side
                    && view.order(stop.id).triggerTicks() == next.terms.triggerTicks()) {
                stop.isTriggered = true;
                stop.fixQuantityIfDue();
                next.promisedLots = Math.min(lots, stop.promisedLots);
                stop.promisedLots -= next.promisedLots;
                next.triggerTicks = stop.triggerTicks;
                next.expiresNs = stop.expiresNs;
                next.limitTicks = stop.limitTicks;
                next.isTriggered = true;
                return true;
            }
        }
        return false;
    }

    private static Role role(OrderType type, boolean isLinked) {
        return switch (type) {
            case STOP_MARKET, STOP_LIMIT, TRAILING_STOP -> Role.STOP;
            case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT -> Role.TARGET;
            default -> isLinked && type == OrderType.LIMIT ? Role.TARGET : Role.PLAIN;
        };
    }

    private static void pair(Order one, Order other) {
        one.partner = other;
        other.partner = one;
    }
}
