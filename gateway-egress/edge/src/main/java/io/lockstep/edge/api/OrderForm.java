package io.lockstep.edge.api;

import io.lockstep.codecs.Unit;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.wire.Names;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads an order from a request body. Every field that is given takes effect, or the request is rejected. */
final class OrderForm {

    private static final EnumSet<TimeInForce> TIMES = EnumSet.of(TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK);
    private static final long MAX_DURATION_NS = TimeUnit.DAYS.toNanos(3_650);
    private static final long MAX_TRAILING_PPM = 500_000;
    private static final int DEFAULT_SLICES = 10;
    private static final int MAX_SLICES = 10_000;

    /** A stop-loss that the venue rejects is retried as often as a strategy's. */
    private static final int STOP_RETRIES = 60;

    private final Fields fields;
    private final Instrument instrument;
    private final OrderTerms terms = new OrderTerms();
    private String warning = "";

    private OrderForm(Fields fields, Instrument instrument) {
        this.fields = fields;
        this.instrument = instrument;
    }

    static OrderRequest read(Fields fields, Targets targets, long nowNs) {
        final Shard shard = targets.shard(fields.scalar("shard"));
        final OrderForm form = new OrderForm(fields, shard.instrument());
        form.terms.begin(
                fields.choiceOf("side", Side.class, EnumSet.allOf(Side.class)),
                fields.positive("quantity", shard.instrument().quantityExponent()));
        form.readType();
        form.readTimeInForce(nowNs);
        form.readAlgorithm();
        final OrderRequest request = form.readList(shard);
        fields.end();
        return request;
    }

    private long price(String name) {
        return fields.positiveOrAbsent(name, instrument.priceExponent());
    }

    private long duration(String name) {
        if (!fields.has(name)) {
            return 0;
        }
        Unit.MILLISECONDS.warning(name, fields.scalar(name)).ifPresent(text -> warning = text);
        return fields.value(name, name, Unit.MILLISECONDS, 1, MAX_DURATION_NS);
    }

    private void atMostOne(String... names) {
        final List<String> given = Stream.of(names).filter(fields::has).toList();
        if (given.size() > 1) {
            throw Problem.invalid(
                    given.getFirst(), "cannot be combined with " + given.get(1), "Remove one of the two fields.");
        }
    }

    private void require(String name, String requiredBy) {
        if (!fields.has(name)) {
            throw Problem.of(ProblemType.MISSING_FIELD, name, "this field is required for " + requiredBy)
                    .withRemedy("Add " + name + " with a positive value.");
        }
    }

    private void readType() {
        atMostOne("stop", "takeProfit", "trailingDistance");
        atMostOne("price", "trailingDistance");
        final long trailingPpm = fields.has("trailingDistance")
                ? fields.value("trailingDistance", "trailingDistance", Unit.PPM, 1, MAX_TRAILING_PPM)
                : 0;
        final TriggerBy by = fields.choice("triggerBy", TriggerBy.class, EnumSet.allOf(TriggerBy.class));
        terms.type(impliedType(), price("price"))
                .trigger(by == null ? TriggerBy.LAST : by, price("stop") + price("takeProfit"), trailingPpm);
        final OrderType expected = fields.choice("type", OrderType.class, EnumSet.allOf(OrderType.class));
        if (expected == null) {
            Stream.of("price", "stop", "takeProfit")
                    .filter(fields::isNull)
                    .findFirst()
                    .ifPresent(name -> warning = name + " is null, so the order is of type " + terms.type()
                            + ". Send type to have a missing price rejected.");
            return;
        }
        requiredFields(expected).forEach(name -> require(name, "type " + expected));
        if (expected != terms.type()) {
            throw Problem.invalid(
                    "type",
                    "is " + expected + ", but the other fields describe a " + terms.type() + " order",
                    "Change the type, or remove the prices that it does not use.");
        }
    }

    private OrderType impliedType() {
        final boolean isPriced = fields.has("price");
        if (fields.has("stop")) {
            return isPriced ? OrderType.STOP_LIMIT : OrderType.STOP_MARKET;
        } else if (fields.has("takeProfit")) {
            return isPriced ? OrderType.TAKE_PROFIT_LIMIT : OrderType.TAKE_PROFIT_MARKET;
        } else if (fields.has("trailingDistance")) {
            return OrderType.TRAILING_STOP;
        }
        return isPriced ? OrderType.LIMIT : OrderType.MARKET;
    }

