package io.lockstep.services;

import io.lockstep.codecs.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A server process with a temporary directory. It can be killed, and restarted with the same data and port. */
public abstract class Server implements AutoCloseable {
    protected static final String LOOPBACK = "127.0.0.1";

    private static final long START_TIMEOUT_SECONDS = 150;

    private final String name;
    private final String readyText;
    private final TempDirectory directory;
    private final int port = freePort();
    private @Nullable Thread shutdownHook;
    private volatile @Nullable Process process;

    /** @param readyText what the server logs when it accepts clients */
    protected Server(String name, String readyText) throws IOException {
        this.name = name;
        this.readyText = readyText;
        directory = new TempDirectory(name);
    }

    /** Returns a free loopback port, which no other test gets. */
    public static int freePort() throws IOException {
        return FreePorts.reserve(1);
    }

    protected abstract List<String> command();

    /** For a server that logs its ready text before it has bound all of its ports. */
    protected boolean isListening() {
        return true;
    }

    public final int port() {
        return port;
    }

    public final Path directory() {
        return directory.path();
    }

    /** Starts the server and waits until it accepts clients. */
    public final void start() throws IOException {
        if (shutdownHook == null) {
            shutdownHook = new Thread(this::discard);
            Runtime.getRuntime().addShutdownHook(shutdownHook);
        }
        final Path log = directory.resolve("server.log");
        final Process started = new ProcessBuilder(command())
                .directory(directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process = started;
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (!Files.readString(log, StandardCharsets.ISO_8859_1).contains(readyText) || !isListening()) {
            if (!started.isAlive() || System.nanoTime() > deadlineNs) {
                kill();
                final String output = Files.readString(log, StandardCharsets.ISO_8859_1);
                throw new IOException(
                        name + " did not start: " + output.substring(Math.max(0, output.length() - 3_000)));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Sends SIGKILL to the server and its child processes, and waits until they have released their resources. */
    public final void kill() {
        final Process running = process;
        if (running != null && running.isAlive()) {
            freeze(running);
            final List<ProcessHandle> children = running.descendants().toList();
            children.forEach(ProcessHandle::destroyForcibly);
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
            // A zombie counts as alive, but has no command any more.
            while (children.stream().anyMatch(child -> child.info().command().isPresent())
                    && System.nanoTime() < deadlineNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
            running.destroyForcibly();
            Programs.awaitExit(running, START_TIMEOUT_SECONDS);
        }
    }

    /** A child that is forked after the others were listed would survive, and keep PostgreSQL from restarting. */
    private static void freeze(Process running) {
        try {
            Programs.run(List.of("sh", "-c", "kill -STOP " + running.pid()), "");
        } catch (IOException _) {
            // it has just exited
        }
    }

    /** Ends the server for good. Its data is about to be deleted. */
    protected void stop() {
        kill();
    }

    protected final boolean terminate(long timeoutSeconds) {
        final Process running = process;
        if (running == null) {
            return true;
        }
        running.destroy();
        return Programs.awaitExit(running, timeoutSeconds);
    }

    private void discard() {
        stop();
        directory.close();
    }

    @Override
    public final void close() {
        discard();
        try {
            if (shutdownHook != null) {
                Runtime.getRuntime().removeShutdownHook(shutdownHook);
            }
        } catch (IllegalStateException _) {
            // the JVM is already shutting down
        }
    }
}
