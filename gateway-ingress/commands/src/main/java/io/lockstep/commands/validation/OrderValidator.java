package io.lockstep.commands.validation;

import io.lockstep.codecs.log.AmendOrderEncoder;
import io.lockstep.codecs.log.CancelAllEncoder;
import io.lockstep.codecs.log.CancelEntriesEncoder;
import io.lockstep.codecs.log.CancelOrderEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.commands.AmendOrder;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Validates the commands that place, amend and cancel orders. */
final class OrderValidator {
    private static final int MAX_CLOSING_ORDERS = 100;

    private final CellQueries cell;
    private final Arguments arguments;

    OrderValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
    }

    ValidCommand place(PlaceOrder command, long nowNs) {
        final ValidOrder order = new OrderBuilder(command, arguments).build(cell, nowNs);
        warnOfStrategyCoins(order);
        return ValidCommand.of(order.input(), "order", order.text(nowNs))
                .withRemedy(
                        RejectReason.INVALID_VALUE, "A post-only order needs a limit price, and cannot be IOC or FOK.");
    }

    /** The seller may mean the wallet's own coins, but a plain sale takes positions first. */
    private void warnOfStrategyCoins(ValidOrder order) {
        final OrderTerms terms = order.terms();
        if (order.kind() != ListKind.SINGLE
                || terms.side() != Side.SELL
                || terms.type().isTriggered()
                || terms.isReduceOnly()
                || cell.instrument(order.shard().instrumentId())
                        .filter(CellQueries.Instrument::isSpot)
                        .isEmpty()) {
            return;
        }
        long beyondOwnLots = terms.quantityLots();
        long strategyLots = 0;
        for (final OwnedPosition position : cell.positions(order.shard())) {
            if (position.strategyId() == SyntheticOrder.NO_STRATEGY) {
                beyondOwnLots -= Math.max(0, position.lots());
            } else {
                strategyLots += Math.max(0, position.lots());
            }
        }
        if (beyondOwnLots > 0 && strategyLots > 0) {
            arguments.warn(
                    "this sale takes " + order.shard().quantityText(Math.min(beyondOwnLots, strategyLots))
                            + " from the positions of strategies. To sell only your own coins, adopt them first, or sell them at the exchange.");
        }
    }

    ValidCommand amend(AmendOrder amend) {
        final Optional<CellQueries.OpenOrder> open = cell.openOrder(amend.order());
        final Directory.Shard shard = shard(amend, open);
        final long priceTicks = arguments.positiveOrAbsent("price", amend.price(), shard.prices());
        final long lots = arguments.positiveOrAbsent("quantity", amend.quantity(), shard.quantities());
        final long triggerTicks = arguments.positiveOrAbsent("trigger", amend.trigger(), shard.prices());
        if (priceTicks == 0 && lots == 0 && triggerTicks == 0) {
            throw new InvalidCommandException(
                    Kind.MISSING_FIELD,
                    null,
                    "the amendment changes nothing",
                    "Give a new price, quantity or trigger.");
        }
        open.ifPresent(order -> checkAmendable(order.type(), priceTicks, triggerTicks));
        final String order = "order " + amend.order() + " on " + shard.name();
        return ValidCommand.of(
                        encodeAmendOrder(amend.order(), shard, priceTicks, lots, triggerTicks),
                        "amendment of " + order,
                        order + ": amended"
                                + (priceTicks == 0
                                        ? ""
                                        : ", price " + shard.prices().format(priceTicks))
                                + (lots == 0 ? "" : ", quantity " + shard.quantityText(lots))
                                + (triggerTicks == 0
                                        ? ""
                                        : ", trigger " + shard.prices().format(triggerTicks)))
                .withRemedy(RejectReason.OTHER_TARGET, "The order belongs to another shard: name that one.")
                .withRemedy(
                        RejectReason.INVALID_VALUE,
                        "The quantity must exceed the filled part, and an order at market cannot have a price.");
    }

    private Directory.Shard shard(AmendOrder amend, Optional<CellQueries.OpenOrder> open) {
        final String named = amend.shard();
        if (named != null) {
            return cell.directory().shard(named);
        }
        return open.map(order -> cell.directory().shard(order.shardId()))
                .orElseThrow(() -> new InvalidCommandException(
                        Kind.NOT_FOUND,
                        null,
                        "order " + amend.order() + " does not exist or has ended",
                        "Check the ID in the list of open orders."));
    }

    private void checkAmendable(OrderType type, long priceTicks, long triggerTicks) {
        if (priceTicks > 0 && type.isAtMarket()) {
            throw arguments.invalid(
                    "price",
                    "does not apply to an order of type " + type,
                    "Amend the trigger instead, or cancel the order and place one with a limit price.");
        } else if (triggerTicks > 0 && !type.isTriggered()) {
            throw arguments.invalid(
                    "trigger",
                    "does not apply to an order of type " + type,
                    "Amend the price instead, or cancel the order and place a stop order.");
        }
    }

    static ValidCommand cancel(CancelOrder cancel) {
        return ValidCommand.of(
                encodeCancelOrder(cancel.order()),
                "cancellation of order " + cancel.order(),
                "order " + cancel.order() + ": cancellation requested");
    }

    ValidCommand cancelAll(CancelAll cancel) {
        final Target target = arguments.target(cancel, cell);
        if (cancel.keepExits() && cell.directory().knownLevel() < Behaviour.VISIBLE_PROTECTION.level()) {
            throw InvalidCommandException.rejected(
                    RejectReason.LEVEL_UNKNOWN,
                    "a member runs an older build, which cannot keep exits",
                    "Upgrade all members, cancel the entries one by one, or cancel the stops too.");
        }
        return ValidCommand.of(
                        cancel.keepExits() ? encodeCancelEntries(target) : encodeCancelAll(target),
                        "cancellation of all orders of " + target.name(),
                        target.name() + ": cancellation of all open orders requested"
                                + (cancel.keepExits() ? ", except exits" : ""))
                .urgent();
    }

    ValidCommand close(ClosePosition close) {
        final Directory.Shard shard = ClosedShard.of(cell, close.shard());
        final CellQueries.ShardStatus status = status(shard);
        final List<ValidOrder> orders = closingOrders(shard, status);
        final long positionLots = Math.abs(status.positionLots());
        if (orders.isEmpty() && cell.hasOffsettingOwners(shard)) {
            return TradeValidator.cross(shard);
        } else if (orders.isEmpty()) {
            throw InvalidCommandException.rejected(
                    RejectReason.REDUCE_ONLY,
                    "the position on " + shard.name() + " is "
                            + shard.quantityText(status.positionLots())
                            + (positionLots == 0 ? "" : ", less than the quantity step"),
                    "There is nothing to close. If status warns of a remainder, close it with --owner.");
        }
        requireClosable(cell, shard, close.force());
        final long lots =
                orders.stream().mapToLong(order -> order.terms().quantityLots()).sum();
        if (lots < positionLots) {
            arguments.warn(shard.quantityText(positionLots - lots) + " stays open, because "
                    + (positionLots - lots < status.stepLots()
                            ? "it is less than the quantity step. It is closed afterwards if the venue can trade it."
                            : "one command sends at most " + MAX_CLOSING_ORDERS + " orders. Repeat it."));
        }
        return ValidCommand.of(
                        orders.stream().map(ValidOrder::input).toList(),
                        "closing " + shard.name(),
                        orders.getFirst().terms().side() + " " + shard.quantityText(lots) + " on " + shard.name()
                                + " at market, reduce-only" + HedgeMessages.followers(cell, shard))
                .withRemedy(
                        RejectReason.REDUCE_ONLY,
                        "The position has changed, or open orders already close a part of it. Cancel them, then close it again.");
    }

    static void requireClosable(CellQueries cell, Directory.Shard shard, boolean isForced) {
        if (cell.hasKillFile(shard)) {
            throw InvalidCommandException.rejected(
                    RejectReason.GATEWAY_BLOCKED,
                    "a gateway's kill file blocks all orders on " + shard.name(),
                    "Run lockstep kill, so that trading stays halted. Then delete any kill file that lockstep status still names, and close again.");
        }
        if (!isForced && cell.hasStalePrices(shard)) {
            throw InvalidCommandException.rejected(
                    RejectReason.STALE_BOOK,
                    "the market data of " + shard.name()
                            + " is stale (STALE_BOOK): its feed is down, or the members' disks are nearly full",
                    "To close at an unknown price, add --force (API: force).");
        }
    }

    private CellQueries.ShardStatus status(Directory.Shard shard) {
        return cell.status(shard)
                .orElseThrow(
                        () -> Arguments.needsLevel("closing a position", CellQueries.STATUS_LEVEL, cell.directory()));
    }

    List<ValidOrder> closingOrders(Directory.Shard shard) {
        return closingOrders(shard, status(shard));
    }

    /** Splits a position into equal parts within the order size limit, so that no small remainder is left for last. */
    private List<ValidOrder> closingOrders(Directory.Shard shard, CellQueries.ShardStatus status) {
        final long step = status.stepLots();
        final long steps = Math.abs(status.positionLots()) / step;
        final long maxLots = Math.min(
                status.maxLots(), cell.limits(Target.of(shard)).getOrDefault(RiskLimit.MAX_ORDER_LOTS, Long.MAX_VALUE));
        final long count = Math.ceilDiv(steps, maxLots < step ? Math.max(1, steps) : maxLots / step);
        final Side side = status.positionLots() > 0 ? Side.SELL : Side.BUY;
        return LongStream.range(0, Math.min(count, MAX_CLOSING_ORDERS))
                .mapToObj(i -> new OrderTerms()
                        .begin(side, (steps / count + (i < steps % count ? 1 : 0)) * step)
                        .type(OrderType.MARKET, 0)
                        .timeInForce(TimeInForce.IOC, 0)
                        .flags(false, true))
                .map(terms -> new ValidOrder(shard, ListKind.SINGLE, List.of(terms), List.of()))
                .toList();
    }

    /** A value of 0 stays as it is. */
    private static LogInput encodeAmendOrder(
            long orderId, Directory.Shard shard, long priceTicks, long lots, long triggerTicks) {
        return writer -> writer.begin(new AmendOrderEncoder())
                .orderId(orderId)
                .priceTicks(priceTicks)
                .quantityLots(lots)
                .triggerTicks(triggerTicks)
                .target(shard.digest());
    }

    private static LogInput encodeCancelOrder(long orderId) {
        return writer -> writer.begin(new CancelOrderEncoder()).orderId(orderId);
    }

    private static LogInput encodeCancelAll(Target target) {
        return writer -> writer.begin(new CancelAllEncoder())
                .scopeKind(CommandEncoder.wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    private static LogInput encodeCancelEntries(Target target) {
        return writer -> writer.begin(new CancelEntriesEncoder())
                .scopeKind(CommandEncoder.wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }
}
