package io.lockstep.chaostests.chaos;

import io.lockstep.cell.CellReport;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.chaostests.chaos.containers.ContainerCell;
import io.lockstep.chaostests.chaos.containers.ContainerCell.Workload;
import io.lockstep.chaostests.chaos.containers.LoopDisk;
import io.lockstep.chaostests.chaos.faults.Fault;
import io.lockstep.chaostests.chaos.faults.FaultKind;
import io.lockstep.chaostests.chaos.faults.FaultKind.Needs;
import io.lockstep.chaostests.history.Check;
import io.lockstep.chaostests.history.Checks;
import io.lockstep.chaostests.history.Edn;
import io.lockstep.chaostests.history.History;
import io.lockstep.chaostests.history.RunReport;
import io.lockstep.chaostests.history.Verdict;
import io.lockstep.chaostests.recovery.RestoreDrill;
import io.lockstep.chaostests.reference.TraderChecks;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.codecs.Release;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** One cell and one scenario: it trades, things go wrong, all is healed, everything must come to its end and be right. */
final class ChaosRun {
    private static final int MIN_HOLD_MILLIS = 500;
    private static final int MAX_HOLD_MILLIS = 6_000;
    private static final int MIN_CALM_MILLIS = 500;
    private static final int MAX_CALM_MILLIS = 4_000;

    /** One rest in four is long enough for everything to come to order in between. */
    private static final int LONG_CALM_ONE_IN = 4;

    private static final Duration LONG_CALM = Duration.ofSeconds(10);

    private final Scenario scenario;
    private final Duration duration;
    private final String image;
    private final ScenarioRunner run;
    private final History history = new History();
    private final SplittableRandom random;
    private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
    private final List<String> findings = new ArrayList<>();
    private final List<String> memberSettings = new ArrayList<>();
    private int leaderChanges;
    private long orders;
    private long fills;
    private int next;
    private boolean isJudged;
    private boolean hasDisks;
    private boolean hasClocks;
    private boolean isOfRelease;
    private Workload workload = Workload.REFERENCE;

    ChaosRun(Scenario scenario, Duration duration, String image, ScenarioRunner run) {
        this.scenario = scenario;
        this.duration = duration;
        this.image = image;
        this.run = run;
        random = run.random();
    }

    ChaosRun withMemberSettings(List<String> settings) {
        memberSettings.addAll(settings);
        return this;
    }

    /** A scenario that needs a certain workload overrides this one. */
    ChaosRun withWorkload(Workload chosen) {
        workload = chosen;
        return this;
    }

    ChaosOutcome run() throws IOException {
        run.started(); // one cell that does not start must not end a series of runs
        run.execute(_ -> attackAndJudge());
        if (!isJudged) {
            findings.forEach(run::violation);
            writeReport(RunChecks.ofBrokenOff(run.violations()));
        }
        return new ChaosOutcome(
                scenario,
                run.seed(),
                faults,
                run.seconds(),
                leaderChanges,
                orders,
                fills,
                run.violations(),
                run.directory());
    }

    private void attackAndJudge() throws IOException {
        try (ContainerCell cell = new ContainerCell(run.directory(), settings(), run::report)) {
            cell.keepDisks(true);
            final Checks checks = scenario == Scenario.RESTORE ? restore(cell) : trade(cell);
            writeReport(checks);
            isJudged = true;
            if (checks.verdict() != Verdict.VALID) {
                checks.lines().forEach(run::violation);
            }
            cell.keepDisks(!run.violations().isEmpty());
        }
    }

    private Checks trade(ContainerCell cell) throws IOException {
        withClients(cell);
        final List<Check> ofTrader = judgeAsTrader(cell);
        final CellReport report = cell.finish();
        leaderChanges = report.leaderChanges();
        orders = report.ordersSent();
        fills = report.fills();
        noteHungStops(cell); // now all were asked to
        Files.writeString(run.directory().resolve("report.json"), report.json());
        final Checks checks = RunChecks.of(findings, report, history, cell.cell());
        ofTrader.forEach(checks::add);
        return checks;
    }

