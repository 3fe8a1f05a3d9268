package io.lockstep.simulation.positions;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.simulation.stops.Setup;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.OutsideAccess;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Behaviour;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** Performs a script of actions: those of the operator, the bot, the webhook's sender, the account's owner and the market. */
public final class Users {
    private static final long GAP_PPM = 6_000;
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
        world.pass(VirtualTime.SECOND);
    }

    /** To be called once for each tick. */
    public void poll() throws IOException {
        bot.poll();
        elapsedNs += world.settings().tickNs();
        while (next < script.size() && script.get(next).atMs() * VirtualTime.MS <= elapsedNs) {
            perform(script.get(next++));
        }
    }

    /** A backstop is replaced within milliseconds, so random faults would rarely interrupt that. */
    void onBackstopCancelling() throws IOException {
        isShutdownDue |= shutsDownAtCancel;
        shutsDownAtCancel = false;
        if (failsOverAtCancel && world.isCalm()) {
            failsOverAtCancel = false;
            observer.onAction("gateway 1 is killed while it cancels a backstop");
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
        outside.setKillFiles(false);
    }

    private void perform(Action action) throws IOException {
        final SplittableRandom random = new SplittableRandom(action.seed());
        final int shardId = action.shardId();
        final ManualOrders orders = new ManualOrders(world, console, shardId, random);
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
            case CONTROL_STRATEGY -> control(random.nextInt(Traders.COUNT), oneOf(CONTROLS, random));
            case QUARANTINE -> quarantine(random.nextInt(Traders.COUNT));
            case BOT_DECISION -> observer.onAction(bot.act(shardId, false, random));
            case BOT_NEAR_LIMIT -> observer.onAction(bot.act(shardId, true, random));
            case SIGNAL -> observer.onAction(hook.send(shardId, random));
            case CREATE_KILL_FILE -> setKillFiles(true);
            case DELETE_KILL_FILE -> setKillFiles(false);
            case OUTSIDE_TRADE -> tradeOutside(shardId, (random.nextInt(3) == 0 ? 1 : -1) * orders.lots());
            case OUTSIDE_CANCEL -> run("outside: cancel all on shard " + shardId, () -> outside.cancelAll(shardId));
            case WITHDRAWAL -> withdraw(shardId, orders.lots());
            case LIQUIDATION ->
                run(
                        "the venue liquidates shorts",
                        () -> world.venue()
                                .squeeze(SQUEEZED_SHARD, world.market().bidTicks(SQUEEZED_SHARD)));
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
            default -> throw new IllegalArgumentException("no user performs " + action.kind());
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
                + TradedWorld.price(world.market().bidTicks(shardId)));
    }

    private void control(int strategyId, String action) {
        console.send(ControlStrategy.class, "strategy=" + strategyId + " action=" + action);
    }

    private void quarantine(int strategyId) {
        observer.onAction("quarantine strategy " + strategyId);
        world.cluster().agreed().quarantines().addAtNextEntry(strategyId);
    }

    private void setKillFiles(boolean exist) throws IOException {
        observer.onAction((exist ? "create" : "delete") + " the kill files");
        outside.setKillFiles(exist);
    }

    private void tradeOutside(int shardId, long lots) {
        observer.onAction("outside: trade " + TradedWorld.quantity(lots) + " on shard " + shardId);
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
