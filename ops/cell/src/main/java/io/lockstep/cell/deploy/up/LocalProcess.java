package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.process.PlannedRestart;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.AnnouncedRestarts;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Stops, starts and restarts one process of this machine, under {@code up} or systemd. */
public record LocalProcess(Deployment deployment, DeployedProcess process, Shell shell) {
    private static final int EXIT_TIMEOUT_SECONDS = 60;
    private static final int RESTART_SECONDS = 3;

    /** Gateways of this version cancel their orders at every SIGTERM. SIGKILL leaves the orders to the successor, as any crash does. */
    private static final String WITHOUT_PLANNED_RESTART = "0.1.0";

    void stop() throws IOException {
        new PlannedRestart(deployment.dataDirOf(process)).consume();
        if (isUnderUp()) {
            final Optional<OutdatedProcess> supervisor =
                    pidFile().running().flatMap(ProcessHandle::parent).flatMap(OutdatedProcess::of);
            Files.writeString(pidFile().stopMarker(), "");
            terminate(false);
            if (supervisor.isPresent() && isRestarted()) {
                throw new IOException(process.name() + " was started again, because "
                        + supervisor.get().problem() + ": " + supervisor.get().remedy());
            }
        } else {
            systemctl("stop");
        }
    }

    /** Before release 0.4.0, {@code up} ignored the stop marker, and restarted a stopped process after a second. */
    private boolean isRestarted() throws IOException {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(RESTART_SECONDS));
        return pidFile().running().isPresent();
    }

    void start() throws IOException {
        if (isUnderUp()) {
            Files.deleteIfExists(pidFile().stopMarker());
        } else {
            systemctl("start");
        }
    }

    /** A gateway keeps its open orders. */
    public void restart(ProcessProbe client) throws IOException {
        final boolean mustKill = process.kind() == ProcessKind.GATEWAY
                && client.info(process)
                        .filter(info -> info.version().equals(WITHOUT_PLANNED_RESTART))
                        .isPresent();
        announceRestart();
        if (isUnderUp()) {
            terminate(mustKill);
            start();
        } else {
            if (mustKill) {
                systemctl("kill", "--signal=KILL");
            }
            systemctl("restart");
        }
    }

    /** Makes a gateway of this machine keep its open orders at its next shutdown, and marks the outage as planned. */
    public void announceRestart() throws IOException {
        if (process.isLocal()
                && process.kind() == ProcessKind.GATEWAY
                && !Files.notExists(deployment.dataDirOf(process))) {
            renew(new PlannedRestart(deployment.dataDirOf(process)).marker());
        }
        try {
            for (final DeployedProcess member : deployment.all(ProcessKind.MEMBER)) {
                if (member.isLocal() && !Files.notExists(deployment.dataDirOf(member))) {
                    announceTo(deployment.dataDirOf(member));
                }
            }
        } catch (IOException _) {
            // Its alerts are then critical, which must not prevent the restart.
        }
    }

    private void announceTo(Path memberDir) throws IOException {
        for (final DeployedProcess each : deployment.processes()) {
            if (each.kind() != ProcessKind.MEMBER
                    && each.host().equals(process.host())
                    && deployment.serviceOf(each).equals(deployment.serviceOf(process))) {
                renew(AnnouncedRestarts.marker(memberDir, each.kind()));
            }
        }
    }

    private void renew(Path marker) throws IOException {
        try {
            Files.deleteIfExists(marker);
            Files.createDirectory(marker);
        } catch (AccessDeniedException _) {
            shell.require(asRoot("rm", "-df", marker.toString()));
            shell.require(asRoot("mkdir", marker.toString()));
        }
    }

    private PidFile pidFile() {
        return PidFile.of(deployment, process);
    }

    private boolean isUnderUp() throws IOException {
        return isUnderUp(deployment);
    }

    public static boolean isUnderUp(Deployment deployment) throws IOException {
        final Path lock = PidFile.directory(deployment).resolve(Supervisor.LOCK);
        if (!Files.exists(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        }
    }

    private void terminate(boolean isForced) throws IOException {
        final ProcessHandle child = new LocalCell(deployment).running(process).orElse(null);
        if (child == null) {
            return;
        }
        final String name = process.name() + " (pid " + child.pid() + ")";
        if (!(isForced ? child.destroyForcibly() : child.destroy())) {
            throw new IOException("cannot signal " + name + ": run this command as its user");
        }
        if (child.onExit()
                .completeOnTimeout(child, EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .isAlive()) {
            throw new IOException(name + " did not exit within " + EXIT_TIMEOUT_SECONDS + " s: check its log");
        }
    }

    private void systemctl(String... arguments) throws IOException {
        final List<String> command = asRoot("systemctl");
        command.addAll(List.of(arguments));
        command.add(SystemdUnits.name(deployment, process));
        try {
            SystemdUnits.requireNoOther(deployment, SystemdUnits.DIRECTORY);
            shell.require(command);
        } catch (IOException e) {
            throw new IOException("lockstep up is not running, and " + e.getMessage(), e);
        }
    }

    static List<String> asRoot(String... words) {
        final List<String> command = new ArrayList<>(List.of(words));
        if (!"root".equals(System.getProperty("user.name"))) {
            command.addAll(0, List.of("sudo", "-n"));
        }
        return command;
    }
}
