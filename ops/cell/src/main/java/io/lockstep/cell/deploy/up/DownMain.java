package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep down}. */
@Command(
        name = "lockstep down",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Stops this machine's processes, the gateways first, and keeps their data. Under systemd, it also disables their services. Positions stay open. At a terminal, it asks before it suspends their stops.",
        footer = {"", "Exit codes: 0 stopped or not running, 1 failed or not confirmed, 2 invalid options or settings."
        })
public final class DownMain extends DeploymentCommand {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new DownMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final List<Deployment> cells = cells();
        if (FirmFile.cellOf(cells.getFirst().file()) != null && cells.size() == 1) {
            requireOwnSupervisor(cells.getFirst());
        }
        StopNotice.confirm(cells, DeployedProcess::isLocal, isConfirmed, this::print);
        final Instant start = Instant.now();
        boolean wasRunning = false;
        for (final Deployment cell : cells) {
            final LocalCell local = new LocalCell(cell);
            wasRunning |= local.stop(this::print);
            printWarnings(cell, start);
            print(cell.name()
                    + (wasRunning ? " is stopped" : " is not running")
                    + (local.otherHosts().isEmpty()
                            ? ". Its data is kept"
                            : " on this machine. To stop the whole cell, run lockstep down on "
                                    + String.join(", ", local.otherHosts())));
        }
        return 0;
    }

    private static void requireOwnSupervisor(Deployment cell) throws IOException {
        final Optional<ProcessHandle> up = Supervisor.pidFile(cell).running();
        for (final Deployment other :
                Firm.load(FirmFile.withoutCell(cell.file())).cells()) {
            if (up.isPresent()
                    && !other.name().equals(cell.name())
                    && Supervisor.pidFile(other).running().equals(up)) {
                throw new IllegalArgumentException("one lockstep up runs both " + cell.name() + " and " + other.name()
                        + ". Name the file without a cell to stop all, or use lockstep process stop");
            }
        }
    }

    /** A gateway that stops names the orders that it leaves open, and the positions without a backstop. */
    private void printWarnings(Deployment cell, Instant since) throws IOException {
        final QuietView view = new QuietView(true, this::print);
        for (final DeployedProcess gateway : cell.all(ProcessKind.GATEWAY)) {
            new LogReader(gateway.name(), UpOutput.logFile(cell, gateway.name()))
                    .last(LogsMain.DEFAULT_LINES).stream()
                            .filter(entry -> entry.time().isAfter(since))
                            .forEach(entry -> view.accept(entry.name(), entry.text()));
        }
    }
}
