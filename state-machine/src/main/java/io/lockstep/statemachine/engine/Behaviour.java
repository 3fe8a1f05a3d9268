package io.lockstep.statemachine.engine;

/**
 * What the engine decides otherwise since a level. A change of any decision, a correction too, needs a line here and asks
 * {@link Levels#has} where it differs: logs of lower levels must replay to what was said live.
 */
public enum Behaviour {
    REFUSED_HEDGE_AT_ONCE(
            2,
            "A hedge that the venue refused is due again at once, with a fresh price; only one that is refused again"
                    + " waits.",
            "A pair stood on one leg for half a second because an order had come too late."),
    COVERED_BRACKETS(
            2,
            "A bracket may have one exit. Whatever its entry fills is closed by an exit, also when the other one was"
                    + " refused, or when the fill is told after the position was closed. An exit that is due takes the"
                    + " entry off the book, asks for no more than there is, and is tried again where it could not be"
                    + " sent.",
            "A refused target, a fee in the asset that was bought, or a gateway that was away when a stop was due left"
                    + " a position that nobody closed."),
    STRATEGY_JARS(
            3,
            "A strategy may live in a jar of its own, and a stopped one may go on with another version of its jar.",
            "Older builds know only the strategies that come with the engine."),
    FILLS_NUMBERED_APART(
            4,
            "A fill counts whatever its number at the venue, also one below zero.",
            "OKX numbers liquidations and deleveraging so. They were refused, and the position differed from the"
                    + " venue's."),
    CLOSING_ORDERS(
            4,
            "An order on a derivative that only closes, at market, IOC or FOK, is reduce-only at the venue. Such"
                    + " orders, and those that are asked to be reduce-only, may be worth less than the venue's minimum.",
            "Venues have no minimum for them, and take them while they are overloaded: a small remainder of a position"
                    + " could not be closed."),
    FULL_DISKS(
            4,
            "While the disks of most members are nearly full, only orders pass that make a position smaller.",
            "Members with equal disks ended at the same moment, with orders open."),
    FEEDS_ASK_FOR_UNITS(
            4,
            "A feed may ask in which ticks and lots the log counts an instrument.",
            "A venue changed its price step, and the numbers in the log would have changed their meaning."),
    PRICES_ON_STEPS(
            4,
            "A strategy's price that is between two price steps of the venue is moved to the next one, away from the"
                    + " market.",
            "Ticks are finer than the step, and the venue may change the step at any time."),
    SEVERAL_FEEDS(
            4,
            "Several feeds may tell one market: what the venue said counts once, from whoever tells it first, and when"
                    + " one feed ends the others go on.",
            "Trades counted twice, and the end of one feed made its instruments stale."),
    NAMES_IN_ANY_SCRIPT(
            4, "Symbols and assets may be written in any script.", "Binance lists contracts with Chinese names."),
    DUE_STOPS(
            5,
            "A stop or take-profit that is due and closes something asks for no more than there is. An order of its"
                    + " owner that is about to close the same leaves the book first. Where it may not be sent, or never"
                    + " reached the venue, it is tried again.",
            "A stop was given up because no gateway was there for a moment, because a part of the position had been"
                    + " sold before, or because a target was on the book."),
    LATE_ENTRIES(
            5,
            "What a bracket's entry has filled, and is told after its end, is closed at market where no exit is left.",
            "An entry was cancelled and its exits with it, then a fill was told: nobody closed the position."),
    CLOSING_AT_ANY_VALUE(
            5,
            "An order that only makes a position smaller may be worth more than the shard's maximum.",
            "The price had risen since a position was opened: its target, or the stop of a short one, was refused."),
    LOSSES_AT_LAST_PRICES(
            5,
            "Limits on losses go on with the last known price where one is missing or older than a minute.",
            "While one feed was away, nobody noticed what was lost on the markets of the others."),
    TIGHTENED_AT_ONCE(
            5,
            "Of a shard's limits that are set together, those that tighten hold at once, also where others loosen and"
                    + " wait for a second person.",
            "One loosened limit kept the others from being tightened."),
    BOTH_LEGS_DEFINED(
            5,
            "A strategy that is defined again with another second leg is refused.",
            "The new leg was ignored, and the pair went on with the old one."),
    WHOLE_BOOKS(
            5,
            "A book keeps all levels that its feed tells, up to the most that DEPTH_LEVELS can be.",
            "A venue tells a level when it changes. Of the thousand best, a side of BTCUSDT had none left four minutes"
                    + " later, because the price had moved."),
    GUARDED_POSITIONS(
            5,
            "A strategy that is stopped or paused, or throws, keeps the stops and targets that close its position.",
            "They were cancelled with its other orders, and nobody watched over what it left."),
    ENDLESS_STRATEGIES(
            5,
            "A strategy of a jar that does more than 100 million steps for one event, or more than 500 calls within"
                    + " each other, is stopped as one that throws.",
            "A loop without an end held up every member, and again whenever one replayed its log: nobody could stop"
                    + " it."),
    ORDER_FILTERS(
            6,
            "Orders must pass the venue's price bounds and its quantity rules for market orders. The notional bounds apply to"
                    + " a market order only if the venue applies them.",
            "A stop above MARKET_LOT_SIZE was accepted, and the venue rejected it when it was triggered."),
    ONE_SIDED_BANDS(
            6,
            "On Binance USD-M the price band is only an upper bound for a buy and a lower bound for a sell.",
            "The engine rejected limit orders far from the mark price that the venue accepts."),
    SMALL_REMAINDERS(
            6,
            "A remainder of an iceberg or TWAP that is below the venue's minimum is sent with the part before it. An iceberg"
                    + " whose parts are below the minimum notional is rejected.",
            "The last part was below the minimum, so the order ended unfilled."),
    SHRUNK_ATTEMPTS(
            6,
            "An attempt expires when a gateway reports that the venue completed it with less than its quantity.",
            "Venues shrink reduce-only orders to the position. The rest stayed open and reserved forever."),
    ASSET_TOLERANCES(
            6,
            "Each wallet has its own tolerance, and raising any tolerance needs four-eyes approval. `DIFFERENCE_UNITS`"
                    + " applies to the account's settlement asset, and with at most 0.00001 to other assets. Operators can"
                    + " correct wallets and positions, with a reason.",
            "One person could set a tolerance of 501 for a USDT deposit, after which 10 missing BTC went unnoticed."),
    BUSY_RECONCILIATION(
            6,
            "Wallets and positions are compared with the venue while the account trades or has open positions.",
            "An account that never paused was never reconciled."),
    VENUE_ROUNDING(
            6,
            "A wallet difference that the venue's rounding of recent fills explains is booked as ROUNDING.",
            "Binance's realised PnL can be off by 0.00000001, which halted the account after an ordinary round trip."),
    THIRD_ASSET_FEES(
            6,
            "Without a reporting asset, loss limits value a fee in a third asset at that asset's last price in the shard's"
                    + " settlement asset. A fee that no instrument prices is left out.",
            "A fee of 1 BNB counted as a loss of 1 USDT."),
    LARGE_BALANCES(
            6,
            "A wallet can hold more than 92 billion coins.",
            "Such a wallet was not compared with the venue, and a fill or deposit that crossed the limit was rejected."),
    RECORDED_HALT_CAUSES(
            6,
            "The engine records why a scope is halted or reducing, and reports the cause to `command show`.",
            "The cause was only an event in the log, so it was lost with the next snapshot."),
    LIVE_PRICES_FOR_LIVE_ACCOUNTS(
            6,
            "The engine records what feeds and gateways are connected to. A live account takes no new risk on prices that do not come from the exchange.",
            "A live gateway traded real money on the prices of a synthetic market or the paper venue."),
    ENFORCED_LIMITS(
            6,
            "Gateways report leverage, margin mode and brackets; FUNDS_UNITS counts exposure divided by that leverage. Margin limits and DUPLICATE_WINDOW_NS apply in every scope, and the liquidation distance is that of the position after the order. A limit that cannot be evaluated is rejected.",
            "Margin limits were accepted and never evaluated, and limits on amounts added up different assets."),
    UNSENT_ORDERS(
            6,
            "An order that ends NOT_SENT has the cause as its reason. A strategy's order is first retried for up to 30 s, while it passes the risk checks.",
            "An entry that a failover kept from the venue was dropped without a cause."),
    CELL_IDENTITY(
            6,
            "The cell has an identity, the log records a fingerprint of each session's secret, and archives require authentication.",
            "Clients can refuse a different cell, and revoking a secret closes its sessions.");

    private final int level;
    private final String what;
    private final String why;

    Behaviour(int level, String what, String why) {
        this.level = level;
        this.what = what;
        this.why = why;
    }

    /** The first level at which it holds. */
    public int level() {
        return level;
    }

    /** What the engine does from there on. */
    public String what() {
        return what;
    }

    /** Why it was changed. */
    public String why() {
        return why;
    }
}
