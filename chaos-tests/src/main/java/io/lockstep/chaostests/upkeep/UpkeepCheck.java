package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.DeploymentWriter;
import io.lockstep.cell.Harness;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.chaostests.upgrade.UpgradingPlace;
import io.lockstep.services.ScenarioRunner;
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
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Lets a cell trade with small files, snapshots every few seconds and a cold copy, and injects one fault after the other. In the end it
 * is audited as every cell is, its cold copies are checked, and its first order must still be explained.
 */
final class UpkeepCheck {
    private static final long LEAST_REST_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long MOST_REST_NS = TimeUnit.SECONDS.toNanos(8);

    /**
     * What is to happen.
     *
     * @param speed of the market: the log is to grow fast
     * @param faults those to be injected, in turns; may be empty
     * @param released whose processes the cell begins with; null is this build alone
     * @param isKept whether the cell's data stays, also where all is good
     */
    record Plan(
            Duration duration,
            int speed,
            List<UpkeepFault> faults,
            @Nullable ReleasedBuild released,
            boolean isKept) {}

    private final Path directory;
    private final Plan plan;
    private final ScenarioRunner run;

    /** @param run its directory is new, empty, or that of an earlier run */
    UpkeepCheck(ScenarioRunner run, Plan plan) {
        this.run = run;
        this.plan = plan;
        directory = run.directory();
    }

    private Path coldCopies() {
        return directory.resolve("cold");
    }

    private boolean hasBackup() {
        return plan.faults().contains(UpkeepFault.RESTORE);
    }

    private Cell cell(ThisMachine here) throws IOException {
        final ReleasedBuild released = plan.released();
        final Cell.Market market = new Cell.Market("synthetic", Integer.toString(plan.speed()), run.seed());
        return new Cell(
                directory,
                new Cell.Plan(market, null, 1, 1, List.of(), memberSettings(here))
                        .with(released == null ? Harness.UPKEEP : Harness.OLD_DEFAULTS),
                released == null ? here : new UpgradingPlace(here, released),
                null);
    }

    private List<String> memberSettings(ThisMachine here) {
        // A cell on the old defaults needs these too.
        final List<String> settings = new ArrayList<>(Harness.UPKEEP.deviations("node"));
        settings.add("retain.cold-dir=" + coldCopies());
        if (hasBackup()) {
            settings.add("backup=" + here.address("backup", DeploymentWriter.BACKUP));
        }
        return settings;
    }

    UpkeepResult run() throws IOException {
        final MemberDisks disks = new MemberDisks(directory, plan.faults().contains(UpkeepFault.FILL));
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
        final ThisMachine here = ThisMachine.withFreePorts(Files.createDirectories(Cell.logs(directory)));
        final Cell cell = cell(here);
        final CellBackup backup = hasBackup() ? CellBackup.addTo(cell, here) : null;
        final List<DiskUse> uses = new ArrayList<>();
        final long startNs = System.nanoTime();
        try (TradingCell trading = new TradingCell(cell, run::report, true, risk, (observer, aeronDirectory) -> {})) {
            run.started();
            if (backup != null) {
                backup.process().start();
            }
            for (int id = 0; id < Cell.MEMBERS; id++) {
                uses.add(new DiskUse(disks.data(id)));
            }
            final OldestOrder oldest = new OldestOrder(cell);
            final Map<UpkeepFault, List<Long>> injected = live(trading, disks, backup, uses, oldest);
            if (backup != null) {
                backup.process().stop();
            }
            uses.forEach(DiskUse::close);
            final long logBytes = trading.observer().position();
            final CellReport report = trading.finish();
            run.report("verifying cold storage, and explaining the first order from every member's log …");
            for (int id = 0; id < Cell.MEMBERS; id++) {
                oldest.explain(id);
            }
            return new UpkeepResult(
                    run.seed(),
                    Duration.ofNanos(System.nanoTime() - startNs),
                    injected,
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

    /** @return how long it took until all was well after each fault, in nanoseconds */
    private Map<UpkeepFault, List<Long>> live(
            TradingCell trading, MemberDisks disks, @Nullable CellBackup backup, List<DiskUse> uses, OldestOrder oldest)
            throws IOException {
        final SplittableRandom random = run.random();
        final UpkeepFaults injector = new UpkeepFaults(trading, disks, backup, random, run::report);
        final Map<UpkeepFault, List<Long>> injected = new EnumMap<>(UpkeepFault.class);
        final List<UpkeepFault> turn = new ArrayList<>();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < plan.duration().toNanos()) {
            injector.rest(random.nextLong(LEAST_REST_NS, MOST_REST_NS));
            run.report(line(Duration.ofNanos(System.nanoTime() - startNs), trading, uses));
            if (!plan.faults().isEmpty()) {
                if (turn.isEmpty()) {
                    turn.addAll(plan.faults());
                }
                final UpkeepFault fault = turn.remove(random.nextInt(turn.size()));
                injected.computeIfAbsent(fault, key -> new ArrayList<>()).add(injector.inject(fault));
            }
            oldest.explain(random.nextInt(Cell.MEMBERS));
        }
        return injected;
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
