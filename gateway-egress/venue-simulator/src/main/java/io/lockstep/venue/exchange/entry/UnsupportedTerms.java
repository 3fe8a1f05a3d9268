package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.Set;

/**
 * Rejects, with Binance's own errors, order parameters that Binance supports and this venue does not, and validates enumerated
 * parameters.
 */
public final class UnsupportedTerms {
    private static final Set<String> CONDITIONAL =
            Set.of("STOP", "STOP_MARKET", "TAKE_PROFIT", "TAKE_PROFIT_MARKET", "TRAILING_STOP_MARKET");

    /** Orders meet the market only, never each other: each of these is kept. */
    private static final Set<String> SELF_TRADE_PREVENTIONS =
            Set.of("NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT", "TRANSFER");

    private static final Set<String> RESPONSES = Set.of("ACK", "RESULT", "FULL");
    private static final long STRATEGY_TYPE_MIN = 1_000_000;

    private UnsupportedTerms() {}

    static void check(Market market, Parameters parameters) throws Refusal {
        if (market == Market.SPOT) {
            checkSpot(parameters);
        } else {
            checkUsdm(parameters);
        }
        checkResponse(parameters);
        checkWord(
                parameters,
                "selfTradePreventionMode",
                SELF_TRADE_PREVENTIONS,
                market == Market.SPOT ? VenueError.SELF_TRADE_MODE : VenueError.USDM_SELF_TRADE_MODE);
    }

    /** Whether the answer that is wanted is one of those that there are. */
    public static void checkResponse(Parameters parameters) throws Refusal {
        checkWord(parameters, "newOrderRespType", RESPONSES, VenueError.invalid("newOrderRespType"));
    }

    private static void checkSpot(Parameters parameters) throws Refusal {
        if (parameters.find("icebergQty") != null) {
            throw new Refusal(VenueError.NO_ICEBERGS);
        }
        for (final String name : new String[] {"pegPriceType", "pegOffsetType", "pegOffsetValue"}) {
            if (parameters.find(name) != null) {
                throw new Refusal(VenueError.NO_PEGS);
            }
        }
        if (parameters.findNumber("strategyType", STRATEGY_TYPE_MIN) < STRATEGY_TYPE_MIN) {
            throw new Refusal(VenueError.STRATEGY_TYPE);
        }
        parameters.findNumber("strategyId", 0);
    }

    private static void checkUsdm(Parameters parameters) throws Refusal {
        final String type = parameters.find("type");
        if (type != null && CONDITIONAL.contains(type)) {
            throw new Refusal(VenueError.USDM_USE_ALGO_ORDER);
        }
        for (final String name : new String[] {"activationPrice", "callbackRate"}) {
            if (parameters.find(name) != null) {
                throw new Refusal(VenueError.notRequired(name));
            }
        }
        if (parameters.isTrue("priceProtect")) {
            throw new Refusal(VenueError.notRequired("priceProtect"));
        }
        if (parameters.isTrue("closePosition")) {
            throw new Refusal(VenueError.USDM_CLOSE_POSITION);
        }
    }

    private static void checkWord(Parameters parameters, String name, Set<String> words, VenueError otherwise)
            throws Refusal {
        final String word = parameters.find(name);
        if (word != null && !words.contains(word)) {
            throw new Refusal(otherwise);
        }
    }
}
