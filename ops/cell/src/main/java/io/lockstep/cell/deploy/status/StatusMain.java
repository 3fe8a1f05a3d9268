package io.lockstep.cell.deploy.status;

import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.cell.demo.Durations;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep status}. */
@Command(
        name = "lockstep status",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Shows every process of the deployment on all machines, the leader, and any trading halts.",
        footer = {
            "",
            "Exit codes: 0 the cell is ready: all processes are, its accounts are traded, and it has market data; 1 it is not; 2 invalid"
                    + " options or settings. A halt is listed, and does not change the exit code."
        })
public final class StatusMain extends DeploymentCommand {
    /** The first apply defines the bots some seconds after the shards. */
    private static final int POLLS_FOR_FIRST_BOT = 15;

    @Option(names = "--json", description = "Print JSON, which includes each process's own status.")
    private boolean isJson;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Durations.class,
            description =
                    "Wait up to this long for the cell to be ready, and for its bots and dashboard to start, such as 90s.")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--processes-only",
            description =
                    "For --wait and the exit code, only the processes must be ready. Use it before the first apply.")
    private boolean checksOnlyProcesses;

    private boolean isSatisfied(CellStatus status) {
        return checksOnlyProcesses ? status.processesReady() : status.ready();
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new StatusMain()).execute(args));
    }

    /** The JSON of a file with several cells. */
    private record FirmState(String name, boolean ready, List<CellStatus> cells) {}

    @Override
    protected int run() {
        final List<Deployment> cells = cells();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        final List<CellStatus> all =
                cells.stream().map(cell -> await(cell, deadlineNs)).toList();
        if (isJson) {
            final boolean isReady = all.stream().allMatch(CellStatus::ready);
            print(JsonOutput.of(
                    all.size() == 1
                            ? all.getFirst()
                            : new FirmState(cells.getFirst().firmName(), isReady, all)));
        } else {
            all.forEach(status -> status.print(this::print));
            if (!all.stream().allMatch(CellStatus::processesReady)) {
                print("To find the cause, run lockstep doctor on the machine of a process that is not ready.");
            }
        }
        return all.stream().allMatch(this::isSatisfied) ? 0 : 1;
    }

    private CellStatus await(Deployment cell, long deadlineNs) {
        try (ProcessProbe client = new ProcessProbe(cell)) {
            CellStatus status = CellStatus.query(cell, client);
            int readyPolls = 0;
            while (System.nanoTime() - deadlineNs < 0
                    && (!isSatisfied(status) || isStarting(cell, client, status, readyPolls++))) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                status = CellStatus.query(cell, client);
            }
            return status;
        }
    }

    private boolean isStarting(Deployment cell, ProcessProbe client, CellStatus status, int readyPolls) {
        if (checksOnlyProcesses) {
            return false;
        }
        final StartProgress progress = StartProgress.query(cell, client, status);
        final boolean isOutdated = status.headline().strategies().stream()
                .anyMatch(line -> line.awaitsBot() && progress.able().contains(line.name()));
        return isOutdated
                || !progress.isKnown()
                || !progress.starting().isEmpty()
                || (readyPolls < POLLS_FOR_FIRST_BOT
                        && status.headline().strategies().isEmpty()
                        && !cell.all(ProcessKind.RUNNER).isEmpty());
    }
}
