package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds the terms of an order and of its linked orders. Every field that is given takes effect, or the order is rejected. */
final class OrderBuilder {
    private static final long MAX_DURATION_NS = TimeUnit.DAYS.toNanos(36_500);
    private static final long MAX_TRAILING_PPM = 500_000;
    private static final int DEFAULT_SLICES = 10;
    private static final int MAX_SLICES = 10_000;
    private static final int MAX_RETRIES = 65_534;

    /** A stop-loss that the venue rejects is retried as often as a strategy's. */
    private static final int STOP_RETRIES = 60;

    private final PlaceOrder order;
    private final Arguments arguments;
    private long trailingPpm;
    private long lifetimeNs;
    private long twapNs;
    private int slices;
    private int retries;

    OrderBuilder(PlaceOrder order, Arguments arguments) {
        this.order = order;
        this.arguments = arguments;
    }

    /** Checks which fields are combined, and parses the values whose unit does not depend on the instrument. */
    void checkUsage() {
        arguments.exclude("stop", order.stop(), "takeProfit", order.takeProfit());
        arguments.exclude("stop", order.stop(), "trailingDistance", order.trailingDistance());
        arguments.exclude("takeProfit", order.takeProfit(), "trailingDistance", order.trailingDistance());
        arguments.exclude("price", order.price(), "trailingDistance", order.trailingDistance());
        arguments.exclude("expiresAfter", order.expiresAfter(), "timeInForce", order.timeInForce());
        arguments.exclude("displayQuantity", order.displayQuantity(), "twapDuration", order.twapDuration());
        checkOneList();
        final String distance = order.trailingDistance();
        trailingPpm =
                distance == null ? 0 : arguments.parse("trailingDistance", distance, Unit.PPM, 1, MAX_TRAILING_PPM);
        lifetimeNs = arguments.orderDuration("expiresAfter", order.expiresAfter(), MAX_DURATION_NS);
        twapNs = arguments.orderDuration("twapDuration", order.twapDuration(), MAX_DURATION_NS);
        if (order.twapSlices() != null) {
            arguments.require("twapDuration", order.twapDuration(), arguments.label("twapSlices"));
        }
        slices = count("twapSlices", order.twapSlices(), DEFAULT_SLICES, 1, MAX_SLICES);
        retries = count("retries", order.retries(), 0, 0, MAX_RETRIES);
        checkType();
    }

    private void checkOneList() {
        final String oto = order.otoPrice() != null ? "otoPrice" : "otoStop";
        final String otoValue = order.otoPrice() != null ? order.otoPrice() : order.otoStop();
        arguments.exclude("ocoStop", order.ocoStop(), "bracketStop", order.bracketStop());
        arguments.exclude(oto, otoValue, "bracketStop", order.bracketStop());
        arguments.exclude(oto, otoValue, "ocoStop", order.ocoStop());
    }

    private int count(String field, @Nullable String text, int standard, int min, int max) {
        return text == null ? standard : (int) arguments.parse(field, text, Arguments.COUNT, min, max);
    }

    /** The type that an order's prices describe. */
    static OrderType impliedType(PlaceOrder order) {
        final boolean isPriced = order.price() != null;
        if (order.stop() != null) {
            return isPriced ? OrderType.STOP_LIMIT : OrderType.STOP_MARKET;
        } else if (order.takeProfit() != null) {
            return isPriced ? OrderType.TAKE_PROFIT_LIMIT : OrderType.TAKE_PROFIT_MARKET;
        } else if (order.trailingDistance() != null) {
            return OrderType.TRAILING_STOP;
        }
        return isPriced ? OrderType.LIMIT : OrderType.MARKET;
    }

    private void checkType() {
        final OrderType expected = order.type();
        if (expected == null) {
            return;
        }
        final String requiredBy = arguments.label("type") + " " + expected;
        switch (expected) {
            case STOP_MARKET, STOP_LIMIT -> arguments.require("stop", order.stop(), requiredBy);
            case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT ->
                arguments.require("takeProfit", order.takeProfit(), requiredBy);
            case TRAILING_STOP -> arguments.require("trailingDistance", order.trailingDistance(), requiredBy);
            case MARKET, LIMIT -> {}
        }
        if (!expected.isAtMarket()) {
            arguments.require("price", order.price(), requiredBy);
        }
        if (expected != impliedType(order)) {
            throw arguments.invalid(
                    "type",
                    "is " + expected + ", but the other values describe a " + impliedType(order) + " order",
                    "Change the type, or remove the prices that it does not use.");
        }
    }