    private List<Check> judgeAsTrader(ContainerCell cell) throws IOException {
        if (workload == Workload.OLD_DEFAULTS) {
            return List.of();
        }
        try (TraderChecks trader = new TraderChecks(cell.cell(), () -> cell.hold(Duration.ZERO), run::report)) {
            if (workload != Workload.SMALL_REFERENCE) {
                cell.awaitEdge();
            }
            final List<Check> checks = trader.run();
            noteExits(cell, Set.of());
            return checks;
        }
    }

    /** A restore loses acknowledged inputs on purpose, so only the venue's ledger judges it. */
    private Checks restore(ContainerCell cell) throws IOException {
        final RestoreDrill drill = new RestoreDrill(cell.cell(), () -> cell.hold(Duration.ZERO), TraderChecks::isEntry);
        noteDataLoss("all members are restored from a stale backup");
        final List<String> violations = new ArrayList<>(drill.restore(false));
        noteDataLoss("the same backup is restored again, without the send journals");
        violations.addAll(drill.restore(true));
        noteDataLoss("the gateways start with empty send journals");
        violations.addAll(drill.loseJournals());
        final List<Check> ofTrader = judgeAsTrader(cell);
        final List<VenueLedgerFile.Line> ledger =
                VenueLedgerFile.readAllExchanges(cell.cell().ledger());
        orders = ledger.stream().filter(VenueLedgerFile.Line::isOrder).count();
        fills = ledger.stream().filter(VenueLedgerFile.Line::isFill).count();
        final Checks checks = RunChecks.ofRecovery(findings, violations);
        ofTrader.forEach(checks::add);
        return checks;
    }

    private void noteDataLoss(String what) {
        faults.merge(FaultKind.DISK_LOST, 1, Integer::sum);
        run.log("strike", scenario.word(), what);
    }

    private void writeReport(Checks checks) throws IOException {
        Edn.write(run.directory().resolve("history.edn"), history);
        RunReport.write(
                run.directory().resolve("report.html"),
                "Chaos: " + scenario.word(),
                new TreeMap<>(
                        Map.of("build", Release.NAME, "scenario", scenario.word(), "seed", String.valueOf(run.seed()))),
                history,
                checks);
    }

    private void withClients(ContainerCell cell) throws IOException {
        try (ChaosClients clients = new ChaosClients(cell.cell(), history, run.seed())) {
            attack(cell);
            run.report("the faults have ended: waiting for all orders to complete");
            cell.awaitWell();
            findings.addAll(clients.awaitService());
            noteExits(cell, Set.of());
            final Throwable failure = clients.stop();
            if (failure != null) {
                findings.add("a client: " + failure);
            }
        }
    }

    private void attack(ContainerCell cell) throws IOException {
        final long untilNs = System.nanoTime() + duration.toNanos();
        Set<String> mayEnd = Set.of();
        while (System.nanoTime() < untilNs || isAnyFaultLeft()) {
            cell.hold(calm());
            noteExits(cell, mayEnd); // to end takes a while, which the fault need not last
            final FaultKind kind = nextKind();
            final Fault.Struck struck = kind.fault().strike(cell, random);
            final History.Span span = history.fault(kind.word() + ": " + struck.what());
            faults.merge(kind, 1, Integer::sum);
            run.log("strike", kind.word(), struck.what());
            try {
                cell.hold(hold(kind, random));
            } finally {
                struck.healing().heal();
                span.end();
            }
            run.log("heal", kind.word(), struck.what());
            noteExits(cell, inReach(mayEnd, struck.mayEnd()));
            mayEnd = struck.mayEnd();
        }
        cell.hold(LONG_CALM);
        noteExits(cell, mayEnd);
    }

    /** Each of a scenario's faults strikes once, however long the others take. */
    private boolean isAnyFaultLeft() {
        return !scenario.isByLot()
                && scenario.faults().stream().anyMatch(kind -> isPossible(kind) && !faults.containsKey(kind));
    }

