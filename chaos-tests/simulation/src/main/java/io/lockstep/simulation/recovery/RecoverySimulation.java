package io.lockstep.simulation.recovery;

import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.positions.Drill;
import io.lockstep.simulation.positions.Users;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.ClusterSettings;
import io.lockstep.simulation.world.DataLoss;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.FailPoint;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.simulation.world.WorldSettings;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/** A cell with all kinds of owners and a reader, whose log loses its end or is restored, and whose gateway loses power. */
public final class RecoverySimulation implements ClusterObserver {
    public static final Set<Checker> CHECKERS =
            Set.of(Checker.UNSENT, Checker.PREFIX, Checker.RESTORED, Checker.RECOVERED);

    private static final int DISASTERS = 4;
    private static final int SNAPSHOT_RESTORES = 20;
    private static final long SECOND = VirtualTime.SECOND;

    private final ClusterObserver observer;
    private final Path directory;
    private final ClusterObserver narrator;
    private final SplittableRandom random;
    private final World world;
    private final DataLoss loss;
    private final ClusterObserver recovered = new Recovered();
    private final SendWatch sends = new SendWatch();
    private final ModelledReader reader;
    private final Users users;
    private final List<LogEntry> log;
    private StopChecker stops;

    /**
     * @param observer receives the violations and exemptions
     * @param narrators creates the observer of entries, outputs and actions
     */
    public RecoverySimulation(
            long seed,
            List<Action> actions,
            Exchange exchange,
            Path directory,
            ClusterObserver observer,
            Function<World, ClusterObserver> narrators)
            throws IOException {
        this.observer = observer;
        this.directory = Files.createDirectories(directory);
        random = new SplittableRandom(seed);
        final RecoveryPlan plan = RecoveryPlan.draw(random);
        final ClusterSettings cluster =
                new ClusterSettings(300 * VirtualTime.MS, 2 * SECOND, 1, 256, plan.snapshotEntries(), 64, 0, 0);
        world = new World(
                new WorldSettings(cluster, 0, 1, 0, 0, 0, 0, 0)
                        .withPositions(plan.rules())
                        .at(exchange),
                seed,
                directory,
                this);
        narrator = narrators.apply(world);
        log = world.cluster().agreed().entries();
        loss = new DataLoss(world, plan.losses());
        reader = new ModelledReader(log, this::onViolation);

        users = new Users(world, this, actions, plan.busyShard(), random.split());
        stops = new StopChecker(Users.setup(world, false, Integer.MAX_VALUE), recovered);
    }

    public void run() throws IOException {
        try (world) {
            world.start();
            users.start(random.split());
            final int oldestBackup = log.size();
            for (int i = 0; i < DISASTERS; i++) {
                trade(random.nextLong(SECOND, 8 * SECOND), () -> false);
                switch (random.nextInt(3)) {
                    case 0 -> restore(Math.max(oldestBackup, log.size() - random.nextInt(100)));
                    case 1 -> restore(random.nextInt(oldestBackup, log.size()));
                    default -> cutGatewayPower();
                }
            }
            trade(3 * SECOND, () -> false);
            restoreWithBackstops();
            new Drill(world, recovered, users).run(stops, random.split(), Levels.NEWEST);
            LedgerComparison.differences(world).forEach(each -> onViolation(Checker.RECOVERED, each));
            reader.finish();
            sends.check(VenueLedgerFile.read(directory.resolve(VenueLedger.FILE_NAME)), this::onViolation);
            replayWithRestores();
        }
    }

    private void trade(long maxNs, BooleanSupplier isDone) throws IOException {
        final long untilNs = world.time().nowNs() + maxNs;
        while (world.time().nowNs() < untilNs && !isDone.getAsBoolean()) {
            world.tick();
            users.poll();
            if (random.nextInt(300) == 0) {
                reader.read();
            }
        }
    }

