package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;

/** Bybit's error codes, and the translation of the exchange's refusals into them. Bybit sends errors with HTTP 200. */
final class BybitErrors {
    static final VenueError TIMED_OUT = error(10000, "Server Timeout");
    static final VenueError EXPIRED = error(10002, "The request time exceeds the time window range.");
    static final VenueError NO_PERMISSION = error(10005, "Permission denied, please check your API key permissions.");
    static final VenueError RATE_LIMITED = error(10006, "Too many visits. Exceeded the API Rate Limit.");
    static final VenueError NOT_LOGGED_ON = error(10007, "User authentication failed.");
    static final VenueError UNAVAILABLE = error(10016, "Server error.");
    static final VenueError NO_ROUTE = new VenueError(10017, "Route not found.", 404);
    static final VenueError SAME_LEVERAGE = error(110043, "Set leverage has not been modified.");
    static final VenueError BUSY = error(10429, "System level frequency protection");

    private static final int INVALID_PARAMETER = 10001;

    private BybitErrors() {}

    private static VenueError error(int code, String message) {
        return new VenueError(code, message, Outcome.OK);
    }

    static Refusal invalid(String parameter) {
        return new Refusal(error(INVALID_PARAMETER, "params error: " + parameter + " invalid"));
    }

    /** Keeps the exchange's message, which is more specific than Bybit's. */
    static VenueError of(VenueError error, boolean isSpot) {
        if (error.code() > 0) {
            return error;
        }
        if (error.code() == Args.MISSING || error.code() == Args.INVALID) {
            return invalid(error.message()).error();
        }
        return error.equals(VenueError.INVALID_SYMBOL)
                ? invalid("symbol").error()
                : error(code(error, isSpot), error.message());
    }

    private static int code(VenueError error, boolean isSpot) {
        if (error.equals(VenueError.DUPLICATE_ORDER) || error.equals(VenueError.USDM_DUPLICATE_ORDER)) {
            return isSpot ? 170141 : 110072;
        }
        if (error.equals(VenueError.NO_FUNDS) || error.equals(VenueError.USDM_MARGIN)) {
            return isSpot ? 170131 : 110007;
        }
        if (error.equals(VenueError.WOULD_TRIGGER)) {
            return 110093;
        }
        return switch (error.code()) {
            case -1008 -> BUSY.code();
            case -1021, -5028 -> EXPIRED.code();
            case -1022 -> 10004;
            case -2014, -2015 -> 10003;
            case -2011, -2013 -> isSpot ? 170213 : 110001;
            case -2022 -> 110017;
            case -4016, -4024 -> 110003;
            case -4059 -> 110025;
            case -4164 -> 110094;
            default -> error.message().endsWith("NOTIONAL") ? 170140 : INVALID_PARAMETER;
        };
    }
}