    /** A member takes seconds to start and to find what its disk has lost; a calm may be shorter, but not a calm and a hold. */
    static Set<String> inReach(Set<String> ofTheFaultBefore, Set<String> ofThis) {
        final Set<String> both = new TreeSet<>(ofTheFaultBefore);
        both.addAll(ofThis);
        return both;
    }

    static Duration hold(FaultKind kind, SplittableRandom random) {
        return Duration.ofMillis(Math.max(kind.least().toMillis(), random.nextInt(MIN_HOLD_MILLIS, MAX_HOLD_MILLIS)));
    }

    private Duration calm() {
        return random.nextInt(LONG_CALM_ONE_IN) == 0
                ? LONG_CALM
                : Duration.ofMillis(random.nextInt(MIN_CALM_MILLIS, MAX_CALM_MILLIS));
    }

    /** What a cell of this scenario must have; for one by lot that is drawn too. */
    private ContainerCell.Settings settings() throws IOException {
        final boolean byLot = !scenario.isByLot() || random.nextBoolean();
        hasDisks = scenario.needs(Needs.DISKS) && byLot && LoopDisk.arePossible();
        hasClocks = scenario.needs(Needs.CLOCKS) && (!scenario.isByLot() || random.nextBoolean());
        isOfRelease = scenario.needs(Needs.RELEASE) && !scenario.isByLot();
        final ReleasedBuild released =
                isOfRelease ? ReleasedBuild.of(ScenarioRunner.home(), ReleasedBuild.FIRST) : null;
        if (isOfRelease) {
            workload = Workload.OLD_DEFAULTS;
        } else if (scenario.needs(Needs.ZOOKEEPER)) {
            workload = Workload.REFERENCE_WITH_ZOOKEEPER;
        } else if (scenario.needs(Needs.SLOW_VENUE)) {
            workload = Workload.REFERENCE_WITH_SLOW_VENUE;
        }
        return new ContainerCell.Settings(
                workload, image, run.seed(), memberSettings, hasDisks, hasClocks, scenario.ages(), released);
    }

    private boolean isPossible(FaultKind kind) {
        return switch (kind.needs()) {
            case NOTHING, ZOOKEEPER -> true;
            case SLOW_VENUE -> workload == Workload.REFERENCE_WITH_SLOW_VENUE;
            case CLOCKS -> hasClocks;
            case DISKS -> hasDisks;
            case RELEASE -> isOfRelease;
        };
    }

    private FaultKind nextKind() throws IOException {
        final List<FaultKind> kinds =
                scenario.faults().stream().filter(this::isPossible).toList();
        if (kinds.isEmpty()) {
            throw new IOException(
                    scenario.word() + " requires loop disks: root, a loop device, e2fsprogs and xfsprogs");
        }
        final FaultKind kind = kinds.get(scenario.isByLot() ? random.nextInt(kinds.size()) : next++ % kinds.size());
        isOfRelease &= kind.needs() != Needs.RELEASE;
        return kind;
    }

    private void noteExits(ContainerCell cell, Set<String> mayEnd) {
        final List<ContainerCell.Exit> exits = cell.takeExits();
        exits.forEach(exit -> run.log("exit", "", exit.toString()));
        findings.addAll(withoutReason(exits, mayEnd));
        noteHungStops(cell);
    }

    private void noteHungStops(ContainerCell cell) {
        final List<String> hung = cell.takeHungStops();
        hung.forEach(text -> run.log("exit", "", text));
        findings.addAll(hung);
    }

    /**
     * A process that ends by itself without a reason is a finding.
     *
     * @param mayEnd who has a reason, by name
     */
    static List<String> withoutReason(List<ContainerCell.Exit> exits, Set<String> mayEnd) {
        return exits.stream()
                .filter(exit -> !mayEnd.contains(exit.process()))
                .map(ContainerCell.Exit::toString)
                .toList();
    }
}
