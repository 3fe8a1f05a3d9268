package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** The users of a position world, and the checkers that follow them. */
public final class PositionTrading {
    private static final long SLOW_RESPONSE_NS = 250 * VirtualTime.MS;

    private final World world;
    private final ClusterObserver observer;
    private final Users users;
    private final boolean isLevelFixed;
    private final boolean hasFaults;
    private final OutcomeWatch outcomes;
    private final StopChecker stops;
    private final TradeWatch trades;
    private final AdjustmentWatch adjustments;
    private final LimitEntryWatch limitEntries;
    private final DecisionWatch decisions;
    private final SignalWatch signals;
    private final FaultWatch faults;
    private final SelectionWatch selections;

    /** @param isLevelFixed whether the cell stays at its first level, where today's rules are then checked */
    public PositionTrading(
            World world, ClusterObserver observer, Users users, boolean isLevelFixed, boolean hasFaults) {
        this.world = world;
        this.observer = observer;
        this.users = users;
        this.isLevelFixed = isLevelFixed;
        this.hasFaults = hasFaults;
        final int outcomeLevel = isLevelFixed ? StopChecker.LEVEL : StopChecker.OUTCOME_LEVEL;
        outcomes = new OutcomeWatch(world, observer, outcomeLevel);
        stops = new StopChecker(Users.setup(world, isLevelFixed, outcomeLevel), observer);
        trades = new TradeWatch(observer);
        adjustments = new AdjustmentWatch(observer);
        limitEntries = new LimitEntryWatch(observer, world.market()::instrument);
        decisions = new DecisionWatch(observer);
        signals = new SignalWatch(observer);
        faults = new FaultWatch(observer);
        selections = new SelectionWatch(observer);
    }

    public void start(SplittableRandom random, boolean hasRestingEntries) throws IOException {
        if (hasRestingEntries) {
            world.desk()
                    .say(world.desk()
                            .begin(new RiskLimitSetEncoder())
                            .scopeKind(Scope.TOTAL)
                            .limitKind(RiskLimit.RESTING_ENTRIES)
                            .value(1));
        }
        users.start(random);
    }

    public void poll() throws IOException {
        users.poll();
        if (stops.isCancellingBackstop()) {
            users.onBackstopCancelling();
        }
        if (users.takeShutdown()) {
            shutDown();
        }
    }

    /** A gateway that a fault has cut off from the engine cannot know which backstops are due. */
    private void shutDown() throws IOException {
        final boolean isHealthy = !hasFaults && world.isCalm();
        final Consumer<Set<String>> check = stops.onShutdown(world.venue().openStops());
        observer.onAction("the gateways shut down gracefully");
        outcomes.onShutdown();
        final List<String> warnings = world.shutDownGateways(SLOW_RESPONSE_NS);
        warnings.forEach(observer::onNote);
        if (isHealthy && warnings.isEmpty()) {
            check.accept(world.venue().openStops());
        }
    }

    public void onOutput(DirectBuffer buffer, int offset, int length) {
        stops.onOutput(buffer, offset, length);
        limitEntries.onOutput(buffer, offset, length);
        outcomes.onOutput(buffer, offset, length);
    }

    public void onTimersRun(LogEntry entry, EngineState state) {
        stops.onTimersRun(entry, new ApiView(state));
        limitEntries.onTimersRun(entry, new ApiView(state));
        outcomes.onTimersRun(state);
    }

    public void onApplied(LogEntry entry, EngineState state, boolean isRepeated) {
        final Quarantine quarantine = world.cluster().agreed().quarantines().of(entry);
        if (quarantine != null) {
            stops.onQuarantine();
        }
        stops.onApplied(entry, new ApiView(state));
        limitEntries.onApplied(entry, new ApiView(state));
        outcomes.onApplied(entry, state, isRepeated);
        trades.onApplied(state);
        adjustments.onApplied(state);
        decisions.onApplied(entry, state);
        signals.onApplied(entry, state);
        selections.onApplied(entry, state);
        faults.onApplied(state, quarantine);
    }

    /** To be called when all faults have ended. */
    public void drill(SplittableRandom random) throws IOException {
        final Drill drill = new Drill(world, observer, users, stops);
        if (drill.heal(isLevelFixed ? world.settings().firstLevel() : Levels.NEWEST)) {
            if (users.probesEntry() && world.engine().levels().current() >= StopChecker.LEVEL) {
                // The last shard can be the short side in hedge mode.
                outcomes.probeEntry(random.nextInt(TradedWorld.SHARDS - 1));
            }
            drill.closeAll(random);
        }
    }
}