    private static List<String> requiredFields(OrderType type) {
        return switch (type) {
            case MARKET -> List.of();
            case LIMIT -> List.of("price");
            case STOP_MARKET -> List.of("stop");
            case STOP_LIMIT -> List.of("stop", "price");
            case TAKE_PROFIT_MARKET -> List.of("takeProfit");
            case TAKE_PROFIT_LIMIT -> List.of("takeProfit", "price");
            case TRAILING_STOP -> List.of("trailingDistance");
        };
    }

    private void readTimeInForce(long nowNs) {
        atMostOne("expiresAfter", "timeInForce");
        final TimeInForce given = fields.choice("timeInForce", TimeInForce.class, TIMES);
        final long lifetimeNs = duration("expiresAfter");
        if (lifetimeNs > 0) {
            terms.timeInForce(TimeInForce.GTD, nowNs + lifetimeNs);
        } else {
            final TimeInForce standard = terms.type().isAtMarket() ? TimeInForce.IOC : TimeInForce.GTC;
            terms.timeInForce(given == null ? standard : given, 0);
        }
        terms.flags(fields.flag("postOnly"), fields.flag("reduceOnly"));
    }

    private void readAlgorithm() {
        atMostOne("displayQuantity", "twapDuration");
        final boolean hasSlices = fields.has("twapSlices");
        if (hasSlices || fields.has("twapDuration")) {
            require("twapDuration", "twapSlices");
            final long slices = hasSlices
                    ? fields.value("twapSlices", "twapSlices", Unit.of("slices"), 1, MAX_SLICES)
                    : DEFAULT_SLICES;
            terms.algorithm(Algorithm.TWAP, 0, duration("twapDuration"), (int) slices);
        } else if (fields.has("displayQuantity")) {
            terms.algorithm(Algorithm.ICEBERG, fields.positive("displayQuantity", instrument.quantityExponent()), 0, 0);
        }
    }

    private OrderRequest readList(Shard shard) {
        atMostOne("ocoStop", "bracketStop");
        final long takeProfitTicks = price("bracketTakeProfit");
        final long stopTicks = price("bracketStop");
        final long ocoTicks = price("ocoStop");
        if (takeProfitTicks > 0 || stopTicks > 0) {
            require("bracketTakeProfit", "a bracket");
            require("bracketStop", "a bracket");
            checkBracket(takeProfitTicks, stopTicks, shard);
            final Side exit = terms.side().opposite();
            final OrderTerms takeProfit =
                    new OrderTerms().begin(exit, terms.quantityLots()).type(OrderType.LIMIT, takeProfitTicks);
            return new OrderRequest(
                    shard, ListKind.BRACKET, List.of(terms, takeProfit, stop(exit, stopTicks)), warning);
        } else if (ocoTicks > 0) {
            require("price", "ocoStop");
            final OrderTerms stop = stop(terms.side(), ocoTicks).flags(false, terms.isReduceOnly());
            return new OrderRequest(shard, ListKind.OCO, List.of(terms, stop), warning);
        }
        return new OrderRequest(shard, ListKind.SINGLE, List.of(terms), warning);
    }

    /** An exit on the wrong side of the entry would close the position at once. */
    private void checkBracket(long takeProfitTicks, long stopTicks, Shard shard) {
        final long entryTicks = OrderRequest.expectedTicks(terms, shard);
        final int sign = terms.side().sign();
        final String entry = " the entry price " + Names.price(instrument, entryTicks);
        final String remedy = "Place the take-profit and the stop-loss on opposite sides of the entry price.";
        if (entryTicks > 0 && sign * (takeProfitTicks - entryTicks) <= 0) {
            throw Problem.invalid("bracketTakeProfit", "must be " + (sign > 0 ? "above" : "below") + entry, remedy);
        } else if (entryTicks > 0 && sign * (entryTicks - stopTicks) <= 0) {
            throw Problem.invalid("bracketStop", "must be " + (sign > 0 ? "below" : "above") + entry, remedy);
        }
    }

    private OrderTerms stop(Side side, long triggerTicks) {
        return new OrderTerms()
                .begin(side, terms.quantityLots())
                .type(OrderType.STOP_MARKET, 0)
                .trigger(terms.triggerBy(), triggerTicks, 0)
                .retries(STOP_RETRIES);
    }
}
