package io.lockstep.python;

/**
 * The messages between a host and its bot; {@code lockstep/bridge/protocol.py} is the other end.
 *
 * <p>The bot first sends its {@link BotSpec}, and then one response for each request. A frame is a 32-bit length in bytes, a 32-bit
 * status, and records. A record is its type and its fields, each a little-endian 64-bit word; a text is its length and its UTF-8
 * bytes, padded to whole words. Prices are in ticks, quantities in lots, and money in 10^-8.
 */
final class Protocol {
    /** Raised with every change of a record. */
    static final int VERSION = 4;

    /** The oldest package that is still served. It knows no request after READ_AHEAD. */
    static final int FIRST_VERSION = 1;

    /** The first that responds to CHART, and reads RANKS. */
    static final int CHART_VERSION = 3;

    /** The first that reads TRADE_HISTORY. */
    static final int HISTORY_VERSION = 3;
    /** The first that reads FUNDING and HEDGED_POSITION. */
    static final int HEDGE_VERSION = 4;

    /** The limit of a backtest. A live cell has a lower one. */
    static final int MAX_LEGS = 1_000;

    static final int HEADER_BYTES = 8;
    static final int MAX_FRAME_BYTES = 64 << 20;

    /** The status of a complete response. */
    static final int OK = 0;
    /**
     * The bot has read ahead, and waits in a callback for a request with the view. The response starts with the number of its
     * complete steps. The next response completes the step that waits, and the later steps are dropped.
     */
    static final int NEEDS_VIEW = 1;
    /** The response is the text of an error, and the bot has exited. */
    static final int ERROR = 2;

    /** Ends each step of a read-ahead request, and of its response. */
    static final int STEP = 0;

    // Requests. BotEvents writes them, and names their fields.
    static final int OPEN = 1;
    static final int RESTORE = 2;
    static final int PARAM = 3;
    static final int FUNDS = 4;
    static final int LEG = 5;
    static final int HISTORY = 6;
    static final int BAR = 7;
    static final int BARS_CLOSED = 8;
    static final int START = 9;
    static final int QUOTE = 10;
    static final int TRADE = 11;
    static final int ORDER = 12;
    static final int FILL = 13;
    static final int REJECTED = 14;
    static final int TIME = 15;
    static final int CHECKPOINT = 16;
    /** Starts a request of steps that the engine has not reached yet, and that therefore carry no view. */
    static final int READ_AHEAD = 17;
    /** A whole request before OPEN: a period, a leg, and all its bars in a backtest. */
    static final int ALL_BARS = 18;
    /** The backtest has ended. The response is a count and the texts of the bot's warnings. */
    static final int END = 19;
    /** Replaces the length of the bot's shortest time frame. */
    static final int BAR_LENGTH = 20;

    /** Part of the view: a leg, whether it is invested, the times of entry and last exit, and the words of the tag. */
    static final int OPEN_TRADE = 21;
    /** Precedes START if the engine has trade rules from an earlier start, which the bot must replace. */
    static final int OLD_RULES = 22;
    /** Requests a leg's part of the {@link OrderPlan}. The response is empty if the bot must be called at each bar. */
    static final int PLAN = 23;
    /** Like READ_AHEAD, but for each step a frame with its view follows, and each step has its own response. */
    static final int PIPELINE = 24;
    /** Replaces BAR and BARS_CLOSED after SKIP_BARS: the log's time and the closing time. */
    static final int CLOSE = 25;
    /** After END, requests a leg's {@link Indicator}s at an interval. */
    static final int CHART = 26;

    /** Part of the view from version 3 on: a leg's pending target, and the results and orders of its trade. */
    static final int TRADE_HISTORY = 27;
    /** Part of the view, as 0, a count and that many words: each leg's rank in the pair list. */
    static final int RANKS = 30;
    /** Part of the view, as a leg, a count and that many words: its order book. */
    static final int DEPTH = 31;
    /** Part of the view: a leg, its funding interval and its next funding time. */
    static final int FUNDING = 32;
    /** Part of the view: a leg, the fields of its hedged position, and the name of the obstacle. */
    static final int HEDGED_POSITION = 33;

    // Responses. Their fields are the arguments of BotIntents.
    static final int TARGET_LOTS = 1;
    static final int TARGET_WEIGHT = 2;
    static final int EXIT = 3;
    static final int LIMIT = 4;
    static final int CANCEL = 5;
    static final int CANCEL_ALL = 6;
    static final int BECAUSE = 7;
    static final int LOG = 8;
    static final int WAKE_AT = 9;
    static final int STATE = 10;
    static final int MANAGE = 11;
    static final int LEVERAGE = 12;
    static final int EXIT_TAG = 13;
    static final int SKIP_BARS = 14;
    static final int HEDGE = 15;

    private Protocol() {}
}
