package io.lockstep.backtest.report;

/** Explains the error codes with which the paper venue rejects an order. They are Binance's. */
final class VenueCodes {
    private VenueCodes() {}

    static String explain(int code) {
        return meaning(code) + " (code " + code + ")";
    }

    private static String meaning(int code) {
        return switch (code) {
            case -1003, -1015 -> "the order rate exceeded the venue's rate limit";
            case -1013 -> "the price, quantity or notional violates the instrument's filters, or the market is closed";
            case -1021, -5028 -> "the order arrived after its deadline; reduce --latency";
            case -1111, -4014, -4023 -> "the price or quantity is not a multiple of the tick size or lot size";
            case -1121 -> "the venue does not list the symbol";
            case -2010 ->
                "the balance was insufficient, the order book was empty, or a post-only order would have crossed the spread";
            case -2018, -2019, -2028 -> "the margin was insufficient; reduce the order size or raise --capital";
            case -2020 -> "the order book had no liquidity for the order";
            case -2021 -> "the trigger price had already been reached";
            case -2022, -4118 -> "a reduce-only order would not have reduced the position";
            case -2025, -4045 -> "the account had too many open orders";
            case -2027 -> "the position would have exceeded the maximum for its leverage; reduce the order size";
            case -4001, -4002 -> "the price is outside the instrument's minimum and maximum";
            case -4003, -4004 -> "the quantity is below the instrument's minimum; increase the order size";
            case -4005 -> "the quantity is above the instrument's maximum; split the order";
            case -4016, -4024, -4131, -4183, -4184 -> "the price is outside the venue's band around the mark price";
            case -4116 -> "the client order id was already in use";
            case -4141 -> "the instrument was closed for trading";
            case -4164 -> "the notional is below the instrument's minimum; increase the order size";
            case -5021 -> "a fill-or-kill order could not be filled completely";
            case -5022 -> "a post-only order would have crossed the spread";
            case -5040 -> "the expiry time of a good-till-date order is too near or too far";
            default -> "the venue considered the request invalid";
        };
    }
}