    private void restore(int entries) throws IOException {
        loss.restore(entries, random.nextBoolean());
        onAction("restore of the first " + log.size() + " entries");
        stops = stops.restored(recovered, this::replay);
        // Triggers backstops while the cell is down.
        world.market().jump(random.nextInt(TradedWorld.SHARDS), random.nextLong(-20_000, 20_000));
        for (int ticks = 0; ticks < 60 * SECOND / world.settings().tickNs() && loss.isUnreported(); ticks++) {
            world.tick();
            loss.poll();
        }
    }

    private void replay(StopChecker checker) {
        final LogPlayer player = new LogPlayer(
                world.cluster().agreed().quarantines(),
                (_, buffer, offset, length) -> checker.onOutput(buffer, offset, length));
        final ApiView view = new ApiView(player.host().state());
        for (final LogEntry entry : log) {
            player.play(entry, () -> checker.onTimersRun(entry, view));
            checker.onApplied(entry, view);
        }
    }

    /** No operator acts after this restore, so the cell must protect the recovered positions by itself. */
    private void restoreWithBackstops() throws IOException {
        world.useBackstops(random.nextInt(2_000, 10_000));
        trade(60 * SECOND, world::isAnswered);
        final int backup = log.size();
        trade(random.nextLong(5 * SECOND, 12 * SECOND), () -> false);

        restore(random.nextInt(backup, (backup + log.size()) / 2 + 1));
        world.pass(2 * SECOND);
        for (int seconds = 0;
                seconds < 120 && !(isReconciled() && stops.lostBackstops().isEmpty());
                seconds++) {
            world.pass(SECOND);
        }
        stops.lostBackstops().forEach(each -> onViolation(each.checker(), each.what()));
        trade(3 * SECOND, () -> false);
    }

    /** Just after a send. The machine then boots with its clock behind, until that is synchronised. */
    private void cutGatewayPower() throws IOException {
        world.points().arm(FailPoint.AFTER_SEND.ordinal());
        trade(10 * SECOND, () -> !world.points().isArmed());
        world.points().disarm();
        onAction("the gateway loses power");
        loss.cutGatewayPower();
        world.setGatewayClock(0, -random.nextLong(3_600 * SECOND));
        trade(4 * SECOND, () -> false);
        world.setGatewayClock(0, 0);
    }

    private boolean isReconciled() {
        return world.isCalm() && LedgerComparison.differences(world).isEmpty();
    }

    private void replayWithRestores() {
        LogPlayer player = new LogPlayer();
        for (final LogEntry entry : log) {
            player.play(entry);
            if (random.nextInt(log.size()) < SNAPSHOT_RESTORES) {
                player = player.restored();
            }
        }
        if (player.hash() != world.cluster().agreed().lastHash()) {
            onViolation(Checker.RESTORED, "restoring snapshots during a replay changes its outputs");
        }
    }

    @Override
    public void onEntry(LogEntry entry) {
        sends.onEntry(entry);
        narrator.onEntry(entry);
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        stops.onOutput(buffer, offset, length);
        narrator.onOutput(entry, buffer, offset, length);
    }

    @Override
    public void onTimersRun(LogEntry entry, EngineState state) {
        stops.onTimersRun(entry, new ApiView(state));
    }

    @Override
    public void onApplied(LogEntry entry, EngineState state) {
        final boolean wasUnreported = loss.isUnreported();
        loss.onApplied(entry);
        if (wasUnreported && !loss.isUnreported()) {
            stops.onLossReported();
        }
        stops.onApplied(entry, new ApiView(state));
    }

    @Override
    public void onAction(String description) {
        narrator.onAction(description);
    }

    @Override
    public void onViolation(Checker checker, String what) {
        observer.onViolation(checker, "in the recovery world, after " + log.size() + " entries: " + what);
    }

    /** In this world, a broken rule for stops counts as {@link Checker#RECOVERED}. */
    private final class Recovered implements ClusterObserver {
        @Override
        public void onViolation(Checker checker, String what) {
            RecoverySimulation.this.onViolation(Checker.RECOVERED, what);
        }

        @Override
        public void onNote(String line) {
            narrator.onNote(line);
        }

        @Override
        public void onExemption(Exemption exemption) {
            observer.onExemption(exemption);
        }

        @Override
        public void onAction(String description) {
            narrator.onAction(description);
        }
    }
}
