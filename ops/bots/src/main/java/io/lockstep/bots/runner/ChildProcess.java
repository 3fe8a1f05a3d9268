package io.lockstep.bots.runner;

import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Prepares, starts and awaits a bot's process on a thread of its own. */
final class ChildProcess implements Child {
    /** A process that the bot left behind could keep the pipe open. */
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(1);

    private static final int SIGNAL_BASE = 128;
    private static final String ERROR_PREFIX = "lockstep bot run: ";

    private final Thread thread;
    private volatile @Nullable Process process;
    private volatile @Nullable String exit;
    private boolean isCancelled;

    /** @param preparation may block, for example to download the package */
    ChildProcess(Callable<ProcessBuilder> preparation, Path pidFile, BotLog log) {
        thread = Thread.ofVirtual().name("bot").unstarted(() -> exit = run(preparation, pidFile, log));
        thread.start();
    }

    private String run(Callable<ProcessBuilder> preparation, Path pidFile, BotLog log) {
        try {
            final long startMicros = log.lastMicros();
            final Process started = start(preparation.call(), pidFile);
            final Thread reader =
                    Thread.ofPlatform().daemon().start(() -> log.copy(started.inputReader(StandardCharsets.UTF_8)));
            final int code = started.waitFor();
            reader.join(OUTPUT_TIMEOUT);
            Files.deleteIfExists(pidFile);
            return code > SIGNAL_BASE
                    ? "ended by signal " + (code - SIGNAL_BASE)
                    : "exit code " + code + lastError(log, startMicros);
        } catch (Exception e) {
            kill();
            return e.getClass() == IOException.class || e.getCause() instanceof IOException
                    ? String.valueOf(e.getMessage())
                    : e.toString();
        }
    }

    /** A colon and the error with which the bot's host has ended; empty if it printed none. */
    private static String lastError(BotLog log, long afterMicros) {
        return log.after(afterMicros, Integer.MAX_VALUE).reversed().stream()
                .map(BotLogLine::text)
                .filter(text -> text.startsWith(ERROR_PREFIX))
                .findFirst()
                .map(text -> ": " + text.substring(ERROR_PREFIX.length()))
                .orElse("");
    }

    private synchronized Process start(ProcessBuilder builder, Path pidFile) throws IOException {
        if (isCancelled) {
            throw new IOException("cancelled before it started");
        }
        final Process started = builder.redirectErrorStream(true).start();
        process = started;
        started.getOutputStream().close();
        new PidFile(pidFile).write(started.toHandle());
        return started;
    }

    /** Kills the process that a killed runner has left, which nothing else would stop or upgrade. */
    static void killOrphan(Path pidFile) throws IOException {
        new PidFile(pidFile).running().ifPresent(ChildProcess::killTree);
        Files.deleteIfExists(pidFile);
    }

    private static void killTree(ProcessHandle handle) {
        final List<ProcessHandle> descendants = handle.descendants().toList();
        handle.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public boolean isRunning() {
        return process != null;
    }

    @Override
    public @Nullable String exit() {
        return exit;
    }

    /** It signals the handle, because Process.destroy would also close the pipe, and lose the last lines. */
    @Override
    public synchronized void terminate() {
        isCancelled = true;
        final Process started = process;
        if (started != null) {
            started.toHandle().destroy();
        } else {
            thread.interrupt();
        }
    }

    @Override
    public void kill() {
        final Process started = process;
        if (started != null) {
            killTree(started.toHandle());
        }
    }
}
