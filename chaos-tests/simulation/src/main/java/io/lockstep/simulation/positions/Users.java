package io.lockstep.simulation.positions;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.simulation.stops.Setup;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.OutsideAccess;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Behaviour;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Performs a script of actions: those of the operator, the bot, the webhook's sender, the account's owner and the market. */
public final class Users {
    private static final long GAP_PPM = 6_000;
    private static final long JOINT_JUMP_PPM = 40_000;
    private static final int SQUEEZED_SHARD = 2;
    private static final List<String> CONTROLS =
            List.of("START", "STOP", "PAUSE", "RESUME", "GRACEFUL_EXIT", "FORCE_EXIT");

    private final World world;
    private final ClusterObserver observer;
    private final List<Action> script;
    private final Console console;
    private final Traders traders;
    private final RandomBot bot;
    private final RandomSignals hook;
    private final OutsideAccess outside;
    private final ExchangeFaults exchanges;
    private final RandomBudgets budgets;
    private final @Nullable Programs programs;
    private @Nullable Runnable killFileEnd;
    private boolean isRestoreDue;
    private long elapsedNs;
    private int next;
    private boolean failsOverAtCancel;
    private long withdrawnNs;
    private boolean shutsDownAtCancel;
    private boolean isShutdownDue;
    private boolean probesEntry;

    /** @param busyShard where most tick strategies trade */
    public Users(World world, ClusterObserver observer, List<Action> script, int busyShard, SplittableRandom random) {
        this.world = world;
        this.observer = observer;
        this.script = script;
        console = new Console(world, observer);
        traders = new Traders(
                world.desk(),
                random.ints(Traders.TICK_STRATEGIES.size(), 0, 3 * TradedWorld.SHARDS)
                        .map(id -> id < TradedWorld.SHARDS ? id : busyShard)
                        .toArray());
        bot = new RandomBot(world);
        hook = new RandomSignals(world);
        outside = new OutsideAccess(world);
        budgets = new RandomBudgets(world);
        exchanges = new ExchangeFaults(world, observer);
        programs = world.settings().rules().hasPrograms() ? new Programs(world, busyShard) : null;
    }

    /** What the checker needs to know about a world with these users. */
    public static Setup setup(World world, boolean checksAllLevels, int outcomeLevel) {
        return new Setup(
                world.settings().rules(),
                world.market().isHedged(),
                Traders.TICK_STRATEGIES,
                List.of(Traders.MOMENTUM, Traders.MARKET_MAKER),
                checksAllLevels || world.settings().firstLevel() >= StopChecker.LEVEL,
                outcomeLevel);
    }

    public void start(SplittableRandom random) throws IOException {
        console.setInitialLimits();
        world.market().publishTrades();
        traders.define(random);
        if (programs != null) {
            programs.start();
            programs.describe().forEach(observer::onNote);
        }
        world.pass(VirtualTime.SECOND);
    }

    /** To be called once for each tick. */
    public void poll() throws IOException {
        pollClients();
        exchanges.poll();
        elapsedNs += world.settings().tickNs();
        while (next < script.size() && script.get(next).atMs() * VirtualTime.MS <= elapsedNs) {
            perform(script.get(next++));
        }
    }

    void pollClients() {
        bot.poll();
        budgets.poll();
        if (programs != null) {
            programs.poll();
        }
    }

    /** Returns whether the log is to be restored from a backup since the last call. */
    boolean takeRestore() {
        final boolean isDue = isRestoreDue;
        isRestoreDue = false;
        return isDue;
    }

    void endExchangeFaults() {
        exchanges.endAll();
    }

    Programs programs() {
        return Objects.requireNonNull(programs);
    }

    /** A backstop is replaced within milliseconds, so random faults would rarely interrupt that. */
    void onBackstopCancelling() throws IOException {
        isShutdownDue |= shutsDownAtCancel;
        shutsDownAtCancel = false;
        if (failsOverAtCancel && world.isCalm()) {
            failsOverAtCancel = false;
            observer.onAction("gateway 1 is killed while it cancels a backstop");
            world.troubles().strikeAll();
            world.killGateway(0);
        }
    }

    /** Returns whether the operator has decided to shut the gateways down since the last call. */
    boolean takeShutdown() {
        final boolean isDue = isShutdownDue;
        isShutdownDue = false;
        return isDue;
    }

    boolean probesEntry() {
        return probesEntry;
    }

    /** No strategy makes another decision, and no kill file remains. */
    public void finish() throws IOException {
        traders.idle();
        if (programs != null) {
            programs.idle();
        }
        setKillFiles(false);
    }

