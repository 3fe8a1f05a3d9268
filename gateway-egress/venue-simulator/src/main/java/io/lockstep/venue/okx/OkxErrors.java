package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import java.util.HashMap;
import java.util.Map;

/** What OKX says where something is refused, and what the exchange's own refusals are there. */
final class OkxErrors {
    private static final int OK = 200;
    private static final int BAD = 400;
    private static final int UNAUTHORISED = 401;

    static final VenueError JSON = new VenueError(50002, "JSON syntax error", BAD);
    static final VenueError TIMED_OUT = new VenueError(
            50004,
            "API endpoint request timeout. (does not mean that the request was successful or failed, please check the request"
                    + " result).",
            BAD);
    static final VenueError UNAVAILABLE =
            new VenueError(50001, "Service temporarily unavailable. Please try again later.", 503);
    static final VenueError BUSY = new VenueError(50013, "Systems are busy. Please try again later.", 429);
    static final VenueError UNSUPPORTED_PATH = new VenueError(50005, "API endpoint is inactive or unavailable.", 410);
    static final VenueError EXPIRY_PAST = ok(
            50036,
            "The expTime can't be earlier than the current system time. Please adjust the expTime and try again.");
    static final VenueError EXPIRED = ok(50037, "Order expired.");
    static final VenueError TIMESTAMP_EXPIRED = new VenueError(50102, "Timestamp request expired.", UNAUTHORISED);
    static final VenueError NO_KEY =
            new VenueError(50103, "Request header \"OK-ACCESS-KEY\" cannot be empty.", UNAUTHORISED);
    static final VenueError WRONG_PASSPHRASE =
            new VenueError(50105, "Request header \"OK-ACCESS-PASSPHRASE\" incorrect.", UNAUTHORISED);
    static final VenueError NO_SIGNATURE =
            new VenueError(50106, "Request header \"OK-ACCESS-SIGN\" cannot be empty.", UNAUTHORISED);
    static final VenueError WRONG_TIMESTAMP = new VenueError(50112, "Invalid OK-ACCESS-TIMESTAMP.", UNAUTHORISED);
    static final VenueError WRONG_SIGNATURE = new VenueError(50113, "Invalid signature.", UNAUTHORISED);
    static final VenueError UNKNOWN_KEY = ok(50119, "API key doesn't exist");
    static final VenueError NO_PERMISSION = ok(50120, "This API key doesn't have permission to use this function");
    static final VenueError NO_INSTRUMENT = ok(51001, "Instrument ID, Instrument ID code or Spread ID doesn't exist.");
    static final VenueError NO_ORDER_NAMED = ok(51003, "Either client order ID or order ID is required.");
    static final VenueError ACCOUNT_MODE = ok(51010, "Request unsupported under current account mode");
    static final VenueError DUPLICATE = ok(51016, "Client order ID already exists.");
    static final VenueError TOO_SMALL = ok(51020, "Your order should meet or exceed the minimum order amount.");
    static final VenueError LOT_SIZE = ok(51121, "Order quantity must be a multiple of the lot size.");
    static final VenueError NOT_CANCELLED =
            ok(51400, "Order cancellation failed as the order has been filled, canceled or does not exist.");
    static final VenueError NOTHING_AMENDED = ok(51500, "You must enter a price, quantity, or TP/SL");
    static final VenueError NOT_AMENDED = ok(51503, "Your order has already been filled or canceled.");
    static final VenueError AMENDED_WOULD_TAKE =
            ok(51511, "Modification failed as the order price did not meet the requirement for Post Only.");
    static final VenueError NO_ORDER = ok(51603, "Order does not exist.");
    static final VenueError OPEN_POSITIONS =
            ok(59000, "Settings failed. Close any open positions or orders before modifying settings.");

    private static final VenueError PRICE_LIMIT = ok(51006, "Order price is not within the price limit");
    private static final VenueError PRECISION =
            ok(51150, "The precision of the number of trades or the price exceeds the limit.");
    private static final VenueError TOO_LARGE = ok(51005, "Your order amount exceeds the max order amount.");
    private static final VenueError TOO_MANY = ok(51025, "Order count exceeds the limit.");
    private static final VenueError SUSPENDED = ok(51022, "Contract suspended.");

    /** By the exchange's own refusal. */
    private static final Map<VenueError, VenueError> SAME = same();

    private OkxErrors() {}

    private static VenueError ok(int code, String message) {
        return new VenueError(code, message, OK);
    }

    static VenueError empty(String parameter) {
        return new VenueError(50014, "Parameter " + parameter + " can not be empty.", BAD);
    }

    static VenueError wrong(String parameter) {
        return new VenueError(51000, "Parameter " + parameter + " error", BAD);
    }

