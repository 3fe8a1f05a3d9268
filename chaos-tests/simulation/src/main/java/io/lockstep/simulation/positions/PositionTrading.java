package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.simulation.harm.HarmChecker;
import io.lockstep.simulation.harm.HedgeResults;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.harm.VenueFills;
import io.lockstep.simulation.programs.Journal;
import io.lockstep.simulation.stops.Setup;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.AgreedLog;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.DataLoss;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The users of a position world, and the checkers that follow them. */
public final class PositionTrading {
    private static final long SLOW_RESPONSE_NS = 250 * VirtualTime.MS;
    private static final long MAX_LOST_NS = 15 * VirtualTime.SECOND;

    private final World world;
    private final ClusterObserver observer;
    private final Users users;
    private final boolean isLevelFixed;
    private final boolean hasFaults;
    private final VenueFills fills;
    private final @Nullable RuleChecker rules;
    private HarmChecker harm;
    private @Nullable DataLoss loss;
    private Runnable lossEnd = () -> {};
    private int firstBackup;
    private boolean hasLostLog;
    private boolean isReplaying;

    /** @param isLevelFixed whether the cell stays at its first level, where today's rules are then checked */
    public PositionTrading(
            World world, ClusterObserver observer, Users users, boolean isLevelFixed, boolean hasFaults) {
        this.world = world;
        this.observer = observer;
        this.users = users;
        this.isLevelFixed = isLevelFixed;
        this.hasFaults = hasFaults;
        fills = new VenueFills(world);
        harm = newHarmChecker();
        final Setup setup =
                Users.setup(world, isLevelFixed, isLevelFixed ? StopChecker.LEVEL : StopChecker.OUTCOME_LEVEL);
        rules = world.settings().rules().hasPrograms() ? null : new RuleChecker(world, observer, setup, harm, fills);
    }

    private HarmChecker newHarmChecker() {
        final ClusterObserver unlessReplaying = new ClusterObserver() {
            @Override
            public void onViolation(Checker checker, String what) {
                if (!isReplaying) {
                    observer.onViolation(checker, what);
                }
            }

            @Override
            public void onNote(String line) {
                observer.onNote(line);
            }
        };
        return new HarmChecker(world, unlessReplaying, fills, isLevelFixed ? StopChecker.LEVEL : Levels.NEWEST);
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
        firstBackup = world.cluster().agreed().entries().size();
    }

    public void poll() throws IOException {
        users.poll();
        if (rules == null
                ? Owner.openOrders(world.engine()).stream().anyMatch(each -> each.goal() == SyntheticOrder.Goal.CANCEL)
                : rules.stops().isCancellingBackstop()) {
            users.onBackstopCancelling();
        }
        if (users.takeShutdown()) {
            shutDown();
        }
        if (users.takeRestore()
                && world.upgrade().isEmpty()
                && loss == null
                && !world.cluster().isAnyReplaced()
                && world.cluster().shortestLog() >= firstBackup) {
            restore();
        }
        pollLoss();
    }

    /** A gateway that a fault has cut off from the engine cannot know which backstops are due. */
    private void shutDown() throws IOException {
        final boolean isHealthy = !hasFaults && world.isCalm();
        final Consumer<Set<String>> check = rules == null ? _ -> {} : rules.onShutdown();
        observer.onAction("the gateways shut down gracefully");
        final Runnable end = world.troubles().begin(world.markets().all());
        final List<String> warnings = world.shutDownGateways(SLOW_RESPONSE_NS);
        end.run();
        warnings.forEach(observer::onNote);
        if (isHealthy && warnings.isEmpty()) {
            check.accept(world.venue().openStops());
        }
    }

    /** The log loses its last seconds. A new checker reads what is left, and so forgets the same requests as the cell. */
    private void restore() throws IOException {
        final AgreedLog log = world.cluster().agreed();
        final SplittableRandom random = new SplittableRandom(log.entries().size());
        final long backupNs = world.time().nowNs() - random.nextLong(MAX_LOST_NS);
        final DataLoss lost = new DataLoss(world, random);
        lossEnd = world.troubles().begin(world.markets().all());
        hasLostLog = true;
        loss = lost;
        lost.restore(
                (int) Math.max(
                        firstBackup,
                        log.entries().stream()
                                .filter(each -> each.timeNs() < backupNs)
                                .count()),
                random.nextBoolean());
        observer.onAction("restore of the first " + log.entries().size() + " entries");
        final HarmChecker before = harm;
        harm = newHarmChecker();
        isReplaying = true;
        final LogPlayer player =
                new LogPlayer(log.quarantines(), (_, buffer, offset, length) -> harm.onOutput(buffer, offset, length));
        for (LogEntry entry : log.entries()) {
            Journal.clear();
            player.play(entry, () -> harm.onTimersRun(player.host().state()));
            harm.onApplied(entry, player.host().state(), false);
        }
        isReplaying = false;
        harm.inherit(before);
    }

    /** The cell admits no gateway until its leader has reported the loss. */
    private void pollLoss() {
        if (loss != null && loss.isUnreported()) {
            loss.poll();
        } else if (loss != null) {
            loss = null;
            lossEnd.run();
        }
    }

    public HedgeResults.Figures hedgeResults() {
        return harm.hedgeResults();
    }

    public boolean hasLostLog() {
        return hasLostLog;
    }

    public void onOutput(DirectBuffer buffer, int offset, int length) {
        if (rules != null) {
            rules.onOutput(buffer, offset, length);
        }
        harm.onOutput(buffer, offset, length);
    }

    public void onTimersRun(LogEntry entry, EngineState state) {
        if (rules != null) {
            rules.onTimersRun(entry, state);
        }
        harm.onTimersRun(state);
    }

    public void onApplied(LogEntry entry, EngineState state, boolean isRepeated) {
        if (loss != null) {
            loss.onApplied(entry);
        }
        if (rules != null) {
            rules.onApplied(entry, state, isRepeated);
        }
        harm.onApplied(entry, state, isRepeated && !hasLostLog);
    }

    public void endExchangeFaults() {
        users.endExchangeFaults();
    }

    /** To be called when all faults have ended. */
    public void drill(SplittableRandom random) throws IOException {
        for (int ticks = 0;
                loss != null
                        && ticks < 60 * VirtualTime.SECOND / world.settings().tickNs();
                ticks++) {
            world.tick();
            pollLoss();
        }
        final Drill drill = new Drill(world, observer, users);
        if (!drill.heal(isLevelFixed ? world.settings().firstLevel() : Levels.NEWEST)) {
            return;
        } else if (rules == null) {
            drill.finishPrograms(harm, random);
        } else {
            if (users.probesEntry() && world.engine().levels().current() >= StopChecker.LEVEL) {
                // The last shard can be the short side in hedge mode.
                rules.probeEntry(random.nextInt(TradedWorld.SHARDS - 1));
            }
            drill.closeAll(rules.stops(), random);
        }
        harm.finish();
    }
}