    private void perform(Action action) throws IOException {
        final SplittableRandom random = new SplittableRandom(action.seed());
        final int shardId = action.shardId();
        final ManualOrders orders = new ManualOrders(world, console, shardId, random);
        final int firstShardId = shardId % TradedWorld.SHARDS; // the scripted owners trade only the first markets
        final RiskCommands risk = new RiskCommands(world, console, shardId, random);
        switch (action.kind()) {
            case MARKET_ORDER -> orders.market();
            case LIMIT_ORDER -> orders.limit();
            case BRACKET -> orders.bracket();
            case OTO -> orders.oto();
            case OCO -> orders.oco();
            case STOP -> orders.stop(false);
            case STOP_LIMIT -> orders.stop(true);
            case TRAILING_STOP -> orders.trailingStop();
            case TAKE_PROFIT -> orders.takeProfit();
            case SET_STOP -> orders.setStop();
            case CLOSE_TRADE -> orders.closeTrade();
            case CLOSE_SHARD -> console.send(ClosePosition.class, "shard=" + shardId);
            case CANCEL -> orders.cancel();
            case CANCEL_ALL -> risk.cancelAll();
            case AMEND -> orders.amend();
            case ASSIGN -> orders.assign();
            case RESTRICT -> risk.restrict();
            case RESUME -> RiskCommands.resume(world, console, _ -> true);
            case LIMIT -> risk.limit();
            case LOSS_LIMIT -> risk.lossLimit();
            case ADMINISTRATION -> run("an administrative input", new RandomCommands(world, traders, random)::act);
            case START_TICK_STRATEGY -> control(oneOf(Traders.TICK_STRATEGIES, random), "START");
            case START_PORTFOLIO -> control(oneOf(Traders.PORTFOLIOS, random), "START");
            case CONTROL_STRATEGY -> control(Traders.any(world, random), oneOf(CONTROLS, random));
            case QUARANTINE -> quarantine(random.nextInt(Traders.COUNT));
            case BOT_DECISION -> observer.onAction(bot.act(firstShardId, false, random));
            case BOT_NEAR_LIMIT -> observer.onAction(bot.act(firstShardId, true, random));
            case SIGNAL -> observer.onAction(hook.send(firstShardId, random));
            case CREATE_KILL_FILE -> setKillFiles(true);
            case DELETE_KILL_FILE -> setKillFiles(false);
            case OUTSIDE_TRADE -> tradeOutside(shardId, (random.nextInt(3) == 0 ? 1 : -1) * orders.lots());
            case OUTSIDE_CANCEL -> run("outside: cancel all on shard " + shardId, () -> outside.cancelAll(shardId));
            case WITHDRAWAL -> withdraw(shardId, orders.lots());
            case LIQUIDATION ->
                squeeze(world.markets()
                        .get(programs == null || world.markets().get(shardId).isSpot() ? SQUEEZED_SHARD : shardId));
            case GAP -> gap(shardId, random.nextLong(-GAP_PPM, GAP_PPM));
            case PAIR_LIST -> observer.onAction(traders.selectPairs(shardId, random));
            case FAILOVER_AT_CANCEL -> failsOverAtCancel = true;
            default -> combine(action, orders, risk, random);
        }
    }

    private void combine(Action action, ManualOrders orders, RiskCommands risk, SplittableRandom random) {
        final int shardId = action.shardId();
        final PairRotation pairs = new PairRotation(world, console, traders, shardId);
        switch (action.kind()) {
            case USE_LEVERAGE -> useLeverage(random);
            case USE_TAKE_PROFITS -> {
                bot.useTakeProfits();
                hook.useTakeProfits();
            }
            case SET_LEVERAGE -> risk.leverage();
            case HANDLE_EXITS -> run("the bracket strategy starts, and handles its exit", traders::handleExits);
            case EXIT_STRATEGY ->
                control(
                        random.nextBoolean() ? Traders.BRACKETS : random.nextInt(Traders.COUNT),
                        random.nextBoolean() ? "GRACEFUL_EXIT" : "FORCE_EXIT");
            case BOT_ADDITION -> observer.onAction(bot.add(shardId, random));
            case SELL_OWN_COINS -> orders.sellCoins();
            case EXPOSURE_LIMIT -> risk.wideExposureLimit();
            case OWNER_LOSS_LIMIT -> risk.ownerLossLimit();
            case HALT -> risk.halt();
            case FUNDING -> run("funding is due", world.market()::payFunding);
            case DROP_PAIR -> run("all strategies drop shard " + shardId, pairs::drop);
            case RETIRE_PAIR -> run("all strategies remove shard " + shardId, pairs::retire);
            case ADD_PAIR -> run("all strategies add shard " + shardId, pairs::add);
            case SHUTDOWN -> isShutdownDue = true;
            case SHUTDOWN_AT_CANCEL -> shutsDownAtCancel = true;
            case PROBE_ENTRY -> probesEntry = true;
            default -> performWithPrograms(action, risk, random);
        }
    }

