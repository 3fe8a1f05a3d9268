package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Settling;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.StateCause;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** The trading in a position world, and the drill that ends it: prices cross the stops, and the operator closes what remains. */
public final class PositionTrading {
    private static final long EXIT_WITHIN_NS = 30 * VirtualTime.SECOND;
    private static final long HEALED_WITHIN_NS = 300 * VirtualTime.SECOND;
    private static final long JUMP_PPM = 5_000;
    private static final long CRASH_PPM = 40_000;

    private final World world;
    private final ClusterObserver observer;
    private final SplittableRandom random;
    private final Traders traders;
    private final RandomBot bot;
    private final ManualOrders orders;
    private final RandomCommands commands;
    private final StopWatch stops;
    private final TradeWatch trades;
    private final DecisionWatch decisions;
    private final FaultWatch faults;
    private final int ordersPerSecond;
    private final int commandsPerSecond;

    public PositionTrading(World world, ClusterObserver observer, SplittableRandom random) {
        this.world = world;
        this.observer = observer;
        this.random = random;
        traders = new Traders(world.desk(), random.split());
        bot = new RandomBot(world, random.split());
        orders = new ManualOrders(world, random.split());
        commands = new RandomCommands(world, traders, orders, random.split());
        stops = new StopWatch(observer);
        trades = new TradeWatch(observer);
        decisions = new DecisionWatch(observer);
        faults = new FaultWatch(observer);
        ordersPerSecond = random.nextInt(3);
        commandsPerSecond = random.nextInt(4);
    }

    public void start() {
        traders.start();
    }

    public void poll(long elapsedNs) {
        bot.poll();
        if (world.engine().shards().end() < TradedWorld.SHARDS) {
            return; // every member is replaying its log
        }
        sometimes(2 * elapsedNs, bot::act);
        sometimes(ordersPerSecond * elapsedNs, orders::submit);
        sometimes(commandsPerSecond * elapsedNs, commands::act);
        sometimes(
                elapsedNs,
                () -> world.market().jump(random.nextInt(TradedWorld.SHARDS), random.nextLong(-JUMP_PPM, JUMP_PPM)));
    }

    private void sometimes(long chancePpb, Runnable action) {
        if (random.nextLong(VirtualTime.SECOND) < chancePpb) {
            action.run();
        }
    }

    public void onApplied(LogEntry entry, EngineState state) {
        stops.onApplied(entry, state);
        trades.onApplied(state);
        decisions.onApplied(entry, state);
        faults.onApplied(state);
    }

    /** To be called when all faults have ended. Limits and automatic halts stay in force. */
    public void drill() throws IOException {
        world.market().deepen();
        await(HEALED_WITHIN_NS, this::isHealed);
        traders.idle();
        endBudget();
        if (!await(HEALED_WITHIN_NS, () -> isHealed() && unkill())) {
            observer.onViolation(Checker.SETTLED, world.condition());
            return;
        }
        crossStops();
        if (random.nextInt(3) == 0) {
            world.operator().setTrading(false);
        }
        for (int shardId = 0; shardId < TradedWorld.SHARDS; shardId++) {
            close(shardId);
        }
        world.operator().setTrading(false);
        if (!await(HEALED_WITHIN_NS, this::cancelAll)) {
            observer.onViolation(Checker.SETTLED, world.condition());
        }
        await(
                Settling.COMPARED_WITHIN_NS,
                () -> LedgerComparison.differences(world.engine(), world.venue())
                        .isEmpty());
    }

    private boolean isHealed() {
        return world.cluster().isUpToDate() && world.isCalm() && world.isAnswered();
    }

    /** No risk service runs here, which is a fault too: without a budget, a gateway sends no exit that raises the net position. */
    private void endBudget() {
        world.desk()
                .say(world.desk()
                        .begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(RiskLimit.BUDGET_LIFETIME_NS)
                        .value(-1));
    }

    /** Returns whether no scope is killed. */
    private boolean unkill() {
        final Slots<RiskScope> scopes = world.engine().scopes().all();
        boolean isClear = true;
        for (int i = 0; i < scopes.end(); i++) {
            final RiskScope scope = scopes.get(i);
            if (scope.state() == io.lockstep.statemachine.engine.risk.TradingState.HALTED
                    && scope.cause() == StateCause.COMMAND) {
                isClear = false;
                world.desk()
                        .say(world.desk()
                                .begin(new TradingStateSetEncoder())
                                .scopeKind(Scope.valueOf(scope.kind().name()))
                                .scopeId(scope.id())
                                .state(TradingState.ACTIVE));
            }
        }
        return isClear;
    }

    private void crossStops() throws IOException {
        final int[] directions = new int[TradedWorld.SHARDS];
        for (int shardId = 0; shardId < directions.length; shardId++) {
            directions[shardId] = random.nextBoolean() ? 1 : -1;
            world.market().jump(shardId, directions[shardId] * CRASH_PPM);
        }
        await(EXIT_WITHIN_NS, () -> stops.unfinished(world.engine(), directions).isEmpty());
        stops.unfinished(world.engine(), directions).forEach(each -> observer.onViolation(Checker.EXITED, each));
    }

    /** Another close is sent only if the position has changed, since other owners may still trade. */
    private void close(int shardId) throws IOException {
        final long untilNs = world.time().nowNs() + EXIT_WITHIN_NS;
        while (lots(shardId) != 0 && world.time().nowNs() < untilNs) {
            final long before = lots(shardId);
            orders.close(shardId);
            await(untilNs - world.time().nowNs(), () -> lots(shardId) != before);
        }
        if (lots(shardId) != 0) {
            observer.onViolation(Checker.CLOSED, "a close left " + lots(shardId) + " lots on shard " + shardId);
        }
    }

    private long lots(int shardId) {
        return world.engine().shards().get(shardId).position().lots();
    }

    private boolean cancelAll() {
        world.operator().cancelAll();
        return world.isQuiet();
    }

    /** Tests the condition after each second. */
    private boolean await(long withinNs, BooleanSupplier condition) throws IOException {
        for (long waitedNs = 0; waitedNs < withinNs; waitedNs += VirtualTime.SECOND) {
            world.pass(VirtualTime.SECOND);
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
