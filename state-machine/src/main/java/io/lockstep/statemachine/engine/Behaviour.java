package io.lockstep.statemachine.engine;

/**
 * The decisions that changed at each behaviour level. Every change, including a correction, needs a constant here and a branch on
 * {@link Levels#has}, so that logs of lower levels replay to the hashes that their members reported.
 */
public enum Behaviour {
    REFUSED_HEDGE_AT_ONCE(
            2,
            "A hedge that the venue rejects is resent at once with a fresh price. It backs off only after a"
                    + " second rejection.",
            "Shortens the time for which a pair is unhedged."),
    COVERED_BRACKETS(
            2,
            "A bracket may have a single exit. Every entry fill is covered by an exit, even if the other exit"
                    + " was rejected or the fill arrives after the position was closed. A triggered exit cancels the"
                    + " entry, is capped at the position, and is retried if it cannot be sent.",
            "A rejected target, a fee in the base asset, or a missing gateway must not leave a position"
                    + " unprotected."),
    STRATEGY_JARS(
            3,
            "A strategy may come from a jar, and a stopped one may resume with another version of its jar.",
            "Older builds run only the included strategies."),
    FILLS_NUMBERED_APART(
            4,
            "A fill with a negative trade id is accepted.",
            "OKX uses negative ids for liquidation and auto-deleveraging."),
    CLOSING_ORDERS(
            4,
            "A market, IOC or FOK order that only closes a derivative position is sent as reduce-only. Reduce-"
                    + " only orders may be below the venue's minimum notional.",
            "Venues accept them below the minimum and under overload, so a small remainder can be closed."),
    FULL_DISKS(
            4,
            "While the disks of a majority of members are nearly full, only reducing orders are accepted.",
            "Members with equal disks would otherwise fail together, with orders open."),
    FEEDS_ASK_FOR_UNITS(
            4,
            "A feed may query an instrument's tick and lot size.",
            "Numbers in the log keep their meaning when a venue changes its price step."),
    PRICES_ON_STEPS(
            4,
            "A strategy's price between two of the venue's price steps is rounded away from the market.",
            "Ticks are finer than the price step, which the venue may change at any time."),
    SEVERAL_FEEDS(
            4,
            "Several feeds may publish one market. The engine deduplicates their data, and continues when one"
                    + " feed stops.",
            "Redundant feeds must not count a trade twice or mark each other's books stale."),
    NAMES_IN_ANY_SCRIPT(
            4, "Symbols and assets may contain non-ASCII characters.", "Binance lists contracts with Chinese names."),
    DUE_STOPS(
            5,
            "A triggered stop or take-profit is capped at the position, cancels its owner's competing closing"
                    + " order first, and is retried until it is sent.",
            "A stop must survive a missing gateway, a partly closed position, and a resting target."),
    LATE_ENTRIES(
            5,
            "If a bracket's entry reports a fill after it ended and no exit remains, the engine closes that"
                    + " quantity at market.",
            "A fill can arrive after the entry and its exits were cancelled."),
    CLOSING_AT_ANY_VALUE(
            5,
            "An order that only reduces a position may exceed the shard's maximum notional.",
            "A price rise must not block an exit."),
    LOSSES_AT_LAST_PRICES(
            5,
            "Loss limits use the last known price if the current one is missing or older than a minute.",
            "One stale market must not disable the limit for the others."),
    TIGHTENED_AT_ONCE(
            5,
            "When a shard's limits are set together, tighter ones apply at once, even if looser ones wait for"
                    + " approval.",
            "A pending approval must not delay a tighter limit."),
    BOTH_LEGS_DEFINED(
            5, "Redefining a strategy with another second leg is rejected.", "The new leg would otherwise be ignored."),
    WHOLE_BOOKS(
            5,
            "A book keeps every level that its feed publishes, up to the maximum of DEPTH_LEVELS.",
            "Venues publish only changed levels, so a truncated book empties when the price moves."),
    GUARDED_POSITIONS(
            5,
            "A strategy that is stopped, paused or faulted keeps the stops and targets of its position.",
            "The remaining position stays protected."),
    ENDLESS_STRATEGIES(
            5,
            "A jar strategy faults if one event takes more than 100 million steps or 500 nested calls.",
            "An endless loop would otherwise block every member and every replay."),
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
            "A wallet can hold more than 92 billion coins. An order that would take a position beyond that is rejected.",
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
    SAFE_RECOVERY(
            6,
            "The engine halts everything and skips order ids when a gateway reports an order that is not in the log, or has lost its send journal.",
            "A restored cell traded at once, and reused client order ids."),
    UNSENT_ORDERS(
            6,
            "An order that ends NOT_SENT has the cause as its reason. A strategy's order is first retried for up to 30 s, while it passes the risk checks.",
            "An entry that a failover kept from the venue was dropped without a cause."),
    CELL_IDENTITY(
            6,
            "The cell has an identity, the log records a fingerprint of each session's secret, and archives require authentication.",
            "Clients can refuse a different cell, and revoking a secret closes its sessions."),
    PORTFOLIOS(
            7,
            "Portfolio strategies trade up to 200 shards, keep their own positions, and warm up from history in the log. A new version replaces a running one.",
            "Older builds run only strategies with one or two legs."),
    ROTATING_DIGEST(
            7,
            "A periodic checkpoint digests 16 books and 16 shards, in rotation. A requested checkpoint digests all of them.",
            "The cost of a checkpoint grew with the number of instruments."),
    CLOSING_DISPLACES_EXITS(
            7,
            "If only its own bracket targets keep a strategy's market order from closing a position, the engine cancels or shrinks those exits and then sends the order.",
            "On spot the target reserves the coins, so a sale on a signal was rejected."),
    BOTS_AND_CALCULATIONS(
            7,
            "A bot's decisions and checkpoints enter the log under a lease, and portfolio strategies request calculations from workers.",
            "Older builds run only strategies that are written in Java, and cannot request a calculation."),
    FIRM_BUDGETS(
            7,
            "With the limit BUDGET_LIFETIME_NS, new risk needs an unexpired budget from the firm's risk service, and must fit into it.",
            "Limits across several cells must hold without a service on the order's path."),
    METERED_SIZES(
            8,
            "A jar strategy faults if one callback allocates more than 64 MB, or its callbacks for one input take a billion steps. Library calls cost steps by their size, and an exhausted budget cannot be caught.",
            "A large array or a growing text stopped every member."),
    PROTECTED_POSITIONS(
            8,
            "Exits work in automatic halts, return after a kill, and end with their position. A stop or close is exempt from limits, is split, or displaces other orders.",
            "A loss limit cancelled the stops, and then rejected the order that would close the position."),
    SHARED_WALLETS(
            8,
            "A spot order must fit into its wallet together with the open orders of all the account's shards, including fees. An order for which the gateway finds no funds ends with BALANCE.",
            "One unaffordable order halted the whole account."),
    UNREPRESENTABLE_FILLS(
            8,
            "A fill that is finer than the instrument's tick or lot halts its shard.",
            "It kept the gateway from reconciling, so that no shard of the account could trade."),
    TEXT_IDS(
            8,
            "The log records the venue's own ids of a fill if they are text.",
            "The trade id is then a hash, and an audit needs the original."),
    VISIBLE_PROTECTION(
            8,
            "Operators can cancel all orders except exits, and query each position's owner and stop. The engine remembers the stops that cancel-all removes.",
            "Stops were removed without notice."),
    TRADE_MANAGEMENT(
            8,
            "The engine records each trade's entry time and tag, and applies position limits, cooldowns, profit targets by age, trailing activation and partial exits.",
            "Rules that a bot applied itself missed pending entries, and lapsed while it was offline."),
    RECOVERED_OWNERS(
            8,
            "A fill of a lost attempt goes to the strategy of its order. If the order is lost too, the shard's strategies may only close positions until an operator assigns or closes the recovered one.",
            "After a restore, a strategy bought its position again."),
    BACKSTOPS(
            8,
            "With BACKSTOP_PPM, a stop also has an order at the venue. The attempt number 65535 is reserved for these orders.",
            "No stop worked while the cell was down."),
    HEDGED_FUNDING(
            8,
            "In hedge mode, funding is booked to the side whose position paid or received it.",
            "The first shard of a symbol got the funding of both sides."),
    HOOKS(
            8,
            "A strategy of the kind hook trades signals that arrive by webhook, each at most once and in the order of their times.",
            "Signals from charting services needed an operator's API key."),
    BOT_PRINCIPALS(
            8,
            "A session with the role BOT can define and trade only the bot that its principal names.",
            "Every bot needed an operator's rights."),
    APPROVED_TERMS(
            8,
            "An operator's change of margin mode, leverage, margin brackets or the reporting asset needs a second person's approval.",
            "One person could loosen limits by changing the terms of their valuation."),
    STUCK_LEGS(
            8,
            "A portfolio's purchases wait at most 10 s for the order that reduces another leg.",
            "A sale that could not execute blocked every purchase."),
    PROPOSALS_PER_STRATEGY(
            8,
            "PROPOSALS_PER_INPUT applies to each strategy separately.",
            "One strategy's flood of orders faulted the others."),
    LATE_REDUCTIONS(
            8,
            "A bot's stale target still applies as far as it reduces the position.",
            "A close that a restart had delayed was dropped."),
    SUPERSEDED_REQUESTS(
            8,
            "A kill, a reduce or a tighter shard limit drops the pending requests that would undo it.",
            "An older request's approval ended a newer kill."),
    SOLO_OPERATION(
            9,
            "The limit SINGLE_OPERATOR lets an operator approve their own change, and RESUME_NEXT_DAY ends a daily loss halt at midnight UTC.",
            "One person had to act under two names, and to resume by hand after each daily loss."),
    EXPIRING_REQUESTS(
            9,
            "A pending change expires after 24 hours, and a request to resume is accepted even if PENDING_CHANGES is reached.",
            "Forgotten requests could be approved months later, and could block a resumption."),
    PAIR_LISTS(
            9,
            "A pair list selects the shards on which a portfolio may open trades. A removed shard's PnL, and a remainder that is too small to close, stay with the portfolio.",
            "Pairs could change only by hand, and the equity then forgot their PnL."),
    RETIREMENT(
            9,
            "A shard or strategy without a position or order can be retired, and then no longer counts towards its capacity.",
            "Changing pairs and strategies used up the capacities."),
    OWNED_POSITIONS(
            9,
            "The operator and each tick strategy have their own position. An order's role is stored, and one reconciler derives all exits from it.",
            "A stop could open a position after a partial close, or be lost in a halt, and a tick strategy could sell a manual position."),
    ADJUSTABLE_TRADES(
            9,
            "A portfolio's trade keeps its orders and results, and can be resized. A target can have a limit price and a timeout.",
            "Targets traded only at market, and a bot's limit orders ended when it went offline."),
    VENUE_EVENTS(
            9,
            "The log records how far an account's history has been read. One request resumes the shards that a ledger difference has halted. An announced delisting blocks entries. Leverage can be set at the venue, and a holding can be adopted.",
            "A deposit during downtime needed two commands for each shard."),
    EXIT_WITHOUT_CALLBACK(
            9,
            "The engine closes the position of a tick strategy that is told to exit and has no `onExit`.",
            "The strategy only stopped, and its position stayed open."),
    STALE_QUOTES(
            9,
            "When a market loses its last feed, the engine cancels the resting limit entries of its strategies.",
            "A market maker's quotes stayed at the venue at old prices."),
    LATE_STOPS(
            9,
            "A stop that a bot sends with a stale signal applies to the open position, if that has no such stop or a farther one.",
            "The stop was dropped with the signal."),
    ATOMIC_HALT(
            10,
            "One input halts a scope: it cancels the entries, rejects new ones, and drops the requests to resume. Exits keep working.",
            "A halt took two inputs, so its entries stayed if the sender failed between them."),
    REMEMBERED_SIGNALS(
            10,
            "When a shard leaves a hook, signals up to the time of its last one become late.",
            "A repeated signal traded again if its shard had been removed and added since."),
    INSTRUMENT_NAMES(
            10,
            "The directory states contract sizes, and a portfolio finds an instrument by any of its names, such as `okx:BTC/USDT:USDT`.",
            "Commands could not show contracts as coins, and a strategy had to use each exchange's spelling."),
    DISTANT_TIMERS(
            10,
            "A strategy's timer never fires if its delay exceeds the range of the clock.",
            "The deadline overflowed, so the timer fired at once."),
    ENDED_TRADES(
            10,
            "Every close cancels its trade's additions, keeps the stop until the position is flat, and is retried until it has filled.",
            "`exit` cancelled a strategy's close and its stop, and a closed trade was bought again."),
    COVERED_SHUTDOWN(
            10,
            "A gateway may query the positions and their backstops.",
            "At its shutdown, it could neither wait for a backstop that was due nor name the positions without one."),
    FINER_FILLS(
            10,
            "A fill with a fraction of a lot is booked exactly, and positions are compared with the venue's in whole lots. A remainder that the venue can trade is closed.",
            "After the venue had made its quantity step finer, such a fill halted the shard and got no stop."),
    OWNED_MONEY(
            10,
            "A strategy's limits and PnL count its own trades, with removed pairs and all fees. A sale of unowned coins opens no short, and an owner cannot change the leverage of another's trade.",
            "Dropping a pair shifted the loss limit, and a bracket lost its stop after a sale of the holder's coins."),
    REBUILT_GATEWAYS(
            10,
            "A gateway may return with an empty send journal if it holds no lease, and the cell has another gateway.",
            "Bringing back a lost machine halted the healthy cell."),
    STANDBY_TAKEOVER(
            10,
            "With several gateways, orders wait after a leader change until the lease holder renews. If it stays silent, a standby gets the lease and sends them.",
            "A stop went to a gateway that had failed together with the leader, and was then in doubt for 13 s."),
    TICK_CALCULATIONS(
            10,
            "A tick strategy can request a calculation from the Python workers.",
            "Only portfolio strategies could."),
    HEDGED_POSITIONS(
            10,
            "The engine stores and executes hedged positions, and the included pairs only set their targets.",
            "A pair could stay one-sided without an alert, or buy and resell one leg without end."),
    CLOCK_SLEW(
            10,
            "If the engine's time is more than 5 s ahead of the leader's clock, it runs at half speed, and orders carry the leader's time.",
            "After one start with a clock that was hours ahead, timers stood still and the venue rejected every order for as long."),
    DROPPED_PAIRS(
            11,
            "A shard that every portfolio has dropped admits orders like one that never had a portfolio.",
            "A tick strategy's close could be rejected there because of a portfolio that had left."),
    HEDGED_TRADES(
            11,
            "A hedged position is one trade with a stored phase, for limits, stops and margin checks.",
            "Limits and stops treated its legs as separate trades, so they could block a hedge or leave one leg open."),
    WHOLE_VALUATION(
            11,
            "A leg of a hedged position without prices is valued by its partner and their last basis.",
            "During one exchange's outage, a loss limit tripped for a loss that had not happened."),
    ACCOUNT_MARGIN(
            11,
            "Under cross margin, the distance to liquidation is at most the move at which the account fails if its coins move together.",
            "An account with eight hedged coins was liquidated while each of them seemed far from its liquidation price."),
    FUNDING_TIME(
            11,
            "Each owner gets the funding of its own position at the funding time, also if the owners' positions offset each other.",
            "A payment was divided by the positions at its arrival. An owner who had closed got nothing, and one who had just opened could get many times the payment."),
    KEPT_LEVERAGE(
            11,
            "A leverage request that the venue has rejected is repeated once a minute. On a raise from level 9, strategies keep their shards' requests.",
            "Entries stayed blocked until an operator repeated the request. After a raise, one strategy's request also changed the leverage of the others."),
    EXIT_AFTER_PAUSE(
            11,
            "A paused strategy that is told to exit handles its overdue bars, schedules and heartbeat at once.",
            "They waited for another strategy's timer, except on a member that had restarted, so that member diverged."),
    CLOSEST_SAMPLE(
            11,
            "A sample of a busy account is compared with the moment that needs the least rounding.",
            "Trades of millions of cheap coins allow much rounding. A fee that a sample lacked was booked as rounding, and the account halted later."),
    UNREADABLE_RULES(
            11,
            "A feed that cannot read an instrument's trading rules can confirm the last ones. Entries are then rejected as before a delisting, and exits work.",
            "After a restart of the feed, such an instrument had no prices, so its stops did not trigger."),
    OBSTRUCTED_SHARDS(
            11,
            "Unreadable account data pauses only the hedged positions with a leg on a shard that it may belong to.",
            "One unreadable item kept all hedged positions of its account from growing."),
    BOOKMARKED_FUNDING(
            11,
            "An account's bookmark lists the latest funding payments as well as the transfers.",
            "A gateway that took over could book one of the rows that share an id twice, and miss another."),
    HOLDER_TRANSFERS(
            11,
            "Only an account's lease holder, if any, may report transfers. Gateways may query the ledger.",
            "A former holder's late transfer at Binance spot was booked twice, under two ids. An outside sale could overtake its deposit."),
    WITHHELD_EXITS(
            11,
            "With several gateways, an exit waits until the lease holder renews, which it is asked to do at once. If it stays silent, a standby sends the exit with a new deadline. The grant of a lease includes the margin mode of each shard that has requested one.",
            "A stop went to a gateway whose machine had failed, and was then in doubt for 13 s. After a lost message, a new lease holder sent entries to OKX with cross margin instead of isolated margin."),
    COMPLETE_EXITS(
            11,
            "A close of a whole shard also takes what a cancelled entry still fills. A trade that another owner ends stays closed, even if its own close had begun or it was below the minimum order. A limit target waits in the engine if a farther one leaves it less than the minimum order. A portfolio's entries do not wait for a failing stop or take-profit of another leg. An OCO keeps its limit target if the fill that opens its position causes a halt. Due exits report quantity changes.",
            "The close left that quantity with another owner. A target that had waited behind a reversal opened the trade again. The limit target missed its price. The entries waited while the exit failed. The halt cancelled the target."),
    FUNDING_FORECASTS(
            11,
            "spot-perp and perp-perp have the parameter forecastNs. If it is set, they forecast funding from its average, and close only if the expected loss exceeds the fees of a round trip.",
            "They expected one payment's rate to last, and paid more in fees than they earned."),
    LATE_OWNERS(
            11,
            "A recovered backstop also protects the unowned position if its strategy holds too little.",
            "The backstop was cancelled if its strategy was defined after the recovered fills.");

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
