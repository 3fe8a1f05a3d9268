package io.lockstep.chaostests.reference;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Leaves the files of a {@link ReferenceCell} that was killed with protected positions. A release stores them for later versions to open. */
public final class StoredCell {
    public static final String DESCRIPTION =
            "the reference cell loses its leader, and is killed with open positions; a release stores its files";

    private StoredCell() {}

    public static void run(ScenarioRunner run) throws IOException {
        final Installation installation = Installation.current();
        final ThisMachine here = ThisMachine.withFreePorts(Cell.logs(ReferenceCell.dataDir(run.directory())));
        final ReferenceCell reference = new ReferenceCell(run.directory(), installation, here, List.of());
        try (TradingCell trading = reference.start(
                        (name, arguments) -> new ChildProcess(
                                name, here.logs(), installation.command(reference.folder(), arguments)),
                        run::report);
                TraderChecks checks = new TraderChecks(trading.cell(), trading::poll, run::report)) {
            run.started();
            trading.killLeader().start();
            checks.awaitEntry(ReferenceCell.BOT);
            // A later version must find the same positions after its start.
            reference.append(
                    "trading.strategies { rotation.parameters.active = 0, leveraged.parameters.active = 0, spread.parameters.active = 0 }");
            reference.lockstep("apply", "--keep-removed");
            trading.await("the bot's restart", () -> runsSecondVersion(trading.cell()));
            reference.lockstep("status", "--wait=2m");
            reference.lockstep("command", "snapshot");

            checks.awaitProtection();
            run.report(reference.lockstep("command", "show"));
            trading.cell().members().forEach(CellProcess::kill);
            trading.cell().gateways().forEach(CellProcess::kill);
        }
    }

    private static boolean runsSecondVersion(Cell cell) throws IOException {
        for (final DeployedProcess runner : cell.deployment().all(ProcessKind.RUNNER)) {
            if (Files.readString(Path.of(cell.process(runner).log()))
                    .matches("(?s).*starting version 2.*running as.*")) {
                return true;
            }
        }
        return false;
    }
}
