package io.lockstep.services.restore;

import static io.lockstep.services.restore.Fields.call;
import static io.lockstep.services.restore.Fields.callNullable;
import static io.lockstep.services.restore.Fields.find;
import static io.lockstep.services.restore.Fields.get;
import static io.lockstep.services.restore.Fields.getInt;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The fields that may differ between a running engine and a restored one, each with the reason why it cannot change a decision. A field
 * without such a reason belongs in the snapshot. Each rule names a class by the end of its qualified name, and then its fields.
 */
final class PermittedDifferences {
    /**
     * @param fields of the class and its subclasses; none stands for all
     * @param view what is compared instead of them
     */
    record Rule(String className, List<String> fields, Function<Object, @Nullable Object> view) {}

    /** What is compared of one class. */
    record Layout(List<Field> fields, List<Rule> views) {}

    private static final List<Rule> RULES = List.of(
            // The member's own surroundings. Its encoders and decoders start afresh with each message.
            ignore("wire.EngineHost guard checkpointListener checksInvariants dispatcher marketDigest"),
            ignore("wire.OutputEncoder"),
            ignore("wire.OutputChain last lastSessionId"),

            // Scratch space: each operation writes it before it reads it.
            ignore("engine.bot.DecisionExecutor isDropped isProtecting"),
            ignore("engine.exit.Attribution openedLots filledLots bookedUnits traderId ownFeeUnits mayPrecedeSuspense"),
            ignore("engine.exit.NewExits terms"),
            ignore("engine.exit.OwnerPlan isMoving"),
            ignore("engine.exit.Room claimedByOwner"),
            ignore("engine.exit.Transfers priceTicks restUnits restFeeUnits"),
            ignore("engine.hedge.HedgeOrders sent previews"),
            ignore("engine.ledger.Bookkeeper heldUnits costUnits thirdAssetFeeUnits"),
            ignore("engine.ledger.PostingGroup"),
            ignore("engine.ledger.SampleCheck ledgerIndexes permittedUnits isMoving differences bestDifferences places"
                    + " size matches"),
            ignore("engine.legacy.Brackets atMarket"),
            ignore("engine.legacy.LegacyCommands proposals"),
            ignore("engine.legacy.LegacyTrades netBefore sharedBefore"),
            ignore("engine.legacy.RecoveredStops terms"),
            ignore("engine.legacy.SharedTrades terms"),
            ignore("engine.order.BackstopOrders terms"),
            ignore("engine.order.BackstopPlan ofShard covers orderCount coverCount side netLots hasOneHolder isGuarded"
                    + " isClosing"),
            ignore("engine.order.OrderDesk opened previewed"),
            ignore("engine.order.ProposalDesk legs"),
            ignore("engine.order.Trade"),
            ignore("engine.outbox.OutboxEntry reduceOnly offsetExit"),
            ignore("engine.portfolio.NextExits replaced"),
            ignore("engine.portfolio.PortfolioOrders proposals"),
            ignore("engine.risk.CheckedOrder"),
            ignore("engine.risk.Disks members"),
            ignore("engine.strategy.CalculationRequests inputBits"),
            ignore("engine.strategy.MarketMaker signalInputs"),
            ignore("hosting.HostedCalculation inputBits"),
            ignore("hosting.HostedFill"),

            // Pools, and the storage of work queues. A queue's length is compared, and is zero between inputs.
            ignore("engine.exit.Reconciler due dueById"),
            ignore("engine.hedge.Hedges due"),
            ignore("engine.order.ShardBackstops nextDue"),
            ignore("engine.order.SyntheticOrders free"),
            ignore("engine.outbox.Outbox free"),
            ignore("engine.strategy.Proposals rows"),

            // Only status pages, reports, log lines, backtests and the events for a bot's process read these.
            ignore("engine.bot.BotStrategy isBehind"),
            ignore("engine.bot.OrderKeys lastRemovedOrderId lastRemovedKey"),
            ignore("engine.order.Triggers uncheckedAdded"),
            ignore("engine.portfolio.OwnPosition bookedFeesUnits"),
            ignore("engine.portfolio.Owner bookedFundingUnits"),
            ignore("engine.strategy.StrategySlot lastFault rejections"),

            // The observer that a backtest attaches. Its methods return nothing, and a cell has none.
            ignore("engine.strategy.StrategyTraces trace gate"),

            // Counters of which only a change matters.
            ignore("engine.hedge.Hedges revision"),
            ignore("engine.market.Books revision"),
            ignore("engine.sum.IncrementalSummation invalidations"),
            ignore("engine.time.EngineClock advances"),

            // The next input resets these before it reads them. The cause that old levels inherit is compared.
            ignore("engine.Levels isRestoring"),
            view("engine.outbox.Outbox causeTimeNs", outbox -> call(outbox, "inheritedCauseNs")),
            ignore("steps.Steps$InputUsage"),

            // Lookups that are repeated on a miss. A session's cached role is dropped when any session changes, and the
            // scopes of
            // a shard and strategy are never replaced.
            ignore("engine.session.Sessions cachedId cachedRole"),
            ignore("engine.risk.RiskScopes ofStrategies ofOperators"),

            // Hints of where work may wait. A restored engine looks everywhere once, and finds no more: LegInvariants
            // checks the
            // legs, and each indicator stores the signature of its last calculation.
            ignore("engine.portfolio.PortfolioAgenda nextDueNs"),
            ignore("engine.portfolio.StrategyPortfolio busy"),
            ignore("hosting.HostedPortfolio checkedVersion"),

            // "The sender" and the sender's id name the same owner, so the resulting owner is compared.
            ignore("engine.order.Purpose ownerId"),
            view("engine.order.SyntheticOrder strategyId", order ->
                    new Object[] {get(order, "strategyId"), call(order, "ownerId")}),

            // This subclass overrides every method that would read the inherited field.
            ignore("engine.portfolio.StrategyPosition lots"),

            // Cached sums, which a restored engine calculates anew. So each must equal a scan of all shards.
            ignore("engine.sum.Dependents"),
            view("engine.budget.BudgetUse byAsset", use -> CachedSums.errorsIn(get(use, "byAsset"))),
            view("engine.budget.BudgetUse byVenues", use -> CachedSums.errorsIn(get(use, "byVenues"))),
            view("engine.risk.Margins byWallet", margins -> CachedSums.errorsIn(get(margins, "byWallet"))),
            view("engine.risk.Portfolio byScope", CachedSums::errorsOfScopes),
            view("engine.risk.SpotFunds byWallet", funds -> CachedSums.errorsIn(get(funds, "byWallet"))),

            // An index that is rebuilt when those counters have changed. What the next input would use is compared.
            view("engine.risk.MarginWatch wallets revision", Contents::ofMarginWatch),

            // The list of hedged positions has another order after a restore. It is only used to add up their
            // reservations.
            view("engine.hedge.Hedges head", Contents::ofHedges),
            ignore("engine.hedge.HedgedPosition next"),

            // Containers whose layout depends on their history. Their content is compared, in its order.
            view("engine.PassLimit counts", passes -> call(get(passes, "counts"), "size")),
            view("engine.SeenIds ids cursors first greatest", Contents::ofSeenIds),
            view("engine.deployment.Deployments all", deployments -> Contents.used(deployments, 1, "all")),
            view(
                    "engine.ledger.Ledger recentByAccount",
                    ledger -> Contents.withoutEmpty(get(ledger, "recentByAccount"), list -> get(list, "size"))),
            view(
                    "engine.ledger.RecentBookings venueTimesNs legCounts ledgerIndexes amountsUnits oldest",
                    Contents::ofBookings),
            view("engine.market.BookFeeds feeds", book -> Contents.used(book, 1, "feeds")),
            view("engine.market.DepthSide levels", side -> Contents.used(side, 2, "levels")),
            view(
                    "engine.market.MarginBrackets floors ratesPpm deductions",
                    tiers -> Contents.used(tiers, 1, "floors", "ratesPpm", "deductions")),
            view("engine.order.OrderIndex places", Contents::ofOrderIndex),
            view("engine.order.ShardOrders first", orders -> Contents.chain(find(orders, "first"), "nextInShard")),
            ignore("engine.order.SyntheticOrder samePlace nextInShard previousInShard"),
            view(
                    "engine.order.Triggers lists",
                    triggers -> Contents.withoutEmpty(get(triggers, "lists"), list -> get(list, "size"))),
            view(
                    "engine.portfolio.PositionHistory timesNs units",
                    history -> Contents.used(history, 1, "timesNs", "units")),
            ring("engine.risk.RateWindow", "timesNs"),
            ring("engine.risk.RecentOrders", "fingerprints", "timesNs"),
            ring("engine.session.Refusals", "sequences", "reasons", "changeIds"),
            ring("engine.session.Writers", "writerIds", "firstSequences"),
            view(
                    "engine.strategy.StrategyRegistry byInstrument",
                    registry -> Contents.withoutEmpty(get(registry, "byInstrument"), list -> call(list, "size"))),
            view("engine.time.Timers ids deadlines kinds subjects slotById", Contents::ofTimers));

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            final List<Field> fields = new ArrayList<>(Fields.of(type));
            final List<Rule> views = new ArrayList<>();
            for (Rule rule : RULES) {
                if (applies(rule, type)) {
                    if (rule.fields().isEmpty()) {
                        fields.clear();
                    }
                    rule.fields().forEach(name -> fields.remove(Fields.named(type, name)));
                    views.add(rule);
                }
            }
            return new Layout(fields, views);
        }
    };

    private PermittedDifferences() {}

    private static Rule ignore(String classAndFields) {
        return view(classAndFields, _ -> null);
    }

    private static Rule view(String classAndFields, Function<Object, @Nullable Object> view) {
        final List<String> words = List.of(classAndFields.split(" "));
        return new Rule(words.getFirst(), words.subList(1, words.size()), view);
    }

    /** Ring buffers whose oldest element is at the index {@code next}. */
    private static Rule ring(String className, String... arrays) {
        return view(className + " next " + String.join(" ", arrays), owner -> Contents.rotated(owner, arrays));
    }

    private static boolean applies(Rule rule, @Nullable Class<?> type) {
        return type != null && (type.getName().endsWith("." + rule.className()) || applies(rule, type.getSuperclass()));
    }

    static Layout layoutOf(Class<?> type) {
        return LAYOUTS.get(type);
    }

    /**
     * A snapshot leaves out an owner whose values are all zero, and an engine creates such an owner on its first use. So the restored
     * engine gets new ones in those places, and they must equal the running engine's.
     */
    static void addEmptyOwners(Object running, Object restored) {
        final Object shards = get(get(running, "state"), "shards");
        final Object restoredShards = get(get(restored, "state"), "shards");
        for (int id = 0; id < getInt(shards, "end"); id++) {
            final Object shard = callNullable(shards, "find", id);
            final Object restoredShard = callNullable(restoredShards, "find", id);
            if (shard != null && restoredShard != null) {
                for (Object owner : Contents.chain(get(get(shard, "owners"), "operator"), "next")) {
                    call(get(restoredShard, "owners"), "get", getInt(owner, "id"));
                }
            }
        }
    }
}
