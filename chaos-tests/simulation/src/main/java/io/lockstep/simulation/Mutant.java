package io.lockstep.simulation;

import io.lockstep.simulation.Mutation.Change;
import io.lockstep.simulation.world.Checker;
import java.util.EnumSet;
import java.util.List;

/** Defects that must be caught, each with who must catch it: they test the checkers, and the worlds that faults are sought in. */
enum Mutant {
    INPUT_APPLIED_TWICE(
            "a repeated input is applied again",
            Checker.MODEL,
            engine("session.Sources", "admit", new Change.TakesInstead("DUPLICATE", "NEXT"))),
    NUMBERS_MISUNDERSTOOD(
            "a repeated input is applied again, in engine and model",
            Checker.ONCE,
            engine("session.Sources", "admit", new Change.TakesInstead("DUPLICATE", "NEXT")),
            model("ModelSource", "isApplied", new Change.DoesNothing())),
    ANOTHERS_NUMBER_IS_OURS(
            "two processes share a source, and one gets the response to the other's command, in" + " engine and model",
            Checker.ACKNOWLEDGED,
            engine("session.Writers", "whose", new Change.TakesInstead("ANOTHERS", "ITS_OWN")),
            model("ModelSource", "isTaken", new Change.DoesNothing())),
    SOURCES_NOT_IN_SNAPSHOT(
            "snapshots lack the numbers of applied inputs",
            Checker.REPLAY,
            wire("SnapshotWriter", "write", new Change.LeavesOut("sources"))),
    TRADES_NOT_IN_SNAPSHOT(
            "snapshots lack the ids of booked trades",
            Checker.AGREEMENT,
            wire("SnapshotWriter", "shards", new Change.LeavesOut("tradeIds"))),
    TIMERS_NOT_IN_SNAPSHOT(
            "snapshots lack timers",
            Checker.AGREEMENT,
            wire("SnapshotWriter", "write", new Change.LeavesOut("timers"))),
    LEASE_NOT_IN_SNAPSHOT(
            "snapshots lack the epochs of leases",
            Checker.REPLAY,
            wire("SnapshotWriter", "accounts", new Change.LeavesOut("epoch"))),
    HALT_NOT_IN_SNAPSHOT(
            "snapshots lack the trading state",
            Checker.THROWN,
            wire("ScopeTables$Writer", "scope", new Change.LeavesOut("state"))),
    OUTBOX_NOT_IN_SNAPSHOT(
            "snapshots lack the outbox",
            Checker.AGREEMENT,
            wire("OrderTables$Writer", "write", new Change.LeavesOut("outbox"))),
    CLOCK_OF_THE_MACHINE(
            "the engine reads the machine's clock",
            Checker.AGREEMENT,
            engine("time.EngineClock", "nowNs", new Change.SaysTime())),
    FILL_BOOKED_TWICE(
            "a repeated trade is booked twice", Checker.MODEL, engine("SeenIds", "contains", new Change.DoesNothing())),
    FEE_NOT_BOOKED(
            "a posting of a fill is missing",
            Checker.MODEL,
            engine("ledger.Bookkeeper", "chargeFee", new Change.LeavesOut("move"))),
    FEE_MISUNDERSTOOD(
            "a posting of a fill is missing, in engine and model",
            Checker.LEDGER,
            engine("ledger.Bookkeeper", "chargeFee", new Change.LeavesOut("move")),
            engine("ledger.Bookkeeper", "bookFill", new Change.LeavesOut("move")),
            model("ModelTrades", "book", new Change.LeavesOut("move"))),
    PROFIT_NOT_PAID(
            "the profit of a closed position is not added to the wallet",
            Checker.MODEL,
            engine("ledger.Bookkeeper", "realised", new Change.DoesNothing())),
    HALT_IGNORED(
            "orders pass while trading is halted",
            Checker.MODEL,
            engine("risk.RiskEngine", "trading", new Change.TakesInstead("HALTED", "REDUCING"))),
    HALT_MISUNDERSTOOD(
            "orders pass while trading is halted, in engine and model",
            Checker.HALT,
            engine("risk.RiskEngine", "trading", new Change.TakesInstead("HALTED", "REDUCING")),
            model("ModelRisk", "attempt", new Change.TakesInstead("HALTED", "REDUCING"))),
    FULL_DISKS_IGNORED(
            "orders take new risk while the members' disks are nearly full",
            Checker.MODEL,
            engine("risk.Disks", "review", new Change.LeavesOut("permitAtMost"))),
    OWN_ORDERS_CROSSED(
            "an order may trade with another order of ours",
            Checker.MODEL,
            engine("risk.RiskEngine", "crossesNoOwnOrder", new Change.SaysYes())),
    PLACED_BESIDE_A_DOUBT(
            "orders pass while an attempt on their shard is in doubt",
            Checker.MODEL,
            engine("risk.RiskEngine", "trading", new Change.LeavesOut("inDoubt"))),
    RELEASED_TOO_EARLY(
            "reserved funds are released when a cancel is requested, before it is confirmed",
            Checker.MODEL,
            engine("order.OrderWorker", "cancel", new Change.LeavesOut("openLots"))),
    NEVER_RELEASED(
            "reserved funds are not released when an order ends",
            Checker.MODEL,
            engine("order.OrderWorker", "end", new Change.LeavesOut("reserve"))),
    FEE_BOOKED_AS_FUNDING(
            "a fee is booked to the wrong account, with correct totals",
            Checker.MODEL,
            engine("ledger.Bookkeeper", "chargeFee", new Change.TakesInstead("fees", "funding"))),
    FEED_GONE_UNNOTICED(
            "market data stays valid after its feed's session has closed",
            Checker.MODEL,
            engine("MarketHandler", "markStale", new Change.DoesNothing())),
    DEAD_GATEWAYS_ORDERS_FORGOTTEN(
            "pending orders are not put in doubt when their gateway's lease ends",
            Checker.MODEL,
            engine("order.Executions", "onLeaseEnded", new Change.DoesNothing())),
    DOUBTS_FORGOTTEN(
            "attempts in doubt count as not sent when the lease ends, in engine and model",
            Checker.DOUBT,
            engine("order.Executions", "onLeaseEnded", new Change.TakesInstead("IN_DOUBT", "NOT_SENT")),
            engine("order.Executions", "onLeaseEnded", new Change.TakesInstead("PENDING", "IN_DOUBT")),
            model("Model", "endLease", new Change.TakesInstead("IN_DOUBT", "NOT_SENT")),
            model("Model", "endLease", new Change.TakesInstead("PENDING", "IN_DOUBT"))),
    THREAD_ASKED(
            "an output depends on the thread that the engine runs on",
            Checker.REPLAY,
            engine("outbox.Outbox", "append", new Change.AsksThread("wallNs"))),
    OUTBOX_NOT_SAID_AGAIN(
            "missed outbox entries are not repeated to the gateway",
            Checker.SETTLED,
            engine("outbox.Outbox", "resume", new Change.DoesNothing())),
    LEASE_NEVER_EXPIRES(
            "a dead gateway keeps its lease", Checker.MODEL, engine("outbox.Leases", "end", new Change.DoesNothing())),
    INPUT_NOT_SENT_AGAIN(
            "a lost input is not sent again",
            Checker.SETTLED,
            writer("LogWriter", "sendAgain", new Change.DoesNothing())),
    REFUSALS_FORGOTTEN(
            "a refused input is acknowledged when it is repeated",
            Checker.MODEL,
            wire("InputDispatcher", "refuse", new Change.LeavesOut("add"))),
    SENT_IS_APPLIED(
            "an input that was only sent counts as applied",
            Checker.ACKNOWLEDGED,
            writer("LogWriter", "acknowledged", new Change.CallsInstead("acknowledged", "lastSequence"))),
    SENT_TWICE(
            "a repeated outbox entry is sent again, and the last check lets it pass",
            Checker.DUPLICATE,
            gateway("outbox.OutboxReader", "take", new Change.SaysYes()),
            gateway("risk.AssetRiskGate", "refusal", new Change.LeavesOut("contains"))),
    NOT_SENT_IS_REFUSED(
            "an order that was never sent is reported as rejected by the venue",
            Checker.LOST,
            gateway("account.KnownOrders", "onNotSent", new Change.TakesInstead("NOT_SENT", "REJECTED"))),
    JOURNAL_NOT_WRITTEN(
            "an order is sent without a line in the send journal",
            Checker.INVENTED,
            gateway("account.Sender", "trySending", new Change.LeavesOut("beforeSend"))),
    JOURNAL_PROVES_TOO_MUCH(
            "the send journal claims for every order that it was not sent",
            Checker.INVENTED,
            gateway("outbox.SendJournal", "provesNotSent", new Change.SaysYes())),
    ABSENT_AT_ONCE(
            "an order counts as absent although the venue may only be late",
            Checker.SETTLED,
            gateway("account.Doubts", "proveAbsence", new Change.LeavesOut("readTrades"))),
    DOUBTS_NOT_ASKED_AFTER(
            "attempts in doubt are never looked up",
            Checker.SETTLED,
            gateway("account.Doubts", "onTimer", new Change.DoesNothing())),
    CANCELS_SENT_ONCE(
            "a lost cancel is not sent again",
            Checker.SETTLED,
            gateway("account.Cancels", "poll", new Change.DoesNothing())),
    REFUSED_CANCELS_FORGOTTEN(
            "a cancel that the venue refused is forgotten when its gateway dies",
            Checker.MODEL,
            engine("order.Executions", "onLeaseEnded", new Change.LeavesOut("requestCancel"))),
    SENT_AT_ANOTHER_PRICE(
            "an order is sent at another price than was committed",
            Checker.INVENTED,
            gateway("venue.binance.BinanceDialect", "describe", new Change.CallsInstead("priceTicks", "quantityLots"))),
    SENT_AS_COMMITTED_LATER(
            "an order carries too late a commit time, so that the venue accepts it longer",
            Checker.INVENTED,
            gateway(
                    "venue.binance.BinanceOrderParameters",
                    "place",
                    new Change.CallsInstead("committedTimeNs", "deadlineNs"))),
    TRADES_NOT_READ(
            "trades without an event are not read from the venue",
            Checker.SETTLED,
            gateway("account.TradeReader", "handOn", new Change.LeavesOut("onTrade"))),
    ANYBODY_HOLDS_THE_LEASE(
            "the engine accepts \"not sent\" from a gateway without the lease",
            Checker.MODEL,
            engine("outbox.Leases", "isHolder", new Change.SaysYes())),
    UNFORCED_IS_COUNTED(
            "an entry counts for a majority before it is on the member's disk",
            Checker.AGREEMENT,
            world("Agreement", "replicate", new Change.CallsInstead("forced", "size"))),
    VOTES_TWICE(
            "a member votes for several candidates in one term",
            Checker.AGREEMENT,
            world("Agreement", "isVoteGiven", new Change.SaysYes())),
    FOLLOWERS_LEFT_BEHIND(
            "the leader does not tell followers what is committed",
            Checker.LEVEL,
            world("Agreement", "replicate", new Change.LeavesOut("commit"))),
    COMMITS_ALONE(
            "a leader commits without a majority",
            Checker.SETTLED,
            world("ModelledMember", "majority", new Change.LeavesOut("sort"))),
    OLD_TAIL_IS_COUNTED(
            "a leader counts a member by the length of its log, as Aeron does without the members' guard",
            Checker.AGREEMENT,
            world("Agreement", "hasOldTail", new Change.DoesNothing())),
    RAISED_TOO_EARLY(
            "the behaviour level is raised although a member's build does not know it",
            Checker.THROWN,
            engine("Levels", "isKnownToAll", new Change.SaysYes())),
    BUILDS_NOT_IN_SNAPSHOT(
            "snapshots lack which levels the members' builds know",
            Checker.AGREEMENT,
            engine("Levels", "restoreMember", new Change.DoesNothing())),
    BUDGET_FREED_WHEN_SENT(
            "the risk service forgets the grants that it has sent but not yet observed",
            Checker.BUDGET,
            new Mutation("firmrisk.budget.CellRecord", "onSent", new Change.DoesNothing())),
    RAISED_BEFORE_TAKEOVER(
            "a risk service raises budgets before it has taken over every cell",
            Checker.BUDGET,
            new Mutation("firmrisk.budget.BudgetKeeper", "mayRaise", new Change.SaysYes())),
    LATE_GRANT_APPLIED(
            "a late or repeated grant is applied",
            Checker.BUDGET,
            engine("budget.BudgetDesk", "isOutdated", new Change.DoesNothing())),
    BUDGET_NEVER_EXPIRES(
            "an expired budget still admits new risk",
            Checker.BUDGET,
            engine("risk.BudgetChecks", "isValidFor", new Change.SaysYes())),
    REBOOT_IGNORED(
            "a send journal counts as complete after a power cut",
            Checker.UNSENT,
            gateway("outbox.SendJournal", "isCompleteSince", new Change.SaysYes())),
    HISTORY_NOT_CHECKED(
            "a reader continues at its position in a restored log",
            Checker.PREFIX,
            gateway("observer.HistoryCheck", "isLastEntry", new Change.SaysYes())),
    RECOVERY_NOT_IN_SNAPSHOT(
            "snapshots lack the progress of a recovery",
            Checker.RESTORED,
            wire("RecoveryTables", "read", new Change.LeavesOut("setFindings"))),
    BOUGHT_TWICE(
            "a recovered fill is not booked to its strategy",
            Checker.RECOVERED,
            engine("exit.LostFills", "isOwner", new Change.DoesNothing())),
    LOST_BACKSTOP_CANCELLED(
            "a restore cancels a lost backstop without replacing it",
            Checker.RECOVERED,
            engine("exit.BackstopEvents", "onUnknownOrder", new Change.DoesNothing())),
    ORDER_IDS_REUSED(
            "a recovery skips no order ids",
            Checker.RECOVERED,
            engine("Recovery", "begin", new Change.LeavesOut("skipTo"))),
    UNOWNED_COINS_IGNORED(
            "an outside sale reduces positions although the wallet has unowned coins",
            Checker.OWNED,
            engine("exit.Coins", "unownedPart", new Change.DoesNothing())),
    STOP_NOT_RESIZED(
            "a stop does not grow with its position",
            Checker.PROTECTED,
            engine("exit.PortfolioExits", "update", new Change.LeavesOut("resize"))),
    STOP_NEVER_SENT(
            "a strategy's triggered stop is never sent",
            Checker.EXITED,
            engine("portfolio.ExitOrders", "startTriggered", new Change.LeavesOut("start"))),
    EXIT_NOT_REDUCE_ONLY(
            "an exit is sent without reduce-only",
            Checker.EXITED,
            engine("exit.RoleClassifier", "isReduceOnly", new Change.DoesNothing())),
    DECISION_APPLIED_TWICE(
            "a bot's repeated decision is applied again",
            Checker.DECIDED,
            engine("bot.BotDesk", "commit", new Change.LeavesOut("advanceTo"))),
    SIGNAL_WITHOUT_STOP(
            "a hook's signal opens a position without its stop",
            Checker.SIGNALLED,
            engine("hook.HookDesk", "apply", new Change.LeavesOut("requestExit"))),
    MEMORY_NOT_METERED(
            "a strategy allocates without a limit",
            Checker.ISOLATED,
            new Mutation("strategies.steps.Steps", "allocate", new Change.DoesNothing())),
    STOP_LEFT_BEHIND(
            "a manual stop stays armed after its position has closed",
            Checker.OUTLIVED,
            engine("exit.Lifetimes", "onFlat", new Change.DoesNothing())),
    COOLDOWN_IGNORED(
            "a strategy's cooldown has no effect",
            Checker.MANAGED,
            engine("portfolio.TradeRules", "setCooldownNs", new Change.DoesNothing())),
    BACKSTOP_NOT_RESIZED(
            "a backstop does not grow with its position",
            Checker.BACKSTOPPED,
            engine("order.Backstops", "needsReplacement", new Change.DoesNothing())),
    BACKSTOP_LEFT_BEHIND(
            "a backstop stays at the venue after its position has closed",
            Checker.BACKSTOPPED,
            engine("order.Backstops", "isObsolete", new Change.DoesNothing())),
    BOTH_STOPS_SELL(
            "an exit does not wait for the cancellation of its backstop",
            Checker.BACKSTOPPED,
            engine("order.BackstopAgenda", "defers", new Change.DoesNothing())),
    BACKSTOP_FILL_FOREIGN(
            "the fill of a triggered backstop is booked without its owner",
            Checker.BACKSTOPPED,
            gateway("account.TriggeredStops", "find", new Change.DoesNothing())),
    KILL_BLOCKS_CLOSE(
            "the kill switch rejects an operator's close",
            Checker.CLOSED,
            engine("risk.ExitRules", "isOperatorClose", new Change.DoesNothing())),
    SHUTDOWN_DROPS_BACKSTOP(
            "a graceful shutdown does not wait for a backstop that is being replaced",
            Checker.BACKSTOPPED,
            gateway("account.AccountShutdown", "isMovingBackstop", new Change.DoesNothing()),
            gateway("account.AccountShutdown", "queryPositions", new Change.DoesNothing())),
    SHARD_CLOSE_NOT_RETRIED(
            "the close of a shard ends with its first attempt",
            Checker.FINISHED,
            engine("exit.TradeEnds", "onAccepted", new Change.DoesNothing())),
    ADDITION_SURVIVES(
            "an entry outlives the trade that another owner has closed",
            Checker.FINISHED,
            engine("exit.TradeEnds", "abandon", new Change.DoesNothing())),
    HALT_CANCELS_TARGETS(
            "a halt cancels take-profits",
            Checker.TARGETED,
            engine("exit.Halts", "survivesHalt", new Change.IsOnly("isExit", "STOP"))),
    FEES_ADDED_TO_PROFIT(
            "an owner's fees are added to its profit",
            Checker.ACCOUNTED,
            engine("portfolio.OwnPosition", "book", new Change.Negates(2))),
    THIRD_ASSET_FEE_OMITTED(
            "an owner's PnL omits fees in a third asset",
            Checker.ACCOUNTED,
            engine("exit.Attribution", "convertFee", new Change.DoesNothing())),
    OTHERS_LOSSES_COUNTED(
            "a strategy's loss limit counts all trades on its shards",
            Checker.LIMITED,
            engine("risk.Valuation", "separatesOwners", new Change.DoesNothing())),
    LEVERAGE_NOT_AWAITED(
            "an entry does not wait for its leverage",
            Checker.ENTERED,
            engine("order.OrderWorker", "firstAttempt", new Change.LeavesOut("delaysEntry"))),
    HEDGE_SENT_TWICE(
            "a hedge is sent again while its order is in flight",
            Checker.BOUNDED,
            engine("hedge.HedgeLeg", "inFlightUnits", new Change.DoesNothing())),
    FAILED_HEDGES_NOT_COUNTED(
            "failed hedges cause no cooldown and no pause",
            Checker.BOUNDED,
            engine("hedge.Balancer", "countFailure", new Change.DoesNothing())),
    REDUCTION_NOT_FOLLOWED(
            "a leg that was reduced from outside is bought back",
            Checker.BOUNDED,
            engine("hedge.Balancer", "isReduced", new Change.DoesNothing())),
    SLICE_WITHOUT_HEDGE(
            "a slice is sent although the second leg cannot trade",
            Checker.HEDGED,
            engine("hedge.HedgeOrders", "canHedge", new Change.SaysYes())),
    SEND_OBSTACLE_IGNORED(
            "slices continue while the second leg's gateway cannot send",
            Checker.HEDGED,
            engine("hedge.Hedges", "onSendObstacle", new Change.DoesNothing())),
    IMBALANCE_NOT_REPORTED(
            "a one-sided position raises no alert",
            Checker.HEDGED,
            engine("hedge.HedgedPosition", "isOverdue", new Change.DoesNothing())),
    LIQUIDATION_IGNORED(
            "a hedged position stays near its liquidation price",
            Checker.GUARDED,
            engine("hedge.HedgeDesk", "isNearLiquidation", new Change.DoesNothing())),
    BALANCE_REPORTED_AS_UNHEDGED(
            "a balanced position raises the alert of a one-sided one",
            Checker.ALERTED,
            engine("hedge.HedgedPosition", "isOverdue", new Change.SaysYes())),
    WRONG_LEG_BLAMED(
            "an alert names the leg that can trade",
            Checker.ALERTED,
            engine("hedge.HedgeOrders", "passes", new Change.CallsInstead("second", "first"))),
    EXIT_WITHOUT_TIMER(
            "a blocked exit gets no timer for its retry",
            Checker.INVARIANT,
            engine("exit.ExitSender", "pause", new Change.LeavesOut("wakeAfter")));

