package io.lockstep.statemachine.engine.risk;

/** The checks of an order, in their order; each shows what it looked at and what it allows to a {@link RiskTrace}. */
public enum Check {
    QUANTITY_STEP(Unit.LOTS, Bound.NONE, "the quantity is a multiple of the instrument's step"),
    MIN_QUANTITY(Unit.LOTS, Bound.AT_LEAST, "the quantity is not below the instrument's minimum"),
    MAX_QUANTITY(Unit.LOTS, Bound.AT_MOST, "the quantity is not above the maximum of instrument and shard"),
    TRADING_STATE(Unit.STATE, Bound.NONE, "trading is not halted; 0 is ACTIVE, 1 REDUCING, 2 HALTED"),
    LIMITS_SET("the shard has its limits"),
    GATEWAY("a gateway holds the account's lease"),
    INSTRUMENT_OPEN("the venue takes orders on the instrument, and it has not expired"),
    REDUCING("trading is not restricted to reducing positions, or the order reduces one"),
    LIVE_PRICES("a live account's prices come from the exchange, or the order only reduces; shown only if they do not"),
    IN_DOUBT(Unit.COUNT, Bound.NONE, "no attempt of the shard is in doubt, or the order only reduces"),
    BOOK_AGE_NS(Unit.NS, Bound.AT_MOST, "the market data is fresh"),
    PRICE_STEP(Unit.PRICE, Bound.NONE, "the price is a multiple of the instrument's step"),
    PRICE_COLLAR(
            Unit.HALF_TICKS,
            Bound.AT_MOST,
            "the price is not too much worse than the middle of the market; in half ticks"),
    PRICE_BAND("the price is within the venue's band and price bounds"),
    MIN_NOTIONAL(Unit.QUOTE, Bound.AT_LEAST, "the order's value is not below the instrument's minimum"),
    MAX_NOTIONAL(
            Unit.QUOTE,
            Bound.AT_MOST,
            "the order's value is not above the venue's maximum, and if it does not only reduce, not above the shard's"),
    SELF_TRADE(Unit.PRICE, Bound.NONE, "the price does not reach our own best order on the other side"),
    ORDER_RATE("one more order is within the rates; its numbers are always 0"),
    REDUCE_ONLY("a reduce-only order reduces the position"),
    POSITION(Unit.LOTS, Bound.AT_MOST, "position and open orders together are within the shard's maximum"),
    POSITION_SIDE(Unit.LOTS, Bound.NONE, "in hedging mode the position stays on its side of zero"),
    DUPLICATE("no equal order was placed a moment ago; 1 if there was one"),
    OPEN_ORDERS(Unit.COUNT, Bound.AT_MOST, "the number of other open orders is within the limit"),
    GROSS_EXPOSURE(Unit.SETTLE, Bound.AT_MOST, "gross exposure is within the limit"),
    NET_EXPOSURE(Unit.SETTLE, Bound.AT_MOST, "net exposure is within the limit"),
    BALANCE(Unit.PAYMENT, Bound.AT_MOST, "the wallet has what the order costs"),
    MARGIN(Unit.SETTLE, Bound.AT_MOST, "the margin needed is within the equity and the limit"),
    LIQUIDATION_DISTANCE(Unit.PPM, Bound.AT_LEAST, "no position is closer to liquidation than the limit"),
    FUNDS(Unit.SETTLE, Bound.AT_MOST, "the allocated funds are enough"),
    MARGIN_KNOWN("the venue's leverage, brackets and wallet balance are known, as a margin limit requires"),
    FIRM_BUDGET("the firm's risk service has granted a budget for the account, and it has not expired"),
    FIRM_LOSS(Unit.SETTLE, Bound.NONE, "the cell's daily loss is below its share of the firm's limit"),
    FIRM_EXPOSURE(
            Unit.SETTLE,
            Bound.NONE,
            "exposure in the asset, or at the venue, is within the cell's share of the firm's limit"),
    OWNERS_KNOWN(
            "after a recovery, the account has been compared and every position has an owner, or the strategy only closes its own"),
    LISTED("no delisting is announced, or the order only reduces; shown only if one is"),
    LEVERAGE_SET("the venue has the requested leverage and margin mode, or is about to confirm them"),
    LEVERAGE(Unit.COUNT, Bound.AT_MOST, "the leverage is within the limit");

    /** What a check's numbers are. */
    public enum Unit {
        LOTS,
        PRICE,
        HALF_TICKS,
        QUOTE,
        SETTLE,
        PAYMENT,
        NS,
        PPM,
        COUNT,
        STATE,
        YES_NO
    }

    /** How the observed number must relate to the allowed one, if their difference is a headroom. */
    public enum Bound {
        AT_MOST,
        AT_LEAST,
        NONE
    }

    private final Unit unit;
    private final Bound bound;
    private final String meaning;

    Check(String meaning) {
        this(Unit.YES_NO, Bound.NONE, meaning);
    }

    Check(Unit unit, Bound bound, String meaning) {
        this.unit = unit;
        this.bound = bound;
        this.meaning = meaning;
    }

    public Unit unit() {
        return unit;
    }

    public Bound bound() {
        return bound;
    }

    /** What must hold, in one line for people. */
    public String meaning() {
        return meaning;
    }

    public boolean concernsBudget() {
        return this == FIRM_BUDGET || this == FIRM_LOSS || this == FIRM_EXPOSURE;
    }
}