    private void performWithPrograms(Action action, RiskCommands risk, SplittableRandom random) {
        final TradedMarket market = world.markets().get(action.shardId());
        final int program = random.nextInt(Programs.FIRST, Programs.END);
        final RareInputs rare = new RareInputs(world, market, random);
        switch (action.kind()) {
            case DECISION -> observer.onAction(programs().decide(program, market.id(), random));
            case REDEFINE -> observer.onAction(programs().redefine(program, market.id(), random));
            case BINDING_LIMIT -> risk.bindingLimit();
            case JOINT_JUMP -> jumpAll(random.nextLong(-JOINT_JUMP_PPM, JOINT_JUMP_PPM));
            case DELEVERAGING -> deleverage(market, random.nextBoolean() ? 1_000_000 : 400_000);
            case RESTORE -> isRestoreDue = true;
            case WORKED_ORDER -> new ManualOrders(world, console, market.id(), random).worked();
            case FILTERS -> run("the feed reports new filters of shard " + market.id(), rare::tightenFilters);
            case HISTORY -> run("a portfolio gets earlier bars of shard " + market.id(), rare::supplyHistory);
            case UNCHECKED_COMMAND -> run("an unchecked command for shard " + market.id(), rare::sendUncheckedCommand);
            case BUDGET -> run("the firm grants a budget for " + market.coin(), () -> budgets.grant(market, random));
            case OTHER_LEGS -> observer.onAction(programs().changeLegs(random));
            case CLOSE_LEG ->
                HedgedLegs.any(world, random)
                        .ifPresent(leg ->
                                new ManualOrders(world, console, leg.shardId(), random).closeLeg(leg.strategyId()));
            case ISOLATE_MARGIN -> risk.isolate();
            case LEG_LOSS_LIMIT -> HedgedLegs.any(world, random).ifPresent(risk::legLossLimit);
            case DEEP_BOOKS -> run("the books are deep", world.market()::deepen);
            case MONITORING -> rare.readStatus();
            default -> exchanges.strike(action.kind(), market, random);
        }
    }

    void jumpAll(long ppm) {
        run("all prices jump by " + ppm + " ppm", () -> world.market().jumpAll(ppm));
    }

    private void squeeze(TradedMarket market) {
        run(
                "the venue liquidates shorts",
                () -> world.venue(market).squeeze(market, world.market().bidTicks(market.id())));
    }

    private void deleverage(TradedMarket market, long ppm) {
        final ModelledVenue venue = world.venue(market);
        if (!market.isSpot()) {
            run(
                    "the venue deleverages shard " + market.id(),
                    () -> venue.exchange().margins().liquidation().deleverage(venue.listing(market), ppm));
        }
    }

    private void useLeverage(SplittableRandom random) {
        if (world.engine().levels().has(Behaviour.VENUE_EVENTS)) {
            observer.onAction("the strategies request their leverage before each entry");
            traders.useLeverage(random);
            bot.useLeverage(Traders.leverage(random));
        }
    }

    void gap(int shardId, long ppm) {
        world.market().jump(shardId, ppm);
        observer.onAction("the price of shard " + shardId + " gaps to "
                + world.markets().get(shardId).price(world.market().bidTicks(shardId)));
    }

    private void control(int strategyId, String action) {
        console.send(ControlStrategy.class, "strategy=" + strategyId + " action=" + action);
    }

    private void quarantine(int strategyId) {
        observer.onAction("quarantine strategy " + strategyId);
        world.troubles().strikeAll();
        world.cluster().agreed().quarantines().addAtNextEntry(strategyId);
    }

    private void setKillFiles(boolean exist) throws IOException {
        if (exist == (killFileEnd != null)) {
            return;
        }
        observer.onAction((exist ? "create" : "delete") + " the kill files");
        outside.setKillFiles(exist);
        if (killFileEnd != null) {
            killFileEnd.run();
        }
        killFileEnd = exist ? world.troubles().begin(world.markets().all()) : null;
    }

    private void tradeOutside(int shardId, long lots) {
        observer.onAction("outside: trade " + world.markets().get(shardId).quantity(lots) + " on shard " + shardId);
        outside.trade(shardId, lots);
    }

    /** At most one at a time: Binance identifies a transfer only by its time and amount. */
    private void withdraw(int shardId, long lots) {
        if (TradedWorld.isSpot(shardId) && world.time().nowNs() > withdrawnNs) {
            withdrawnNs = world.time().nowNs();
            observer.onAction("outside: withdraw " + TradedWorld.quantity(outside.withdraw(shardId, lots)) + " "
                    + TradedWorld.base(shardId));
        }
    }

    private void run(String description, Runnable action) {
        observer.onAction(description);
        action.run();
    }

    private static <T> T oneOf(List<T> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }
}
