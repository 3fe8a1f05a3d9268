package io.lockstep.cell.deploy.up;

import io.lockstep.edge.view.FillLog;
import io.lockstep.process.Transition;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.LogFile;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** Runs this machine's processes as children, and stops them in an order that lets gateways cancel their orders. */
final class Supervisor implements AutoCloseable {
    static final String LOCK = "up.lock";

    private static final long MAX_LOG_LENGTH = 64 << 20;

    private final FileChannel lock;
    private final Path stopMarker;
    private final Map<DeployedProcess, SupervisedProcess> children = new LinkedHashMap<>();

    Supervisor(Launcher launcher, boolean hasSeparateRunner, UpOutput output) throws IOException {
        final Deployment deployment = launcher.deployment();
        final Path run = Files.createDirectories(PidFile.directory(deployment));
        final Path logs = Files.createDirectories(deployment.dataDir().resolve("logs"));
        Files.setPosixFilePermissions(
                logs, PosixFilePermissions.fromString("rwx------")); // the edge logs sign-in links
        lock = FileChannel.open(run.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException("lockstep up is already running for " + deployment.dataDir()
                    + ": see lockstep status, or stop it with lockstep down");
        }
        CloseHelper.quietClose(
                () -> pidFile(deployment).write(ProcessHandle.current())); // a full disk must not prevent the start
        stopMarker = run.resolve("stopping");
        Files.deleteIfExists(stopMarker);
        for (final DeployedProcess process : launcher.services()) {
            if (hasSeparateRunner && process.kind() == ProcessKind.RUNNER) {
                continue;
            }
            final List<String> command = Detached.command(launcher.of(process));
            final ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(launcher.workingDirectory().toFile());
            builder.environment().putAll(launcher.environment());
            builder.environment().put(Transition.VARIABLE, stopMarker.toString());
            if (output.isQuiet()) {
                builder.environment().put(FillLog.VARIABLE, "1");
            }
            if (deployment.environment() != Mode.PAPER) { // writing an archive would delay a restart: see wheel.sh
                builder.environment().remove("LOCKSTEP_CLASS_ARCHIVES");
            }
            if (new LocalCell(deployment).running(process).isEmpty()) {
                Files.deleteIfExists(PidFile.of(deployment, process).path());
            }
            children.put(
                    process,
                    new SupervisedProcess(
                            builder,
                            PidFile.of(deployment, process),
                            new LogFile(UpOutput.logFile(deployment, deployment.serviceOf(process)), MAX_LOG_LENGTH),
                            line -> output.echo(launcher.nameOf(process), line),
                            line -> output.event(launcher.nameOf(process), line)));
        }
    }

    static PidFile pidFile(Deployment deployment) {
        return new PidFile(PidFile.directory(deployment).resolve("supervisor"));
    }

    boolean isAnyFailing() {
        return children.values().stream().anyMatch(SupervisedProcess::isFailing);
    }

    /** @return false if no process is left to run */
    boolean poll() {
        children.values().forEach(child -> child.poll(System.nanoTime()));
        return !children.values().stream().allMatch(SupervisedProcess::hasGivenUp);
    }

    @Override
    public void close() throws IOException {
        CloseHelper.quietClose(() -> Files.writeString(stopMarker, ""));
        ProcessKind.stopInOrder(
                children.entrySet(),
                child -> child.getKey().kind(),
                child -> child.getValue().stop());
        lock.close();
    }
}
