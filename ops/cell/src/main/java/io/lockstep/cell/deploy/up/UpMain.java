package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.GitIgnore;
import io.lockstep.cell.deploy.Prompt;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.Findings;
import io.lockstep.cell.deploy.tunnel.LocalTunnel;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.peers.Incarnations;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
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
                    + " stopped (lockstep down, SIGTERM, Ctrl-C). Their data is kept.",
            "At a terminal it shows progress, the sign-in link, fills and problems; lockstep logs has the rest.",
            "A new cell also gets its shards and strategies, on the paper venue or after go-live."
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), or with --detach or --systemd the processes were started; 1 they"
                    + " could not be started; 2 invalid options or settings, or a failed check.",
            "More: ops/docs/operations/deployment.md"
        })
public final class UpMain extends DeploymentCommand {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration SYSTEMD_TIMEOUT = Duration.ofMinutes(10);

    /** How long --detach waits. Other machines may be started only after it has returned. */
    private static final Duration DETACH_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration OTHER_MACHINES_TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = {"-d", "--detach"},
            description =
                    "Return once the cell has started, and keep it running in the background until lockstep down or a reboot.")
    private boolean detaches;

    @Option(names = BackgroundUp.OPTION, hidden = true)
    private boolean isInBackground;

    @Option(names = "--verbose", description = "Print every log line, as to a pipe.")
    private boolean isVerbose;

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
        } else if (detaches && usesSystemd) {
            throw new IllegalArgumentException("--systemd already runs in the background: leave out --detach");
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
        for (final Deployment cell : cells) {
            requireNotReplaced(cell);
        }
        cells.forEach(GitIgnore::protectExisting);
        KnownProjects.remember(cells.getFirst());
        for (final Deployment cell : cells) {
            requireStartable(cell);
        }
        if (detaches) {
            return detach(all, cells);
        }
        final Findings findings = Doctor.examine(cells, false);
        findings.print(Findings.Level.WARN, this::print);
        if (findings.hasFailure()) {
            throw new IllegalArgumentException("nothing was started, because a check failed");
        }
        final List<Launcher> launchers = cells.stream().map(Launcher::new).toList();
        cells.forEach(this::announce);
        cells.forEach(GitIgnore::protect);
        for (final Deployment cell : cells) {
            PrometheusFile.write(cell);
        }
        final ModeWatch watch = new ModeWatch(cells.getFirst());
        return usesSystemd ? install(launchers) : supervise(launchers, watch);
    }

    /** The tunnel of a replaced machine has its replacement's key, and would take that machine's traffic. */
    private void requireNotReplaced(Deployment cell) throws IOException {
        for (final DeployedProcess member : cell.all(ProcessKind.MEMBER)) {
            if (member.isLocal() && cell.hosts().size() > 1 && Files.exists(cell.dataDirOf(member))) {
                final String refusal = Incarnations.refusal(NodeConfig.load(cell.file(), List.of("id=" + member.id())))
                        .orElse(null);
                if (refusal != null) {
                    final LocalTunnel tunnel = LocalTunnel.of(cell, machine).orElse(null);
                    if (tunnel != null) {
                        tunnel.stop(usesSystemd, this::print);
                    }
                    throw new IOException(refusal);
                }
            }
        }
    }

    private void requireStartable(Deployment cell) throws IOException {
        final boolean isUnderSystemd = SystemdUnits.isAny(
                "is-active", SystemdUnits.installed(cell, SystemdUnits.DIRECTORY), Shell.withTimeout(SYSTEMD_TIMEOUT));
        if (!usesSystemd && isUnderSystemd) {
            throw new IOException(
                    "systemd already runs this cell: see lockstep status and lockstep logs, or stop it with lockstep down");
        }
        final Instant deadline = cell.createBefore();
        if (cell.mode() == Mode.PAPER
                && cell.hosts().size() == 1
                && deadline != null
                && Instant.now().isAfter(deadline)
                && cell.all(ProcessKind.MEMBER).stream()
                        .map(member -> ConfigFiles.load("node", cell.file(), List.of("id=" + member.id()))
                                .getString("data-dir"))
                        .map(cell.file()::resolveSibling)
                        .allMatch(Files::notExists)) {
            throw new IllegalArgumentException("the dry run has no log in " + cell.dataDir()
                    + ", and could be created only before " + deadline + ". To start a new one, run lockstep reset");
        }
        PriceSwitch.beforeStart(cell, isUnderSystemd || LocalProcess.isUnderUp(cell));
    }

    private int detach(List<Deployment> all, List<Deployment> local) throws IOException {
        if (local.size() == 1 && LocalProcess.isUnderUp(local.getFirst())) {
            print("lockstep up is already running: see lockstep status. After an edit, run lockstep apply");
            return 0;
        }
        final Path file = all.getFirst().file();
        final List<String> options =
                new ArrayList<>(List.of("--config", (all.size() == 1 ? file : FirmFile.withoutCell(file)).toString()));
        options.addAll(machine == null ? List.of() : List.of("--machine=" + machine));
        options.addAll(separateRunner.isSet() ? List.of("--separate-runner=true") : List.of());
        options.addAll(isVerbose ? List.of("--verbose") : List.of());
        return BackgroundUp.start(options, this::print);
    }

    private boolean isAtTerminal() {
        return Prompt.standard(this::print).isTerminal();
    }

    private UpOutput outputOf(Launcher launcher) {
        return new UpOutput(launcher.deployment(), !isVerbose && (isInBackground || isAtTerminal()), this::print);
    }

    private void announce(Deployment cell) {
        final Mode mode = cell.environment();
        if (!usesSystemd && !separateRunner.isSet() && cell.exposesKeysTo(ProcessKind.RUNNER)) {
            throw new IllegalArgumentException(
                    "the bots would run as this user, and could read the exchange keys. Use up --systemd, or accept that with runner.beside-gateway = true");
        }
        if (cell.exposesKeysTo(ProcessKind.CALC)) {
            throw new IllegalArgumentException(
                    "the Python models would run as the gateway's user, and could read the exchange keys. Move deployment.calc to another machine, or accept that with calc.beside-gateway = true");
        }
        if (mode != null) {
            print("starting " + cell.name() + " in " + cell.banner(mode));
        }
        if (cell.mode() != null && !usesSystemd && !separateRunner.isSet()) {
            print("to keep it running after a logout or reboot: " + SystemdUnits.INSTALL_COMMAND);
        }
    }

    private int install(List<Launcher> launchers) throws IOException {
        for (final Launcher launcher : launchers) {
            if (LocalProcess.isUnderUp(launcher.deployment())) {
                throw new IOException("lockstep up is running: stop it first, with lockstep down");
            }
            new SystemdUnits(launcher, user == null ? SystemdUnits.defaultUser(launcher.deployment()) : user)
                    .install(SystemdUnits.DIRECTORY, Shell.withTimeout(SYSTEMD_TIMEOUT), this::print);
        }
        print("waiting for all machines. Ctrl-C ends the wait, and the services keep running");
        final long deadlineNs = System.nanoTime() + SYSTEMD_TIMEOUT.toNanos();
        for (final Launcher launcher : launchers) {
            final BooleanSupplier isLate = () -> System.nanoTime() - deadlineNs > 0;
            if (!new CellStartup(launcher, outputOf(launcher)).await(isLate) && isLate.getAsBoolean()) {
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
            final List<Thread> startups = new ArrayList<>();
            final AtomicBoolean isUnready = new AtomicBoolean();
            for (final Launcher launcher : launchers) {
                final UpOutput output = outputOf(launcher);
                supervisors.add(new Supervisor(launcher, separateRunner.isSet(), output));
                startups.add(Thread.ofPlatform().daemon().start(() -> {
                    if (!new CellStartup(launcher, output).await(isStopping::get)) {
                        isUnready.set(true);
                    }
                }));
            }
            if (isAtTerminal()) {
                print(
                        "Ctrl-C stops the processes, which suspends the stops of open positions. To run in the background: lockstep up --detach");
            }
            final long startNs = System.nanoTime();
            boolean isAwaited = isInBackground;
            while (!isStopping.get() && !watch.isReplaced() && pollAll(supervisors)) {
                isAwaited = isAwaited
                        && !reportsStart(
                                launchers,
                                supervisors,
                                startups,
                                isUnready,
                                Duration.ofNanos(System.nanoTime() - startNs));
                LockSupport.parkNanos(POLL_NS);
            }
            if (isAtTerminal()) {
                print("stopping");
                launchers.forEach(each -> StopNotice.of(each.deployment(), DeployedProcess::isLocal)
                        .forEach(this::print));
            }
            if (isStopping.get() || !watch.isReplaced()) {
                return isStopping.get() ? 0 : 2;
            }
            isStopping.set(true);
            print("go-live has replaced the cell: stopping the old one");
        }
        try {
            return run();
        } catch (IOException | RuntimeException e) { // in the background, nobody reads the output
            Files.createDirectories(
                    UpOutput.logFile(deployment(), UpOutput.NAME).getParent());
            outputOf(new Launcher(deployment())).record("cannot start: " + e.getMessage() + ". Run lockstep up");
            throw e;
        }
    }

    /** Lets {@code up --detach} return, if the start has a result. */
    private boolean reportsStart(
            List<Launcher> launchers,
            List<Supervisor> supervisors,
            List<Thread> startups,
            AtomicBoolean isUnready,
            Duration waited) {
        final List<String> others = launchers.stream()
                .flatMap(each -> new LocalCell(each.deployment()).otherHosts().stream())
                .distinct()
                .toList();
        final boolean hasFailed =
                supervisors.stream().anyMatch(Supervisor::isAnyFailing) || waited.compareTo(DETACH_TIMEOUT) > 0;
        if (!hasFailed && startups.stream().anyMatch(Thread::isAlive)) {
            if (others.isEmpty() || waited.compareTo(OTHER_MACHINES_TIMEOUT) < 0) {
                return false;
            }
            print("the cell is not ready yet. It also needs lockstep up on " + String.join(", ", others));
        }
        print(BackgroundUp.result(!hasFailed && !isUnready.get()));
        return true;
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
