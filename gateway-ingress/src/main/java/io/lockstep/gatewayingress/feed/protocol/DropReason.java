package io.lockstep.gatewayingress.feed.protocol;

/** Why a frame was not used. */
public enum DropReason {
    NONE("used"),

    UNUSED_STREAM("an unused stream, such as candles or a subscription response"),
    NOT_MARKET_TRADE("an off-book trade, such as one of the insurance fund"),

    REPEATED("a duplicate, for example while a connection is replaced"),

    VENUE_ERROR("the venue refused a subscription, or could not serve one"),

    EMPTY("an empty message"),
    TOO_LONG("more bytes than FeedLimits.FRAME_BYTES"),
    TRUNCATED("the JSON ends too early"),
    MALFORMED("not JSON"),
    EXCESSIVE("exceeds the limit on nesting depth or token length"),
    TRAILING_BYTES("trailing data after the JSON"),

    WRONG_SHAPE("a value of another type than the venue documents"),
    MISSING_FIELD("a required field is missing"),
    DUPLICATE_FIELD("a duplicate field"),
    CONTRADICTORY("the stream's name and the event type disagree"),
    SYMBOL_TOO_LATE("a price or quantity precedes the symbol that defines its unit"),
    TOO_MANY_LEVELS("more levels than FeedLimits.LEVELS_PER_SIDE"),

    NOT_A_NUMBER("not plain decimal text: letters, an exponent, NaN"),
    NEGATIVE("a negative price, quantity or number"),
    FRACTION("not a whole number of ticks or lots"),
    OUT_OF_RANGE("a number out of range"),
    NOT_POSITIVE("a zero where there must be a price or quantity"),
    CROSSED("the bid is not below the ask"),
    BACKWARDS("an update's last sequence number is below its first"),

    UNKNOWN_SYMBOL("an instrument that was not subscribed to"),
    UNKNOWN_VENUE("a market of another exchange"),
    NOT_CONNECTED("received while the connection was down"),
    NOT_MARKET_DATA("trading rules, which are not market data");

    private final String meaning;

    DropReason(String meaning) {
        this.meaning = meaning;
    }

    /** One line for people. */
    public String meaning() {
        return meaning;
    }

    /** Whether a frame dropped for this reason shows that the venue talks sense, so its connection is alive. */
    public boolean provesLife() {
        return this == NONE || this == UNUSED_STREAM || this == NOT_MARKET_TRADE || this == REPEATED;
    }
}
