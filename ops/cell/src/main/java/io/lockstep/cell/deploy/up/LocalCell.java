package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.Health;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cli.LockstepMain;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** All processes of a cell on this machine, under {@code up} or systemd, or left by an {@code up} that was killed. */
public record LocalCell(Deployment cell) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Returns whether anything was running. */
    public boolean stop(Consumer<String> lines) throws IOException {
        final boolean wasUnderUp = LocalProcess.isUnderUp(cell);
        if (wasUnderUp) {
            stopSupervisor();
        }
        final boolean hadServices = SystemdUnits.disable(
                SystemdUnits.installed(cell, SystemdUnits.DIRECTORY), Shell.withTimeout(TIMEOUT), lines);
        final Map<DeployedProcess, ProcessHandle> orphans = children();
        ProcessKind.stopInOrder(orphans.entrySet(), each -> each.getKey().kind(), each -> {
            if (each.getValue().destroy()) {
                awaitExit(each.getValue());
            }
        });
        requireStopped();
        return wasUnderUp || hadServices || !orphans.isEmpty();
    }

    /** An older {@code up} has no pid file, but is the parent of its processes. */
    private void stopSupervisor() throws IOException {
        final Stream<ProcessHandle> parents = children().values().stream()
                .flatMap(child -> child.parent().stream())
                .filter(parent -> arguments(parent).contains(LockstepMain.class.getName()));
        final ProcessHandle up = Supervisor.pidFile(cell)
                .running()
                .or(parents::findFirst)
                .orElseThrow(
                        () -> new IOException(
                                "lockstep up is running, but its process is not visible here, as in another container: stop it there"));
        if (!up.destroy()) {
            throw new IOException("cannot signal lockstep up (pid " + up.pid() + "): run this command as its user");
        }
        awaitExit(up);
        if (LocalProcess.isUnderUp(cell) && !arguments(up).isEmpty()) {
            throw new IOException("lockstep up (pid " + up.pid() + ") did not stop within " + TIMEOUT.toSeconds()
                    + " s: see lockstep logs. After Ctrl-Z, continue it with fg");
        }
    }

    /** A zombie counts as alive, and a container may never reap it. It has no arguments. */
    private static void awaitExit(ProcessHandle process) {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!arguments(process).isEmpty() && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private Map<DeployedProcess, ProcessHandle> children() throws IOException {
        final Map<DeployedProcess, ProcessHandle> found = new LinkedHashMap<>();
        for (final DeployedProcess process : new Launcher(cell).services()) {
            running(process).ifPresent(handle -> found.put(process, handle));
        }
        return found;
    }

    /** A copy of a running cell's folder has its pid files too, so the process must not belong to another folder. */
    Optional<ProcessHandle> running(DeployedProcess process) throws IOException {
        final Optional<ProcessHandle> handle = PidFile.of(cell, process).running();
        final Optional<Path> folder = handle.stream()
                .flatMap(each -> arguments(each).stream())
                .dropWhile(word -> !word.equals("--config"))
                .skip(1)
                .findFirst()
                .map(file -> Path.of(file).getParent());
        return folder.isEmpty()
                        || (Files.exists(folder.get())
                                && !Files.isSameFile(folder.get(), new Launcher(cell).workingDirectory()))
                ? Optional.empty()
                : handle;
    }

    private static List<String> arguments(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElseGet(() -> OutdatedProcess.read(process, "cmdline"));
    }

    private void requireStopped() throws IOException {
        final Set<DeployedProcess> alive = children().keySet();
        try (ProcessProbe probe = new ProcessProbe(cell)) {
            final List<String> left = cell.local().stream()
                    .filter(each -> alive.contains(each)
                            || (each.kind() != ProcessKind.EDGE
                                    && probe.health(each).state() != Health.State.DOWN))
                    .map(DeployedProcess::name)
                    .toList();
            if (!left.isEmpty()) {
                throw new IOException("still running: " + String.join(", ", left) + ". " + starter());
            }
        }
    }

    /** Each mode has its own data directory, so a file that was copied back names another cell than the one that runs. */
    private String starter() throws IOException {
        for (final Mode mode : Mode.values()) {
            final String name = mode.name().toLowerCase(Locale.ROOT);
            final Path pidFile = cell.dataDir()
                    .resolveSibling(name)
                    .resolve(cell.dataDir().relativize(Supervisor.pidFile(cell).path()));
            final Optional<ProcessHandle> up = new PidFile(pidFile).running();
            if (up.isPresent() && mode != cell.mode()) {
                return "They belong to the " + name + " cell of this folder, whose settings are no longer in "
                        + cell.file().getFileName() + ". To stop that cell, which suspends its stops, run: kill "
                        + up.get().pid();
            }
        }
        return "Another user, folder or supervisor has started them: stop them there";
    }

    /** The other machines of the cell. */
    public List<String> otherHosts() {
        return cell.processes().stream()
                .filter(each -> !each.isLocal())
                .map(DeployedProcess::host)
                .distinct()
                .toList();
    }

    /** Whether every gateway trades on the deployment's paper venue. */
    public boolean isOnPaper() {
        return !cell.all(ProcessKind.VENUE).isEmpty()
                && cell.all(ProcessKind.GATEWAY).stream()
                        .allMatch(gateway -> ConfigFiles.load("gateway", cell.file(), List.of("id=" + gateway.id()))
                                .getString("venue-environment")
                                .equals("PAPER"));
    }
}
