package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.Findings;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep up}. */
@Command(
        name = "lockstep up",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs the processes that the deployment file places on this machine, and restarts any that exits, until it is"
                    + " stopped (SIGTERM, Ctrl-C). Their data is kept.",
            "A new cell on the paper venue also gets its shards and strategies."
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), or with --systemd the services were started; 1 they"
                    + " could not be started; 2 invalid options or settings, or a failed check.",
            "More: ops/docs/operations/deployment.md"
        })
public final class UpMain extends DeploymentCommand {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration SYSTEMD_TIMEOUT = Duration.ofMinutes(10);
    private static final Path UNIT_DIRECTORY = Path.of("/etc/systemd/system");

    @Option(
            names = "--systemd",
            description = "Install, enable and start a systemd service for each process instead. Needs root.")
    private boolean usesSystemd;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description =
                    "With --systemd, the user of the services, who becomes the owner of the data and the secrets (default: lockstep).")
    private @Nullable String user;

    public static void main(String[] args) {
        System.exit(new CommandLine(new UpMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        if (user != null && !usesSystemd) {
            throw new IllegalArgumentException("--user applies only with --systemd");
        }
        final List<Deployment> all = cells();
        final List<Deployment> cells =
                all.stream().filter(cell -> !cell.local().isEmpty()).toList();
        if (cells.isEmpty()) {
            throw new IllegalArgumentException(
                    FirmFile.withoutCell(all.getFirst().file()) + " places processes on "
                            + all.stream()
                                    .flatMap(cell -> cell.hosts().stream())
                                    .distinct()
                                    .toList()
                            + ", and none of these is an address of this machine");
        }
        final Findings findings = Doctor.examine(cells, false);
        findings.print(Findings.Level.WARN, this::print);
        if (findings.hasFailure()) {
            throw new IllegalArgumentException("nothing was started, because a check failed");
        }
        final List<Launcher> launchers = cells.stream().map(Launcher::new).toList();
        return usesSystemd ? install(launchers) : supervise(launchers);
    }

    private int install(List<Launcher> launchers) throws IOException {
        for (final Launcher launcher : launchers) {
            new SystemdUnits(launcher, user == null ? "lockstep" : user)
                    .install(UNIT_DIRECTORY, Shell.withTimeout(SYSTEMD_TIMEOUT), this::print);
        }
        print("waiting for all machines. Ctrl-C ends the wait, and the services keep running");
        final long deadlineNs = System.nanoTime() + SYSTEMD_TIMEOUT.toNanos();
        for (final Launcher launcher : launchers) {
            if (!new CellStartup(launcher, this::print).await(() -> System.nanoTime() - deadlineNs > 0)) {
                print("the cell is not ready yet. Run this command again once all machines are started");
            }
        }
        return 0;
    }

    private int supervise(List<Launcher> launchers) throws IOException {
        final AtomicBoolean isStopping = new AtomicBoolean();
        final List<Supervisor> supervisors = new ArrayList<>();
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(() -> isStopping.set(true));
                Closeable _ = () -> CloseHelper.closeAll(supervisors)) {
            for (final Launcher launcher : launchers) {
                supervisors.add(new Supervisor(launcher, this::print));
                Thread.ofPlatform().daemon().start(() -> new CellStartup(launcher, this::print).await(isStopping::get));
            }
            while (!isStopping.get() && pollAll(supervisors)) {
                LockSupport.parkNanos(POLL_NS);
            }
            return isStopping.get() ? 0 : 2;
        }
    }

    /** @return false if no process is left to run */
    private static boolean pollAll(List<Supervisor> supervisors) {
        boolean isAnyLeft = false;
        for (final Supervisor supervisor : supervisors) {
            isAnyLeft |= supervisor.poll();
        }
        return isAnyLeft;
    }
}
