package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.GitIgnore;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.Findings;
import io.lockstep.cell.deploy.tunnel.LocalTunnel;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.KnownProjects;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import java.io.Closeable;
import java.io.IOException;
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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep up}. */
@Command(
        name = "lockstep up",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs the processes that the deployment file places on this machine, and restarts any that exits, until it is"
                    + " stopped (SIGTERM, Ctrl-C). Their data is kept.",
            "A new cell also gets its shards and strategies, on the paper venue or after go-live."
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

    @Option(
            names = "--systemd",
            description = "Install, enable and start a systemd service for each process instead. Needs root.")
    private boolean usesSystemd;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description =
                    "With --systemd, the user of the services, who becomes the owner of the data and the secrets (default: lockstep if it exists, or else the owner of the deployment file).")
    private @Nullable String user;

    @Option(
            names = "--machine",
            paramLabel = "N",
            description = "With WireGuard behind address translation: this machine's place in --hosts, from 1.")
    private @Nullable Integer machine;

    @Mixin
    private final SeparateRunnerOption separateRunner = new SeparateRunnerOption();

    public static void main(String[] args) {
        System.exit(new CommandLine(new UpMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        if (user != null && !usesSystemd) {
            throw new IllegalArgumentException("--user applies only with --systemd");
        }
        final List<Deployment> all = cells();
        LocalTunnel.start(all.getFirst(), machine, usesSystemd, this::print);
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
        cells.forEach(GitIgnore::protect);
        KnownProjects.remember(cells.getFirst());
        final Findings findings = Doctor.examine(cells, false);
        findings.print(Findings.Level.WARN, this::print);
        if (findings.hasFailure()) {
            throw new IllegalArgumentException("nothing was started, because a check failed");
        }
        final List<Launcher> launchers = cells.stream().map(Launcher::new).toList();
        cells.forEach(this::announce);
        final ModeWatch watch = new ModeWatch(cells.getFirst());
        return usesSystemd ? install(launchers) : supervise(launchers, watch);
    }

    private void announce(Deployment cell) {
        final Mode mode = cell.environment();
        final boolean sharesKeys = mode != Mode.PAPER
                && !usesSystemd
                && !separateRunner.isSet()
                && isBesideGateway(cell, ProcessKind.RUNNER);
        if (sharesKeys && !ConfigFiles.loadPartly("runner", cell.file()).getBoolean("beside-gateway")) {
            throw new IllegalArgumentException(
                    "the bots would run as this user, and could read the exchange keys. Use up --systemd, or accept that with runner.beside-gateway = true");
        }
        if (mode != Mode.PAPER
                && isBesideGateway(cell, ProcessKind.CALC)
                && !ConfigFiles.loadPartly("calc", cell.file()).getBoolean("beside-gateway")) {
            throw new IllegalArgumentException(
                    "the Python models would run as the gateway's user, and could read the exchange keys. Move deployment.calc to another machine, or accept that with calc.beside-gateway = true");
        }
        if (mode != null) {
            print("starting " + cell.name() + " in " + cell.banner(mode));
        }
        if (cell.mode() != null && !usesSystemd && !separateRunner.isSet()) {
            print("to keep it running after a logout or reboot: sudo \"$(command -v lockstep)\" up --systemd");
        }
    }

    private static boolean isBesideGateway(Deployment cell, ProcessKind kind) {
        return cell.local().stream()
                .map(DeployedProcess::kind)
                .toList()
                .containsAll(List.of(ProcessKind.GATEWAY, kind));
    }

    private int install(List<Launcher> launchers) throws IOException {
        for (final Launcher launcher : launchers) {
            if (LocalProcess.isUnderUp(launcher.deployment())) {
                throw new IOException("lockstep up is running: stop it first");
            }
            new SystemdUnits(launcher, user == null ? SystemdUnits.defaultUser(launcher.deployment()) : user)
                    .install(SystemdUnits.DIRECTORY, Shell.withTimeout(SYSTEMD_TIMEOUT), this::print);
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

    private int supervise(List<Launcher> launchers, ModeWatch watch) throws IOException {
        final AtomicBoolean isStopping = new AtomicBoolean();
        final List<Supervisor> supervisors = new ArrayList<>();
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(() -> isStopping.set(true));
                Closeable _ = () -> CloseHelper.closeAll(supervisors)) {
            for (final Launcher launcher : launchers) {
                supervisors.add(new Supervisor(launcher, separateRunner.isSet(), this::print));
                Thread.ofPlatform().daemon().start(() -> new CellStartup(launcher, this::print).await(isStopping::get));
            }
            while (!isStopping.get() && !watch.isReplaced() && pollAll(supervisors)) {
                LockSupport.parkNanos(POLL_NS);
            }
            if (isStopping.get() || !watch.isReplaced()) {
                return isStopping.get() ? 0 : 2;
            }
            isStopping.set(true);
            print("go-live has replaced the cell: stopping the old one");
        }
        return run();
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