    private static Map<VenueError, VenueError> same() {
        final Map<VenueError, VenueError> same = new HashMap<>();
        same.put(VenueError.INVALID_SIGNATURE, WRONG_SIGNATURE);
        same.put(VenueError.API_KEY_FORMAT, new VenueError(50111, "Invalid OK-ACCESS-KEY.", UNAUTHORISED));
        same.put(VenueError.API_KEY_REFUSED, UNKNOWN_KEY);
        same.put(VenueError.SERVER_BUSY, BUSY);
        same.put(VenueError.STALE_TIMESTAMP, EXPIRED);
        same.put(VenueError.USDM_STALE_AT_MATCHING, EXPIRED);
        same.put(VenueError.INVALID_SYMBOL, NO_INSTRUMENT);
        same.put(VenueError.CLOSED, SUSPENDED);
        same.put(VenueError.USDM_CLOSED, SUSPENDED);
        same.put(VenueError.TOO_MUCH_PRECISION, PRECISION);
        same.put(VenueError.USDM_PRICE_STEP, PRECISION);
        same.put(VenueError.USDM_QUANTITY_STEP, LOT_SIZE);
        same.put(VenueError.USDM_QUANTITY_TOO_SMALL, TOO_SMALL);
        same.put(VenueError.USDM_QUANTITY_TOO_LARGE, TOO_LARGE);
        same.put(VenueError.USDM_PRICE_TOO_LOW, PRICE_LIMIT);
        same.put(VenueError.USDM_MARKET_TOO_FAR, PRICE_LIMIT);
        same.put(VenueError.USDM_TOO_MANY_ORDERS, TOO_MANY);
        same.put(VenueError.NO_FUNDS, ok(51008, "Order failed. Insufficient balance in account"));
        same.put(VenueError.USDM_MARGIN, ok(51008, "Order failed. Insufficient margin in account"));
        same.put(
                VenueError.USDM_MAX_POSITION,
                ok(51004, "Order failed. The position would be more than the maximum amount under current leverage."));
        same.put(VenueError.DUPLICATE_ORDER, DUPLICATE);
        same.put(VenueError.USDM_DUPLICATE_ORDER, DUPLICATE);
        same.put(
                VenueError.USDM_REDUCE_ONLY,
                ok(
                        51169,
                        "Order failed because you don't have any positions in this direction for this contract to reduce or"
                                + " close."));
        same.put(VenueError.USDM_POSITION_SIDE, wrong("posSide"));
        same.put(VenueError.TOO_LITTLE_ON_BOOK, ok(51109, "No available offers."));
        same.put(VenueError.UNKNOWN_ORDER, NOT_CANCELLED);
        same.put(VenueError.NO_SUCH_ORDER, NO_ORDER);
        same.put(VenueError.USDM_POSITION_MODE_ORDERS, OPEN_POSITIONS);
        same.put(VenueError.USDM_POSITION_MODE_POSITION, OPEN_POSITIONS);
        same.put(
                VenueError.USDM_INVALID_LEVERAGE,
                ok(59102, "Leverage exceeds the maximum limit. Please lower the leverage."));
        same.put(
                VenueError.USDM_LEVERAGE_TOO_SMALL,
                ok(59103, "Account margin is insufficient and leverage is too low. Please increase the leverage."));
        return same;
    }

    /** Whether something was refused: that a setting is so already is no reason at OKX. */
    static boolean isRefused(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                && !refused.error().equals(VenueError.USDM_POSITION_MODE_SAME);
    }

    /** What OKX says for a refusal of the exchange's; its own words stay where OKX has none for it. */
    static VenueError of(VenueError error) {
        if (error.code() > 0) {
            return error; // OKX's already
        }
        final VenueError same = SAME.get(error);
        if (same != null) {
            return same;
        }
        return switch (error.code()) {
            case Args.MISSING -> empty(error.message());
            case Args.INVALID -> wrong(error.message());
            case -1013 -> ofFilter(error.message());
            case -1102 -> error.message().contains("signature") ? NO_SIGNATURE : wrong("args");
            case -4016, -4024 -> PRICE_LIMIT;
            case -4164 -> TOO_SMALL;
            default -> ok(51000, error.message());
        };
    }

    private static VenueError ofFilter(String message) {
        return switch (message.substring(message.lastIndexOf(' ') + 1)) {
            case "PRICE_FILTER" -> PRECISION;
            case "LOT_SIZE", "NOTIONAL", "MIN_NOTIONAL" -> TOO_SMALL;
            case "MARKET_LOT_SIZE" -> TOO_LARGE;
            case "MAX_NUM_ORDERS" -> TOO_MANY;
            default -> PRICE_LIMIT;
        };
    }
}
