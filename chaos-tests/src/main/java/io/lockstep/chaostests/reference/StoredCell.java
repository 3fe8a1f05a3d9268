package io.lockstep.chaostests.reference;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.scenario.ScenarioRunner;
import java.io.IOException;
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
            checks.awaitEntries();
            // A later version must find the same positions after its start.
            for (final String strategy : List.of(ReferenceCell.BOT, ReferenceCell.PORTFOLIO)) {
                reference.lockstep("command", "set", strategy, "active", "0");
            }
            reference.lockstep("status", "--wait=2m");
            reference.lockstep("command", "snapshot");

            checks.awaitProtection();
            run.report(reference.lockstep("command", "show"));
            trading.cell().members().forEach(CellProcess::kill);
            trading.cell().gateways().forEach(CellProcess::kill);
        }
    }
}
