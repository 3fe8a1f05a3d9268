package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.gatewayingress.command.FirstApply;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.statemachine.headline.Headline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Waits until all processes are ready, gives a new paper cell its shards and strategies, and prints the status. */
record CellStartup(Launcher launcher, Consumer<String> lines) {
    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(5);

    /** After this time, the status is printed with the reasons why the cell cannot trade. */
    private static final long TRADING_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long BOT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(45);

    /** @return whether the processes became ready before it was told to stop */
    boolean await(BooleanSupplier isStopping) {
        try (ProcessProbe client = new ProcessProbe(launcher.deployment())) {
            CellStatus status = awaitProcesses(client, isStopping);
            if (!status.processesReady()) {
                return false;
            }
            final boolean isNew = isNew(status);
            final boolean willTrade = configureIfNew(status);
            final long startNs = System.nanoTime();
            while (willTrade && isStarting(status, isNew, System.nanoTime() - startNs)) {
                if (isStopping.getAsBoolean()) {
                    return true;
                }
                LockSupport.parkNanos(POLL_NS);
                status = CellStatus.query(launcher.deployment(), client);
            }
            status.print(lines);
            if (isNew && status.ready() && isStarting(status, true, 0)) {
                lines.accept("A new bot is stopped until it has loaded its history. It then starts by itself.");
            } else if (!isNew
                    && status.ready()
                    && status.headline().strategies().isEmpty()) {
                lines.accept(
                        "The cell has no strategy. If its first start was interrupted, finish it with lockstep apply --start");
            }
            return true;
        }
    }

    private boolean isNew(CellStatus status) {
        return status.mayBeNew() || FirstApply.of(launcher.deployment()).isUnfinished();
    }

    /** A runner starts its bots only once the cell is ready. A new bot is stopped while it loads its history. */
    private boolean isStarting(CellStatus status, boolean isNew, long waitedNs) {
        if (!status.ready()) {
            return waitedNs < TRADING_TIMEOUT_NS;
        }
        return waitedNs < BOT_TIMEOUT_NS
                && !launcher.deployment().all(ProcessKind.RUNNER).isEmpty()
                && status.headline().strategies().stream()
                        .anyMatch(each -> (isNew || !each.isStopped()) && each.canTrade() == Headline.Verdict.NO);
    }

    private CellStatus awaitProcesses(ProcessProbe client, BooleanSupplier isStopping) {
        long reportNs = System.nanoTime() + REPORT_NS;
        while (true) {
            final CellStatus status = CellStatus.query(launcher.deployment(), client);
            if (status.processesReady() || isStopping.getAsBoolean()) {
                return status;
            }
            if (System.nanoTime() - reportNs > 0) {
                reportNs += REPORT_NS;
                final String faulty = status.processes().stream()
                        .filter(row -> row.state().isFaulty())
                        .map(row -> row.name() + " at " + row.address())
                        .collect(Collectors.joining(", "));
                lines.accept("waiting for " + (faulty.isEmpty() ? "a leader" : faulty));
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /**
     * Only the machine of member 0 applies the section {@code cell}. Strategies that trade at an exchange are started by a person, with apply or go-live.
     *
     * @return false if the cell needs a person before it can trade
     */
    private boolean configureIfNew(CellStatus status) {
        final Deployment deployment = launcher.deployment();
        if (!isNew(status)) {
            return true;
        }
        try {
            if (deployment.mode() == null && !isOnPaper(deployment)) {
                lines.accept(
                        "the cell is not on the paper venue, so its strategies are started only by lockstep command apply");
                return false;
            }
            if (deployment.all(ProcessKind.MEMBER).getFirst().isLocal()) {
                Shell.withTimeout(APPLY_TIMEOUT)
                        .require(launcher.applyIfNew())
                        .lines()
                        .forEach(lines);
            }
            return true;
        } catch (IOException | ConfigException e) {
            lines.accept("the section cell was not applied; run lockstep command apply. " + e.getMessage());
            return false;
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
