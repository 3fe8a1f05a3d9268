package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.StatusClient;
import io.lockstep.process.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Waits until the cell is ready, gives a new paper cell its shards and strategies, and prints the status. */
record CellStartup(Launcher launcher, Consumer<String> lines) {
    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(5);

    /** @return whether the cell became ready before it was told to stop */
    boolean await(BooleanSupplier isStopping) {
        final Deployment deployment = launcher.deployment();
        try (StatusClient client = new StatusClient(deployment)) {
            long reportNs = System.nanoTime() + REPORT_NS;
            while (!isStopping.getAsBoolean()) {
                final CellStatus status = CellStatus.query(deployment, client);
                if (status.ready()) {
                    applyCellIfNew(deployment);
                    CellStatus.query(deployment, client).print(lines);
                    return true;
                }
                if (System.nanoTime() - reportNs > 0) {
                    reportNs += REPORT_NS;
                    lines.accept("waiting for "
                            + status.processes().stream()
                                    .filter(row -> row.state().isFaulty())
                                    .map(row -> row.name() + " at " + row.address())
                                    .collect(Collectors.joining(", ")));
                }
                LockSupport.parkNanos(POLL_NS);
            }
            return false;
        }
    }

    /** Only the machine of member 0 does it. Strategies that trade at an exchange are always started by a person. */
    private void applyCellIfNew(Deployment deployment) {
        if (!deployment.all(ProcessKind.MEMBER).getFirst().isLocal()) {
            return;
        }
        try {
            if (!isOnPaper(deployment)) {
                lines.accept(
                        "the cell is not on the paper venue, so its strategies are started only by ./lockstep command apply");
                return;
            }
            Shell.withTimeout(APPLY_TIMEOUT)
                    .require(launcher.applyIfNew())
                    .lines()
                    .forEach(lines);
        } catch (IOException | ConfigException e) {
            lines.accept("the section cell was not applied; run ./lockstep command apply. " + e.getMessage());
        }
    }

    private static boolean isOnPaper(Deployment deployment) {
        return !deployment.all(ProcessKind.VENUE).isEmpty()
                && deployment.all(ProcessKind.GATEWAY).stream()
                        .allMatch(
                                gateway -> ConfigFiles.load("gateway", deployment.file(), List.of("id=" + gateway.id()))
                                        .getString("venue-environment")
                                        .equals("PAPER"));
    }
}
