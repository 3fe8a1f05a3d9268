package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.chaostests.reference.Installation;
import io.lockstep.chaostests.reference.ReferenceCell;
import io.lockstep.chaostests.reference.TraderChecks;
import io.lockstep.codecs.Release;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep check-upgrade}: from a released build to this one, while a cell trades. */
@Command(
        name = "lockstep check-upgrade",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Builds a released commit, starts a cell with it, and performs a rolling upgrade to this"
                    + " build while it trades: the members, then gateway, feed and behaviour level. The first member"
                    + " is also rolled back once. Finally the venue's ledger is compared with the members' logs."
                    + " From release 0.5.0, it is the reference cell, whose stops and backstops must survive; that needs Python with NumPy.",
            "",
            "Exit codes: 0 nothing was lost or sent twice, and all members are equal; 1 otherwise; 2 it could not run."
        })
public final class CheckUpgradeMain implements Callable<Integer> {
    private static final int SOME_ORDERS = 60;

    @Option(
            names = "--from",
            paramLabel = "COMMIT",
            defaultValue = ReleasedBuild.FIRST,
            description = "The released build (default: ${DEFAULT-VALUE}, which is 0.1.0).")
    @SuppressWarnings("NullAway.Init")
    private String from;

    private CheckUpgradeMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new CheckUpgradeMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            final ReleasedBuild released = ReleasedBuild.of(ScenarioRunner.home(), from);
            final Path directory = Files.createTempDirectory("lockstep-check-upgrade-");
            return new ScenarioRunner(directory, 1, System.out::println)
                    .execute(
                            released.hasReferenceCell()
                                    ? run -> upgradeReferenceCell(run, released)
                                    : run -> upgrade(run, released))
                    .finish(false);
        } catch (IOException e) {
            System.err.println("lockstep check-upgrade: " + e.getMessage());
            return 2;
        }
    }

    /** The release creates the cell, and runs every process except the paper venue. */
    private static void upgradeReferenceCell(ScenarioRunner run, ReleasedBuild released) throws IOException {
        final Installation old = new Installation(released.home());
        final ThisMachine here = ThisMachine.withFreePorts(Cell.logs(ReferenceCell.dataDir(run.directory())));
        final ReferenceCell reference =
                new ReferenceCell(run.directory(), old, here, List.of(Harness.UPGRADED_REFERENCE.text()));
        final ReferenceCell.Processes processes = (name, arguments) -> {
            final Function<Installation, ChildProcess> of =
                    build -> new ChildProcess(name, here.logs(), build.command(reference.folder(), arguments));
            final ChildProcess current = of.apply(Installation.current());
            return name.equals("venue") ? current : new UpgradedProcess(of.apply(old), current);
        };
        try (TradingCell trading = reference.start(processes, run::report);
                TraderChecks trader = new TraderChecks(trading.cell(), trading::poll, run::report)) {
            run.started();
            new CellUpgrade(trading, process -> ((UpgradedProcess) process).change(), SOME_ORDERS, run::report).run();
            trader.run().forEach(check -> check.findings().forEach(run::violation));
            final CellReport report = ReferenceCell.finish(trading);
            run.audit(report.audit().venueOrders(), report.isGood(), report.summary());
        }
    }

    private static void upgrade(ScenarioRunner run, ReleasedBuild released) throws IOException {
        final Path logs = Cell.logs(run.directory());
        final Cell cell = new Cell(
                run.directory(),
                new Cell.Plan(new Cell.Market("synthetic", "1", run.seed()), null, 1).with(Harness.OLD_DEFAULTS),
                new UpgradingPlace(ThisMachine.withFreePorts(logs), released),
                null);
        try (TradingCell trading = new TradingCell(cell, run::report, true, null, released.operator(cell))) {
            run.started();
            new CellUpgrade(trading, process -> ((UpgradedProcess) process).change(), SOME_ORDERS, run::report).run();
            final CellReport report = trading.finish();
            run.audit(report.audit().venueOrders(), report.isGood(), report.summary());
        }
    }
}
