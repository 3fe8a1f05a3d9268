package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.order.Stop;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The trigger of a conditional order and the order that it places, parsed from its parameters. */
public final class AlgoTerms {
    /** Precedes the algo id in the name of a triggered order, unless the request has named that order. */
    public static final String UNNAMED = "algo-";

    private static final String TRAILING = "TRAILING_STOP_MARKET";
    private static final Pattern RATE = Pattern.compile("[0-9]{1,2}(\\.[0-9]{1,8})?");

    /** A callback rate of 1 is one percent: a hundred bips. */
    private static final int BIPS_EXPONENT = -2;

    private static final long BIPS_MIN = 10;
    private static final long BIPS_MAX = 1_000;

    private AlgoTerms() {}

    static Stop stop(Listing listing, Parameters parameters) throws Refusal {
        final OrderSide side = OrderTerms.side(parameters.require("side"));
        final String type = parameters.require("type");
        if (type.equals(TRAILING)) {
            return trailing(listing, parameters, side);
        }
        for (final String name : new String[] {"activatePrice", "activationPrice", "callbackRate"}) {
            if (parameters.find(name) != null) {
                throw new Refusal(VenueError.notRequired(name));
            }
        }
        final long ticks = OrderTerms.price(listing, parameters.require("triggerPrice"));
        return switch (type) {
            case "STOP", "STOP_MARKET" -> new Stop(side, side == OrderSide.BUY, ticks, 0);
            case "TAKE_PROFIT", "TAKE_PROFIT_MARKET" -> new Stop(side, side == OrderSide.SELL, ticks, 0);
            default -> throw new Refusal(VenueError.INVALID_TYPE);
        };
    }

    /** It begins at once, or where the price has become better. */
    private static Stop trailing(Listing listing, Parameters parameters, OrderSide side) throws Refusal {
        if (parameters.find("triggerPrice") != null) {
            throw new Refusal(VenueError.notRequired("triggerPrice"));
        }
        final String rate = parameters.require("callbackRate");
        final long bips = RATE.matcher(rate).matches() ? Decimals.parse(rate, BIPS_EXPONENT) : 0;
        if (bips < BIPS_MIN || bips > BIPS_MAX) {
            throw new Refusal(VenueError.invalid("callbackRate"));
        }
        final String activation = activation(parameters);
        final long ticks = activation == null ? 0 : OrderTerms.price(listing, activation);
        return new Stop(side, side == OrderSide.SELL, ticks, bips);
    }

    /** Documents and connectors call it differently. */
    private static @Nullable String activation(Parameters parameters) {
        final String price = parameters.find("activatePrice");
        return price == null ? parameters.find("activationPrice") : price;
    }

    static boolean isByMark(Parameters parameters) throws Refusal {
        final String workingType = parameters.find("workingType");
        if (workingType != null && !workingType.equals("MARK_PRICE") && !workingType.equals("CONTRACT_PRICE")) {
            throw new Refusal(VenueError.USDM_WORKING_TYPE);
        }
        return "MARK_PRICE".equals(workingType);
    }

    /** Only a market order closes whatever there is then, so it says neither how much nor that it reduces. */
    static void checkClosing(Parameters parameters) throws Refusal {
        final String type = parameters.require("type");
        if (!type.equals("STOP_MARKET") && !type.equals("TAKE_PROFIT_MARKET")) {
            throw new Refusal(VenueError.USDM_CLOSE_POSITION);
        }
        if (parameters.find("quantity") != null) {
            throw new Refusal(VenueError.USDM_CLOSE_QUANTITY);
        }
        if (parameters.find("reduceOnly") != null) {
            throw new Refusal(VenueError.notRequired("reduceOnly"));
        }
        PositionSide.parse(parameters.printable("positionSide"));
    }

    /** The order that it will place. */
    static Parameters placed(Parameters algo, long algoId) throws Refusal {
        final Parameters order = new Parameters();
        for (final String name :
                new String[] {"symbol", "side", "quantity", "positionSide", "reduceOnly", "selfTradePreventionMode"}) {
            order.copy(algo, name, name);
        }
        final boolean isMarket = algo.require("type").endsWith("_MARKET");
        order.put("type", isMarket ? "MARKET" : "LIMIT");
        if (!isMarket) {
            order.copy(algo, "price", "price");
            order.copy(algo, "priceMatch", "priceMatch");
            order.put("timeInForce", algo.find("timeInForce") == null ? "GTC" : algo.require("timeInForce"));
        }
        order.copy(algo, "tag", "tag");
        order.put("newClientOrderId", Objects.requireNonNullElse(algo.find("newClientOrderId"), UNNAMED + algoId));
        return order;
    }
}
