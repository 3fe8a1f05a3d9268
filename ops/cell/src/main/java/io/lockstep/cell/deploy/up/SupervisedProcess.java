package io.lockstep.cell.deploy.up;

import io.lockstep.codecs.FileErrors;
import io.lockstep.process.supervision.LogFile;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.process.supervision.ProcessSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A child process that is restarted, with back-off, whenever it exits. */
final class SupervisedProcess implements ProcessSupervisor.Child {
    private static final int INVALID_SETTINGS = 2;
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    /** The exit codes after SIGTERM and SIGINT: a requested restart is no failure. */
    private static final Set<Integer> STOPPED_ON_REQUEST = Set.of(143, 130);

    private final ProcessSupervisor supervisor = new ProcessSupervisor(this, MAX_DELAY);
    private final ProcessBuilder command;
    private final PidFile pidFile;
    private final LogFile log;
    private final Consumer<String> output;
    private final Consumer<String> lines;
    private @Nullable ProcessHandle handle;
    private @Nullable Process child;
    private boolean hasGivenUp;
    private int exits;

    /** Adopts the process if an earlier supervisor has left it running. */
    SupervisedProcess(
            ProcessBuilder command, PidFile pidFile, LogFile log, Consumer<String> output, Consumer<String> lines)
            throws IOException {
        this.command = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.path().toFile()));
        this.pidFile = pidFile;
        this.log = log;
        this.output = output;
        this.lines = lines;
        Files.deleteIfExists(pidFile.stopMarker());
        handle = pidFile.running().orElse(null);
        if (handle != null) {
            lines.accept("is already running, pid " + handle.pid());
        }
    }

    void poll(long nowNs) {
        supervisor.watch(nowNs);
        if (!Files.exists(pidFile.stopMarker())) {
            supervisor.startIfDue(nowNs);
        }
        reportingErrors(() -> log.echo(output));
    }

    private interface FileAction {
        void run() throws IOException;
    }

    /** An error, such as a full disk, must not stop the other processes. */
    private void reportingErrors(FileAction action) {
        try {
            action.run();
        } catch (IOException e) {
            lines.accept("cannot be supervised: " + FileErrors.text(e));
        }
    }

    @Override
    public void start() {
        hasGivenUp = false;
        reportingErrors(() -> {
            final Process started = command.start();
            child = started;
            handle = started.toHandle();
            started.getOutputStream().close();
            lines.accept("started, pid " + started.pid() + ", log in " + log.path());
            pidFile.write(started.toHandle());
        });
    }

    @Override
    public boolean isAlive() {
        return child == null ? handle != null && handle.isAlive() : child.isAlive();
    }

    @Override
    public boolean hasCrashed() {
        return child == null || !STOPPED_ON_REQUEST.contains(child.exitValue());
    }

    @Override
    public void onExit(Duration delay) {
        final int code = child == null ? -1 : child.exitValue();
        handle = null;
        child = null;
        exits++;
        hasGivenUp = code == INVALID_SETTINGS;
        if (hasGivenUp) {
            reportingErrors(() -> Files.writeString(pidFile.stopMarker(), ""));
        }
        final String next = hasGivenUp
                ? ", and is not restarted: correct its settings, then run lockstep process start or up"
                : Files.exists(pidFile.stopMarker())
                        ? ", and stays stopped until lockstep process start"
                        : ", and restarts in " + delay.toSeconds() + " s";
        reportingErrors(() -> log.echo(output));
        lines.accept("exited" + (code < 0 ? "" : " with code " + code) + next);
    }

    /** Whether waiting for its start is futile. */
    boolean isFailing() {
        return hasGivenUp || exits > 1;
    }

    boolean hasGivenUp() {
        return hasGivenUp;
    }

    /** SIGTERM, and SIGKILL after a timeout. */
    void stop() {
        final ProcessHandle running = handle;
        if (running == null) {
            return;
        }
        running.destroy();
        running.onExit()
                .completeOnTimeout(running, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (running.isAlive()) {
            lines.accept("did not stop within " + STOP_TIMEOUT.toSeconds() + " s, and is killed");
            running.destroyForcibly();
        }
        CloseHelper.quietClose(() -> log.echo(output));
        lines.accept("stopped");
    }
}
