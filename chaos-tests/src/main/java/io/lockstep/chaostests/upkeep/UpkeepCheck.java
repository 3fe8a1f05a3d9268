package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.DeploymentWriter;
import io.lockstep.cell.Place;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.chaostests.upgrade.UpgradingPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Lets a cell trade with small files, snapshots every few seconds and a cold copy, and deals it one blow after the other. In the end it
 * is audited as every cell is, its cold copies are checked, and its first order must still be explained.
 */
final class UpkeepCheck {
    private static final long LEAST_REST_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long MOST_REST_NS = TimeUnit.SECONDS.toNanos(8);

    /** A snapshot counts as a sign of life of every session: dead ones must have time to end between two. */
    private static final List<String> YEARS_IN_MINUTES = List.of(
            "log-term-length=256K",
            "segment-length=1M",
            "session-timeout=1500ms",
            "snapshots.every=2s",
            "retain.days=0",
            "retain.snapshots=3");

    /**
     * What is to happen.
     *
     * @param speed of the market: the log is to grow fast
     * @param blows those to be dealt, in turns; may be empty
     * @param released whose processes the cell begins with; null is this build alone
     * @param isKept whether the cell's data stays, also where all is good
     */
    record Plan(
            Duration duration,
            long seed,
            int speed,
            List<Blow> blows,
            @Nullable ReleasedBuild released,
            boolean isKept) {}

    private final Path directory;
    private final Plan plan;
    private final Consumer<String> events;
    private boolean hasTraded;

    /**
     * Nothing runs yet.
     *
     * @param directory for the cell: new, empty, or that of an earlier run
     */
    UpkeepCheck(Path directory, Plan plan, Consumer<String> events) {
        this.directory = directory.toAbsolutePath().normalize();
        this.plan = plan;
        this.events = events;
    }

    /** Whether the cell came so far that what fails is a finding. */
    boolean hasTraded() {
        return hasTraded;
    }

    private Path coldCopies() {
        return directory.resolve("cold");
    }

    private boolean hasBackup() {
        return plan.blows().contains(Blow.RESTORE);
    }

    private Cell cell(Place here) throws IOException {
        final ReleasedBuild released = plan.released();
        final Cell.Market market = new Cell.Market("synthetic", Integer.toString(plan.speed()), plan.seed());
        return new Cell(
                directory,
                new Cell.Plan(market, null, 1, 1, List.of(), memberSettings(here)),
                released == null ? here : new UpgradingPlace(here, Cell.logs(directory), released),
                null);
    }

    private List<String> memberSettings(Place here) {
        final List<String> settings = new ArrayList<>(YEARS_IN_MINUTES);
        settings.add("retain.cold-dir=" + coldCopies());
        if (hasBackup()) {
            settings.add("backup=" + here.address("backup", DeploymentWriter.BACKUP));
        }
        return settings;
    }

    UpkeepResult run() throws IOException {
        final MemberDisks disks = new MemberDisks(directory, plan.blows().contains(Blow.FILL));
        try {
            final UpkeepResult result = run(disks);
            if (!result.isGood() || plan.isKept()) {
                disks.keep();
            }
            return result;
        } catch (IOException | RuntimeException e) {
            disks.keep();
            throw e;
        } finally {
            disks.close();
        }
    }

    private UpkeepResult run(MemberDisks disks) throws IOException {
        final RiskWatch risk = new RiskWatch();
        final Place here = ThisMachine.withFreePorts(Files.createDirectories(Cell.logs(directory)));
        final Cell cell = cell(here);
        final CellBackup backup = hasBackup() ? CellBackup.addTo(cell, here) : null;
        final List<DiskUse> uses = new ArrayList<>();
        final long startNs = System.nanoTime();
        try (TradingCell trading = new TradingCell(cell, events, true, risk, (observer, aeronDirectory) -> {})) {
            hasTraded = true;
            if (backup != null) {
                backup.process().start();
            }
            for (int id = 0; id < Cell.MEMBERS; id++) {
                uses.add(new DiskUse(disks.data(id)));
            }
            final OldestOrder oldest = new OldestOrder(cell);
            final Map<Blow, List<Long>> dealt = live(trading, disks, backup, uses, oldest);
            if (backup != null) {
                backup.process().stop();
            }
            uses.forEach(DiskUse::close);
            final long logBytes = trading.observer().position();
            final CellReport report = trading.finish();
            events.accept("verifying cold storage, and explaining the first order from every member's log …");
            for (int id = 0; id < Cell.MEMBERS; id++) {
                oldest.explain(id);
            }
            return new UpkeepResult(
                    plan.seed(),
                    Duration.ofNanos(System.nanoTime() - startNs),
                    dealt,
                    TakenSnapshots.count(directory),
                    logBytes,
                    ColdFiles.of(coldCopies(), disks.coldCopies()),
                    uses.stream().map(DiskUse::halves).toList(),
                    risk.taken(),
                    oldest,
                    report);
        } finally {
            CloseHelper.quietCloseAll(uses);
        }
    }

    /** @return how long it took until all was well after each blow, in nanoseconds */
    private Map<Blow, List<Long>> live(
            TradingCell trading, MemberDisks disks, @Nullable CellBackup backup, List<DiskUse> uses, OldestOrder oldest)
            throws IOException {
        final SplittableRandom random = new SplittableRandom(plan.seed());
        final Blows hand = new Blows(trading, disks, backup, random, events);
        final Map<Blow, List<Long>> dealt = new EnumMap<>(Blow.class);
        final List<Blow> turn = new ArrayList<>();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < plan.duration().toNanos()) {
            hand.rest(random.nextLong(LEAST_REST_NS, MOST_REST_NS));
            events.accept(line(Duration.ofNanos(System.nanoTime() - startNs), trading, uses));
            if (!plan.blows().isEmpty()) {
                if (turn.isEmpty()) {
                    turn.addAll(plan.blows());
                }
                final Blow blow = turn.remove(random.nextInt(turn.size()));
                dealt.computeIfAbsent(blow, key -> new ArrayList<>()).add(hand.deal(blow));
            }
            oldest.explain(random.nextInt(Cell.MEMBERS));
        }
        return dealt;
    }

    private String line(Duration elapsed, TradingCell trading, List<DiskUse> uses) throws IOException {
        return String.format(
                "%02d:%02d  %,d orders, %d snapshots, %d MB of log; the members keep %s MB",
                elapsed.toMinutes(),
                elapsed.toSecondsPart(),
                trading.ledger().orders(),
                TakenSnapshots.count(directory),
                trading.observer().position() >> 20,
                uses.stream().map(use -> Long.toString(use.latest() >> 20)).toList());
    }
}
