package io.lockstep.simulation.recovery;

import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.ClusterSettings;
import io.lockstep.simulation.world.DataLoss;
import io.lockstep.simulation.world.FailPoint;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.simulation.world.WorldSettings;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/** A cell with strategies and a reader, whose log loses its end or is restored, and whose gateway loses power. */
public final class RecoverySimulation implements ClusterObserver {
    public static final Set<Checker> CHECKERS =
            Set.of(Checker.UNSENT, Checker.PREFIX, Checker.RESTORED, Checker.RECOVERED);

    private static final int DISASTERS = 4;
    private static final int SNAPSHOT_RESTORES = 20;
    private static final long SECOND = VirtualTime.SECOND;

    private final ClusterObserver observer;
    private final Path directory;
    private final SplittableRandom random;
    private final World world;
    private final DataLoss loss;
    private final OwnerWatch owners = new OwnerWatch(this::onViolation);
    private final SendWatch sends = new SendWatch();
    private final ModelledReader reader;
    private final RecoveryOperator operator;
    private final List<LogEntry> log;

    /** @param observer receives the violations */
    public RecoverySimulation(long seed, Exchange exchange, Path directory, ClusterObserver observer)
            throws IOException {
        this.observer = observer;
        this.directory = Files.createDirectories(directory);
        random = new SplittableRandom(seed);
        final int snapshotEntries = random.nextBoolean() ? 500 : Integer.MAX_VALUE;
        final ClusterSettings cluster =
                new ClusterSettings(300 * VirtualTime.MS, 2 * SECOND, 1, 256, snapshotEntries, 64, 0, 0);
        world = new World(
                new WorldSettings(cluster, 0, 1, 0, 0, 0, 0, 0).withPositions().at(exchange), seed, directory, this);
        log = world.cluster().agreed().entries();
        loss = new DataLoss(world, random.split());
        reader = new ModelledReader(log, this::onViolation);
        operator = new RecoveryOperator(world, owners, random.split());
    }

    public void run() throws IOException {
        try (world) {
            world.start();
            operator.defineStrategies();
            world.pass(SECOND);
            final int oldestBackup = log.size();
            for (int i = 0; i < DISASTERS; i++) {
                trade(random.nextLong(SECOND, 12 * SECOND), () -> false);
                switch (random.nextInt(3)) {
                    case 0 -> restore(Math.max(oldestBackup, log.size() - random.nextInt(100)));
                    case 1 -> restore(random.nextInt(oldestBackup, log.size()));
                    default -> cutGatewayPower();
                }
            }
            trade(10 * SECOND, () -> false);
            restoreWithBackstops();
            settle();
            reader.finish();
            sends.check(VenueLedgerFile.read(directory.resolve(VenueLedger.FILE_NAME)), this::onViolation);
            replayWithRestores();
        }
    }

    private void trade(long maxNs, BooleanSupplier isDone) throws IOException {
        final long untilNs = world.time().nowNs() + maxNs;
        while (world.time().nowNs() < untilNs && !isDone.getAsBoolean()) {
            world.tick();
            loss.poll();
            if (random.nextInt(20) == 0 && !loss.isUnreported()) {
                operator.act();
            }
            if (random.nextInt(100) == 0) {
                world.market().jump(random.nextInt(TradedWorld.SHARDS), random.nextLong(-5_000, 5_000));
            }
            if (random.nextInt(300) == 0) {
                reader.read();
            }
        }
    }

    private void restore(int entries) throws IOException {
        loss.restore(entries, random.nextBoolean());
        owners.onRestore(log.size());
        // Triggers backstops while the cell is down.
        world.market().jump(random.nextInt(TradedWorld.SHARDS), random.nextLong(-20_000, 20_000));
        trade(60 * SECOND, () -> !loss.isUnreported());
    }

    /** No operator acts after this restore, so the cell must protect the recovered positions by itself. */
    private void restoreWithBackstops() throws IOException {
        world.useBackstops(random.nextInt(2_000, 10_000));
        trade(60 * SECOND, world::isAnswered);
        final int backup = log.size();
        trade(random.nextLong(5 * SECOND, 12 * SECOND), () -> false);
        final LostBackstopWatch backstops = new LostBackstopWatch(world);
        restore(random.nextInt(backup, (backup + log.size()) / 2 + 1));
        world.pass(2 * SECOND);
        for (int seconds = 0; seconds < 120 && !backstops.findings().isEmpty(); seconds++) {
            world.pass(SECOND);
        }
        backstops.findings().forEach(each -> onViolation(Checker.RECOVERED, each));
        trade(3 * SECOND, () -> false);
    }

    /** Just after a send. The machine then boots with its clock behind, until that is synchronised. */
    private void cutGatewayPower() throws IOException {
        world.points().arm(FailPoint.AFTER_SEND.ordinal());
        trade(10 * SECOND, () -> !world.points().isArmed());
        world.points().disarm();
        loss.cutGatewayPower();
        world.setGatewayClock(0, -random.nextLong(3_600 * SECOND));
        trade(4 * SECOND, () -> false);
        world.setGatewayClock(0, 0);
    }

    private void settle() throws IOException {
        for (int seconds = 0; seconds < 120; seconds++) {
            world.operator().setTrading(false);
            world.pass(SECOND);
            if (world.isCalm()
                    && LedgerComparison.differences(world.engine(), world.venue())
                            .isEmpty()) {
                return;
            }
        }
        onViolation(
                Checker.RECOVERED,
                "the cell did not reconcile: " + LedgerComparison.differences(world.engine(), world.venue()) + "; "
                        + world.condition());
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
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        if (!loss.isUnreported()) { // until then, no gateway receives anything
            owners.onOutput(entry, buffer, offset);
        }
    }

    @Override
    public void onApplied(LogEntry entry, EngineState state) {
        owners.onApplied(entry, state);
        loss.onApplied(entry);
    }

    @Override
    public void onViolation(Checker checker, String what) {
        observer.onViolation(checker, "in the recovery world, after " + log.size() + " entries: " + what);
    }
}
