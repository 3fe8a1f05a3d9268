package io.lockstep.simulation.positions;

import io.lockstep.commands.CancelAll;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.RaiseLevel;
import io.lockstep.commands.SetLimit;
import io.lockstep.simulation.harm.HarmChecker;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.Node;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Ends a world whose faults are healed: prices cross the stops, and a loss limit or the operator closes the rest. Limits and automatic halts stay. */
public final class Drill {
    private static final int CLOSE_SECONDS = 30;
    private static final int SETTLE_SECONDS = 25;
    private static final int EXIT_SECONDS = 90;
    private static final int HEAL_SECONDS = 300;
    private static final long CRASH_PPM = 40_000;

    private final World world;
    private final ClusterObserver observer;
    private final Users users;

    private final Console console;

    public Drill(World world, ClusterObserver observer, Users users) {
        this.world = world;
        this.observer = observer;
        this.users = users;

        console = new Console(world, observer);
    }

    /** @param level that an upgrade must reach first */
    public void run(StopChecker stops, SplittableRandom random, int level) throws IOException {
        if (heal(level)) {
            closeAll(stops, random);
        }
    }

    /** Returns whether the cell has recovered. */
    boolean heal(int level) throws IOException {
        world.market().deepen();
        await(HEAL_SECONDS, this::isHealed);
        users.finish();
        if (!await(HEAL_SECONDS, () -> isHealed() && raise(level) && unkill())) {
            observer.onViolation(Checker.SETTLED, world.condition());
            return false;
        }
        return true;
    }

    /** Each program gets a last target, prices jump, and all strategies exit. Whatever they have asked for must complete. */
    void finishPrograms(HarmChecker harm, SplittableRandom random) throws IOException {
        RiskCommands.resume(world, console, _ -> random.nextInt(4) > 0);
        for (int id = Programs.FIRST; id < Programs.END; id++) {
            observer.onAction(
                    users.programs().decide(id, random.nextInt(world.markets().size()), random));
        }
        await(SETTLE_SECONDS, harm::isSettled);
        users.programs().idle();
        users.jumpAll(random.nextBoolean() ? CRASH_PPM : -CRASH_PPM);
        await(SETTLE_SECONDS, harm::isSettled);
        for (int id = 0; id < Programs.END; id++) {
            console.send(
                    ControlStrategy.class,
                    "strategy=" + id + " action=" + (random.nextInt(4) == 0 ? "FORCE_EXIT" : "GRACEFUL_EXIT"));
        }
        await(EXIT_SECONDS, harm::isSettled);
        stopTrading();
    }

    void closeAll(StopChecker stops, SplittableRandom random) throws IOException {
        if (random.nextInt(3) == 0) {
            console.send(SetLimit.class, "limit=CLOSE_ON_LOSS value=1");
            console.send(SetLimit.class, "limit=DRAWDOWN_UNITS value=0.05");
            world.pass(VirtualTime.SECOND);
        }
        settleStops(stops);
        for (int shardId = 0; shardId < TradedWorld.SHARDS; shardId++) {
            if (world.market().instrument(shardId) == shardId) {
                users.gap(shardId, random.nextInt(TradedWorld.isSpot(shardId) ? 4 : 2) == 0 ? CRASH_PPM : -CRASH_PPM);
            }
        }
        world.pass(VirtualTime.SECOND); // until the next mark price
        settleStops(stops);
        if (random.nextInt(3) == 0) {
            console.send(HaltTrading.class, "");
        }
        for (int shardId = 0; shardId < TradedWorld.SHARDS; shardId++) {
            close(stops, shardId);
        }
        stopTrading();
        stops.finish();
    }

    private void stopTrading() throws IOException {
        console.send(HaltTrading.class, "");
        if (!await(HEAL_SECONDS, this::cancelAll)) {
            observer.onViolation(Checker.SETTLED, world.condition());
        }
        await(EXIT_SECONDS, () -> LedgerComparison.differences(world).isEmpty());
    }

    private boolean isHealed() {
        return world.cluster().isUpToDate() && world.isCalm() && world.isAnswered();
    }

    private boolean raise(int level) {
        if (world.engine().levels().current() >= level) {
            return true;
        }
        IntStream.range(0, Node.MEMBERS).forEach(world.upgrade().orElseThrow()::renew);
        console.send(RaiseLevel.class, "");
        return false;
    }

    /** Returns whether no scope is killed. */
    private boolean unkill() {
        return RiskCommands.resume(
                world,
                console,
                scope -> scope.state() == TradingState.HALTED
                        && (scope.cause() == StateCause.COMMAND || scope.hasEarlierKill()));
    }

    private void settleStops(StopChecker stops) throws IOException {
        await(EXIT_SECONDS, () -> stops.unsettled(world.venue().openStops()).isEmpty());
        stops.unsettled(world.venue().openStops())
                .forEach(each -> observer.onViolation(each.checker(), "after healing, " + each.what()));
    }

    /** Another close is sent only after a change: other owners may still trade, and a withdrawal is reported late. */
    private void close(StopChecker stops, int shardId) throws IOException {
        for (int round = 0; round < CLOSE_SECONDS && stops.closableLots(shardId) != 0; round++) {
            final long before = stops.closableLots(shardId);
            final long fills = stops.fills(shardId);
            final long walletUnits = stops.walletUnits(shardId);
            console.send(ClosePosition.class, "shard=" + shardId + " force");
            if (!await(
                    CLOSE_SECONDS,
                    () -> stops.closableLots(shardId) != before
                            || stops.fills(shardId) != fills
                            || stops.walletUnits(shardId) != walletUnits)) {
                break;
            }
        }
        if (stops.closableLots(shardId) != 0) {
            observer.onViolation(
                    Checker.CLOSED, "a close left " + stops.closableLots(shardId) + " lots on shard " + shardId);
        }
    }

    /** Below level 9, a portfolio's stop that is cancelled during a kill keeps its backstop, so it is cancelled again after the kill. */
    private boolean cancelAll() {
        if (world.isQuiet()) {
            return true;
        }
        if (world.isAnswered()
                && world.engine().orders().openCount() == 0
                && (!world.settings().rules().hasPrograms() || hasOnlyBackstopsOfTriggeredStops())) {
            unkill();
        }
        console.send(CancelAll.class, "");
        return false;
    }

    /** A cancellation does not end the close that a portfolio's stop has begun. Its backstop stays until that close passes the kill. */
    private boolean hasOnlyBackstopsOfTriggeredStops() {
        final var orders = world.engine().orders();
        int count = 0;
        for (int shardId = 0; shardId < world.markets().size(); shardId++) {
            final Shard shard = world.engine().shards().find(shardId);
            if (shard == null) {
                continue;
            }
            for (SyntheticOrder each = shard.backstops().first(); each != null; each = orders.after(each)) {
                final PortfolioLeg leg = shard.owners().find(each.ownerId());
                if (leg != null && leg.target().closeOut() == Target.CloseOut.EXIT_TRIGGERED) {
                    count++;
                }
            }
        }
        return count > 0 && count == orders.backstopCount();
    }

    /** Tests the condition after each second. */
    private boolean await(int seconds, BooleanSupplier condition) throws IOException {
        for (int waited = 0; waited < seconds; waited++) {
            world.pass(VirtualTime.SECOND);
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