    private final String what;
    private final Checker checker;

    @SuppressWarnings("ImmutableEnumChecker") // records all the way down
    private final List<Mutation> mutations;

    Mutant(String what, Checker checker, Mutation... mutations) {
        this.what = what;
        this.checker = checker;
        this.mutations = List.of(mutations);
    }

    /** For people. */
    String what() {
        return what;
    }

    /** Who must catch it. */
    Checker checker() {
        return checker;
    }

    /** The simplest worlds that show it. Later features leave their seeds, which the manual lists, unchanged. */
    MutantSeed.Worlds worlds() {
        if (EnumSet.range(Checker.HEDGED, Checker.ALERTED).contains(checker)) {
            return MutantSeed.Worlds.PROGRAMS;
        } else if (this == SHUTDOWN_DROPS_BACKSTOP
                || EnumSet.range(Checker.FINISHED, Checker.ENTERED).contains(checker)) {
            return MutantSeed.Worlds.COMBINATIONS;
        }
        return checker.needsPositions() ? MutantSeed.Worlds.POSITIONS : MutantSeed.Worlds.ORDERS;
    }

    List<Mutation> mutations() {
        return mutations;
    }

    private static Mutation engine(String className, String method, Change change) {
        return new Mutation("statemachine.engine." + className, method, change);
    }

    private static Mutation wire(String className, String method, Change change) {
        return new Mutation("statemachine.wire." + className, method, change);
    }

    private static Mutation writer(String className, String method, Change change) {
        return new Mutation("process.log." + className, method, change);
    }

    private static Mutation gateway(String className, String method, Change change) {
        return new Mutation("gatewayegress." + className, method, change);
    }

    private static Mutation model(String className, String method, Change change) {
        return new Mutation("simulation.model." + className, method, change);
    }

    private static Mutation world(String className, String method, Change change) {
        return new Mutation("simulation.world." + className, method, change);
    }
}