    ValidOrder build(CellQueries cell, long nowNs) {
        final Directory.Shard shard = cell.directory().shard(order.shard());
        checkUsage();
        final Unit prices = shard.prices();
        final long triggerTicks = arguments.positiveOrAbsent("stop", order.stop(), prices)
                + arguments.positiveOrAbsent("takeProfit", order.takeProfit(), prices);
        final OrderTerms terms = new OrderTerms()
                .begin(order.side(), arguments.positiveOrAbsent("quantity", order.quantity(), shard.quantities()))
                .type(impliedType(order), arguments.positiveOrAbsent("price", order.price(), prices))
                .trigger(Objects.requireNonNullElse(order.triggerBy(), TriggerBy.LAST), triggerTicks, trailingPpm)
                .timeInForce(timeInForce(), lifetimeNs == 0 ? 0 : nowNs + lifetimeNs)
                .flags(order.postOnly(), order.reduceOnly())
                .retries(retries);
        final long displayLots =
                arguments.positiveOrAbsent("displayQuantity", order.displayQuantity(), shard.quantities());
        if (twapNs > 0) {
            terms.algorithm(Algorithm.TWAP, 0, twapNs, slices);
        } else if (displayLots > 0) {
            terms.algorithm(Algorithm.ICEBERG, displayLots, 0, 0);
        }
        return link(cell, shard, terms);
    }

    private TimeInForce timeInForce() {
        final PlaceOrder.Lifetime given = order.timeInForce();
        if (given != null) {
            return TimeInForce.valueOf(given.name());
        } else if (lifetimeNs > 0) {
            return TimeInForce.GTD;
        }
        return order.price() == null ? TimeInForce.IOC : TimeInForce.GTC;
    }

    private ValidOrder link(CellQueries cell, Directory.Shard shard, OrderTerms entry) {
        final long takeProfitTicks =
                arguments.positiveOrAbsent("bracketTakeProfit", order.bracketTakeProfit(), shard.prices());
        final long stopTicks = arguments.positiveOrAbsent("bracketStop", order.bracketStop(), shard.prices());
        final long ocoTicks = arguments.positiveOrAbsent("ocoStop", order.ocoStop(), shard.prices());
        final long otoPriceTicks = arguments.positiveOrAbsent("otoPrice", order.otoPrice(), shard.prices());
        final long otoStopTicks = arguments.positiveOrAbsent("otoStop", order.otoStop(), shard.prices());
        final Side exit = entry.side().opposite();
        if (takeProfitTicks > 0 || stopTicks > 0) {
            arguments.require(
                    "bracketTakeProfit",
                    order.bracketTakeProfit(),
                    "a bracket",
                    ", or use " + arguments.label("otoStop") + " for a stop alone");
            arguments.require(
                    "bracketStop",
                    order.bracketStop(),
                    "a bracket",
                    ", or use " + arguments.label("otoPrice") + " for a take-profit alone");
            final long entryTicks = entryTicks(cell, shard, entry);
            checkExit("bracketTakeProfit", takeProfitTicks, entry.side().sign(), entryTicks, shard);
            checkExit("bracketStop", stopTicks, exit.sign(), entryTicks, shard);
            return list(
                    shard,
                    ListKind.BRACKET,
                    entry,
                    leg(entry, exit, takeProfitTicks, 0),
                    leg(entry, exit, 0, stopTicks));
        } else if (ocoTicks > 0) {
            arguments.require("price", order.price(), arguments.label("ocoStop"));
            return list(
                    shard,
                    ListKind.OCO,
                    entry,
                    leg(entry, entry.side(), 0, ocoTicks).flags(false, entry.isReduceOnly()));
        } else if (otoStopTicks > 0) {
            checkExit("otoStop", otoStopTicks, exit.sign(), entryTicks(cell, shard, entry), shard);
        }
        return otoPriceTicks > 0 || otoStopTicks > 0
                ? list(shard, ListKind.OTO, entry, leg(entry, exit, otoPriceTicks, otoStopTicks))
                : list(shard, ListKind.SINGLE, entry);
    }

    private ValidOrder list(Directory.Shard shard, ListKind kind, OrderTerms... legs) {
        return new ValidOrder(shard, kind, List.of(legs), List.copyOf(arguments.warnings()));
    }

    /** A linked order for the entry's quantity: a limit order, a stop order, or with both prices a stop-limit order. */
    private static OrderTerms leg(OrderTerms entry, Side side, long priceTicks, long stopTicks) {
        final OrderTerms leg = new OrderTerms().begin(side, entry.quantityLots());
        if (stopTicks == 0) {
            return leg.type(OrderType.LIMIT, priceTicks);
        }
        return leg.type(priceTicks == 0 ? OrderType.STOP_MARKET : OrderType.STOP_LIMIT, priceTicks)
                .trigger(entry.triggerBy(), stopTicks, 0)
                .retries(STOP_RETRIES);
    }

    /** 0 if it is unknown. */
    private static long entryTicks(CellQueries cell, Directory.Shard shard, OrderTerms entry) {
        return cell.status(shard)
                .map(status -> ValidOrder.expectedTicks(entry, status.bidTicks(), status.askTicks()))
                .orElseGet(() -> ValidOrder.expectedTicks(entry, 0, 0));
    }

    /** An exit on the wrong side of the entry would close the position at once. */
    private void checkExit(String field, long ticks, int direction, long entryTicks, Directory.Shard shard) {
        if (entryTicks > 0 && direction * (ticks - entryTicks) <= 0) {
            throw arguments.invalid(
                    field,
                    "must be " + (direction > 0 ? "above" : "below") + " the entry price "
                            + shard.prices().format(entryTicks) + ", but is "
                            + shard.prices().format(ticks),
                    "Place a take-profit on the winning side of the entry price, and a stop-loss on the losing side.");
        }
    }
}
