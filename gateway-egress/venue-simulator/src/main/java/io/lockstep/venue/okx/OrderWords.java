package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.face.Args;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Orders in OKX's words, put into the exchange's. What is documented and not simulated is refused. */
final class OrderWords {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]{1,32}");
    private static final Pattern TAG = Pattern.compile("[a-zA-Z0-9]{1,16}");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,20}(\\.[0-9]{1,20})?");
    private static final long LONGEST_MS = 60_000;

    /** Stops that are attached to an order, and what only options, events and borrowed money have. */
    private static final List<String> UNSUPPORTED =
            List.of("attachAlgoOrds", "tpTriggerPx", "slTriggerPx", "pxUsd", "pxVol", "speedBump", "outcome");

    private OrderWords() {}

    /**
     * Reads what is to be placed.
     *
     * @param parameters take what is good, as far as it was read
     * @param spotMode how the account trades spot: cash or cross
     */
    static void place(Instrument instrument, Args order, String spotMode, Parameters parameters) throws Refusal {
        parameters.put("symbol", instrument.listing().symbol());
        final String name = order.find("clOrdId");
        if (name != null) {
            parameters.put("newClientOrderId", checked("clOrdId", name, NAME));
        }
        final String tag = order.find("tag");
        if (tag != null) {
            parameters.put("tag", checked("tag", tag, TAG));
        }
        for (final String each : UNSUPPORTED) {
            if (order.find(each) != null) {
                throw new Refusal(OkxErrors.wrong(each));
            }
        }
        final String tradeMode = order.require("tdMode");
        if (!tradeMode.equals(instrument.isSpot() ? spotMode : "cross")
                && (instrument.isSpot() || !tradeMode.equals("isolated"))) {
            throw new Refusal(
                    List.of("cash", "cross", "isolated").contains(tradeMode)
                            ? OkxErrors.ACCOUNT_MODE
                            : OkxErrors.wrong("tdMode"));
        }
        final String side = order.require("side");
        if (!side.equals("buy") && !side.equals("sell")) {
            throw new Refusal(OkxErrors.wrong("side"));
        }
        parameters.put("side", side.toUpperCase(Locale.ROOT));
        position(instrument, order, parameters);
        final boolean isMarket = type(instrument, order.require("ordType"), parameters);
        if (!isMarket) {
            parameters.put("price", checked("px", order.require("px"), DECIMAL));
        }
        final String size = checked("sz", order.require("sz"), DECIMAL);
        final String unit = order.find("tgtCcy");
        final boolean isByMoney =
                isMarket && instrument.isSpot() && (unit == null ? side.equals("buy") : unit.equals("quote_ccy"));
        parameters.put(isByMoney ? "quoteOrderQty" : "quantity", isByMoney ? size : quantity(instrument, size));
    }

    /** Reads a stop-market algo order, of the type conditional or trigger. */
    static void placeStop(Instrument instrument, Args order, String spotMode, Parameters parameters) throws Refusal {
        final String type = order.require("ordType");
        if (!type.equals("conditional") && !type.equals("trigger")) {
            throw new Refusal(OkxErrors.wrong("ordType"));
        }
        final String trigger = type.equals("trigger") ? "triggerPx" : "slTriggerPx";
        final String price = type.equals("trigger") ? "orderPx" : "slOrdPx";
        if (!order.require(price).equals("-1")) {
            throw new Refusal(OkxErrors.wrong(price));
        }
        final Parameters placed = new Parameters();
        place(instrument, order.with("ordType", "market").with(trigger, ""), spotMode, placed);
        for (final String name : List.of("symbol", "side", "quantity", "positionSide", "reduceOnly", "tag")) {
            parameters.copy(placed, name, name);
        }
        parameters.put("algoType", "CONDITIONAL");
        parameters.put("type", "STOP_MARKET");
        parameters.put("dialectType", type);
        parameters.put("triggerPrice", checked(trigger, order.require(trigger), DECIMAL));
        parameters.put("workingType", order.text(trigger + "Type").equals("mark") ? "MARK_PRICE" : "CONTRACT_PRICE");
        nameStop(order, parameters);
    }

    static void nameStop(Args order, Parameters parameters) throws Refusal {
        if (order.find("algoId") != null) {
            parameters.put("algoId", order.text("algoId"));
        } else if (order.find("algoClOrdId") != null) {
            parameters.put("clientAlgoId", checked("algoClOrdId", order.text("algoClOrdId"), NAME));
        }
    }

    /** A position of its own for each direction, or one for both. */
    private static void position(Instrument instrument, Args order, Parameters parameters) throws Refusal {
        final String position = order.text("posSide");
        final boolean isNet = position.isEmpty() || position.equals("net");
        if (!isNet && (instrument.isSpot() || !List.of("long", "short").contains(position))) {
            throw new Refusal(OkxErrors.wrong("posSide"));
        }
        if (!isNet) {
            parameters.put("positionSide", position.toUpperCase(Locale.ROOT));
        } else if (order.isTrue("reduceOnly") && !instrument.isSpot()) {
            parameters.put("reduceOnly", "true");
        }
    }

    /** @return whether it is a market order */
    private static boolean type(Instrument instrument, String type, Parameters parameters) throws Refusal {
        switch (type) {
            case "market" -> parameters.put("type", "MARKET");
            case "optimal_limit_ioc" -> {
                if (instrument.isSpot()) {
                    throw new Refusal(OkxErrors.wrong("ordType"));
                }
                parameters.put("type", "MARKET");
            }
            case "post_only" -> {
                parameters.put("type", instrument.isSpot() ? "LIMIT_MAKER" : "LIMIT");
                if (!instrument.isSpot()) {
                    parameters.put("timeInForce", "GTX");
                }
            }
            case "limit", "ioc", "fok" -> {
                parameters.put("type", "LIMIT");
                parameters.put("timeInForce", type.equals("limit") ? "GTC" : type.toUpperCase(Locale.ROOT));
            }
            default -> throw new Refusal(OkxErrors.wrong("ordType"));
        }
        return type.equals("market") || type.equals("optimal_limit_ioc");
    }

    /**
     * Reads which order is meant.
     *
     * @param none what is said where none is named
     */
    static void name(Instrument instrument, Args order, VenueError none, Parameters parameters) throws Refusal {
        parameters.put("symbol", instrument.listing().symbol());
        final String number = order.find("ordId");
        final String name = order.find("clOrdId");
        if (number != null) {
            parameters.put("orderId", Long.toString(order.number("ordId", 0)));
        } else if (name != null) {
            parameters.put("origClientOrderId", checked("clOrdId", name, NAME));
        } else {
            throw new Refusal(none);
        }
    }

    /** Reads what an order is to become. */
    static void amend(Instrument instrument, Args order, Parameters parameters) throws Refusal {
        name(instrument, order, OkxErrors.NO_ORDER_NAMED, parameters);
        final String price = order.find("newPx");
        final String size = order.find("newSz");
        if (price == null && size == null) {
            throw new Refusal(OkxErrors.NOTHING_AMENDED);
        }
        if (price != null) {
            parameters.put("price", checked("newPx", price, DECIMAL));
        }
        if (size != null) {
            parameters.put("quantity", quantity(instrument, checked("newSz", size, DECIMAL)));
        }
    }

    /**
     * Until when a request may take effect.
     *
     * @param expiry null where it does not matter
     * @return whether that is over
     */
    static boolean isLate(@Nullable String expiry, long nowMs, Parameters parameters) throws Refusal {
        if (expiry == null || expiry.isEmpty()) {
            return false;
        }
        if (!expiry.matches("[0-9]{13}")) {
            throw new Refusal(OkxErrors.wrong("expTime"));
        }
        final long leftMs = Long.parseLong(expiry) - nowMs;
        parameters.put("recvWindow", Long.toString(Math.min(leftMs, LONGEST_MS)));
        return leftMs <= 0;
    }

    private static String quantity(Instrument instrument, String size) throws Refusal {
        final BigDecimal number = new BigDecimal(size);
        if (number.signum() == 0) {
            throw new Refusal(OkxErrors.wrong("sz"));
        }
        if (!instrument.isWhole(number)) {
            throw new Refusal(OkxErrors.LOT_SIZE);
        }
        return instrument.quantity(number);
    }

    private static String checked(String name, String value, Pattern pattern) throws Refusal {
        if (!pattern.matcher(value).matches()) {
            throw new Refusal(OkxErrors.wrong(name));
        }
        return value;
    }
}
