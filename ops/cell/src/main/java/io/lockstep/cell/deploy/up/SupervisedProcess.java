package io.lockstep.cell.deploy.up;

import io.lockstep.codecs.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A child process that is restarted, with back-off, whenever it exits. */
final class SupervisedProcess {
    private static final int INVALID_SETTINGS = 2;
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    /** The exit codes after SIGTERM and SIGINT: a requested restart is no failure. */
    private static final Set<Integer> STOPPED_ON_REQUEST = Set.of(143, 130);

    private final ProcessBuilder command;
    private final PidFile pidFile;
    private final LogFile log;
    private final Consumer<String> lines;
    private @Nullable ProcessHandle handle;
    private @Nullable Process child;
    private Duration delay = FIRST_DELAY;
    private long startNs = System.nanoTime();
    private boolean hasGivenUp;

    /** Adopts the process if an earlier supervisor has left it running. */
    SupervisedProcess(ProcessBuilder command, PidFile pidFile, LogFile log, Consumer<String> lines) throws IOException {
        this.command = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.path().toFile()));
        this.pidFile = pidFile;
        this.log = log;
        this.lines = lines;
        Files.deleteIfExists(pidFile.stopMarker());
        handle = pidFile.running().orElse(null);
        if (handle != null) {
            lines.accept("is already running, pid " + handle.pid());
        }
    }

    /** An error, such as a full disk, is reported and must not stop the other processes. */
    void poll(long nowNs) {
        try {
            if (handle != null && !(child == null ? handle.isAlive() : child.isAlive())) {
                onExit(nowNs);
            }
            if (handle == null && nowNs - startNs >= 0 && !Files.exists(pidFile.stopMarker())) {
                hasGivenUp = false;
                startNs = nowNs + MAX_DELAY.toNanos(); // in case the start fails
                start(nowNs);
            }
            log.echo(lines);
        } catch (IOException e) {
            lines.accept("cannot be supervised: " + FileErrors.text(e));
        }
    }

    private void start(long nowNs) throws IOException {
        final Process started = command.start();
        startNs = nowNs;
        child = started;
        handle = started.toHandle();
        started.getOutputStream().close();
        lines.accept("started, pid " + started.pid() + ", log in " + log.path());
        pidFile.write(started.toHandle());
    }

    private void onExit(long nowNs) throws IOException {
        final int code = child == null ? -1 : child.exitValue();
        handle = null;
        child = null;
        if (STOPPED_ON_REQUEST.contains(code) || nowNs - startNs > MAX_DELAY.toNanos()) {
            delay = FIRST_DELAY;
        }
        hasGivenUp = code == INVALID_SETTINGS;
        startNs = nowNs + delay.toNanos();
        if (hasGivenUp) {
            Files.writeString(pidFile.stopMarker(), "");
        }
        final String next = hasGivenUp
                ? ", and is not restarted: correct its settings, then run ./lockstep process start or up"
                : Files.exists(pidFile.stopMarker())
                        ? ", and stays stopped until ./lockstep process start"
                        : ", and restarts in " + delay.toSeconds() + " s";
        delay = Collections.min(List.of(delay.multipliedBy(2), MAX_DELAY));
        log.echo(lines);
        lines.accept("exited" + (code < 0 ? "" : " with code " + code) + next);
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
        CloseHelper.quietClose(() -> log.echo(lines));
        lines.accept("stopped");
    }
}
