package io.lockstep.cell.deploy.status;

import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.cell.demo.Durations;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import java.time.Duration;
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
        footer = {"", "Exit codes: 0 all processes are ready, 1 some are not, 2 invalid options or settings."})
public final class StatusMain extends DeploymentCommand {
    @Option(names = "--json", description = "Print JSON, which includes each process's own status.")
    private boolean isJson;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "Wait up to this long for all processes to be ready, such as 90s.")
    private Duration timeout = Duration.ZERO;

    public static void main(String[] args) {
        System.exit(new CommandLine(new StatusMain()).execute(args));
    }

    @Override
    protected int run() {
        final Deployment deployment = deployment();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        try (StatusClient client = new StatusClient(deployment)) {
            CellStatus status = CellStatus.query(deployment, client);
            while (!status.ready() && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                status = CellStatus.query(deployment, client);
            }
            if (isJson) {
                print(JsonOutput.of(status));
            } else {
                status.print(this::print);
                if (!status.ready()) {
                    print("To find the cause, run ./lockstep doctor on the machine of a process that is not ready.");
                }
            }
            return status.ready() ? 0 : 1;
        }
    }
}
