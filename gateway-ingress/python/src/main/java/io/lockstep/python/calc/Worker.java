package io.lockstep.python.calc;

import io.lockstep.codecs.Unit;
import io.lockstep.python.Python;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** One Python process, connected by a Unix domain socket. Used by one thread; an interrupt ends every wait. */
final class Worker implements AutoCloseable {
    /** Importing a model's libraries can take this long. */
    private static final long START_NS = TimeUnit.MINUTES.toNanos(5);

    /** The worker interrupts its own function at the time limit, and reports the line. It is killed if that does not happen. */
    private static final long KILL_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long LIVENESS_CHECK_MS = 100;

    private final Process process;
    private final Selector selector;
    private final SocketChannel socket;
    private final ByteBuffer received = ByteBuffer.allocate(WorkerProtocol.MAX_RESPONSE_BYTES);
    private long lastNumber;

    private Worker(Process process, Selector selector, SocketChannel socket) {
        this.process = process;
        this.selector = selector;
        this.socket = socket;
    }

    /** @throws IOException with the line in the user's file, if that cannot be loaded */
    static Worker start(Path file) throws IOException {
        final Path directory = Files.createTempDirectory("lockstep-calc-"); // only its owner can connect
        final Path address = directory.resolve("socket");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(address)).configureBlocking(false);
            final Process process = Python.command("lockstep.worker", file.toString(), address.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD) // the worker prints to standard error
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            return connect(file, process, server);
        } finally {
            Files.deleteIfExists(address);
            Files.delete(directory);
        }
    }

    private static Worker connect(Path file, Process process, ServerSocketChannel server) throws IOException {
        final long deadlineNs = System.nanoTime() + START_NS;
        final Selector selector = Selector.open();
        SocketChannel socket = null;
        try {
            server.register(selector, SelectionKey.OP_ACCEPT);
            for (socket = server.accept(); socket == null; socket = server.accept()) {
                if (!process.isAlive()) {
                    throw new EOFException();
                }
                await(selector, deadlineNs);
            }
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            final Worker worker = new Worker(process, selector, socket);
            final Outcome greeting = worker.receive(0, deadlineNs);
            if (greeting.kind() != Outcome.Kind.OK) {
                throw new IOException(greeting.problem());
            }
            return worker;
        } catch (IOException e) {
            process.destroyForcibly();
            CloseHelper.quietCloseAll(socket, selector);
            throw e instanceof EOFException
                    ? new IOException("the worker exited while it loaded " + file + ": see its output", e)
                    : e;
        }
    }

    private static void await(Selector selector, long deadlineNs) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        } else if (System.nanoTime() - deadlineNs > 0) {
            throw new SocketTimeoutException("the worker did not respond in time");
        }
        selector.select(_ -> {}, LIVENESS_CHECK_MS);
    }

    private Outcome receive(long number, long deadlineNs) throws IOException {
        received.clear();
        while (true) {
            await(selector, deadlineNs);
            if (socket.read(received) < 0) {
                throw new EOFException();
            }
            final Outcome outcome = WorkerProtocol.decode(number, received);
            if (outcome != null) {
                return outcome;
            }
        }
    }

    /** Closes the worker if it cannot be used again. */
    Outcome call(CalculationRequest request, long limitNs) {
        final String subject = "worker " + process.pid();
        try {
            socket.write(WorkerProtocol.encode(
                    ++lastNumber, request, limitNs)); // far smaller than the socket's empty buffer
            return receive(lastNumber, System.nanoTime() + limitNs + KILL_GRACE_NS);
        } catch (IOException e) {
            close();
            return switch (e) {
                case SocketTimeoutException _ ->
                    Outcome.failure(
                            Outcome.Kind.HUNG,
                            subject + " did not respond within " + Unit.NANOSECONDS.format(limitNs)
                                    + ", and was killed");
                case ProtocolException _ ->
                    Outcome.failure(Outcome.Kind.INVALID, subject + " sent " + e.getMessage() + ", and was killed");
                default -> Outcome.failure(Outcome.Kind.CRASHED, subject + " died");
            };
        }
    }

    boolean isUsable() {
        return socket.isOpen() && process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        CloseHelper.quietCloseAll(socket, selector);
    }
}
