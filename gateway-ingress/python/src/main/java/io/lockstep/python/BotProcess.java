package io.lockstep.python;

import io.lockstep.codecs.Release;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A bot in a Python process. Requests and responses alternate, on one thread at a time; any thread may close it. Python enforces the
 * timeout of callbacks itself, and exits when this process dies.
 */
public final class BotProcess implements AutoCloseable {
    /** Instead of a file: the Unix domain socket on which a running Python program, such as a notebook, serves a bot. */
    private static final String SOCKET_PREFIX = "socket:";

    /** The exit code after SIGVTALRM, with which Python's watchdog ends a loop in native code. */
    private static final int CPU_TIMEOUT_EXIT = 128 + 26;

    private static final int EXIT_TIMEOUT_SECONDS = 5;

    private final Path file;
    private final InputStream in;
    private final OutputStream out;
    private final Closeable connection;
    private final @Nullable Process child;
    private final BotSpec spec;
    private final ResponseSpinner spinner = new ResponseSpinner();

    private BotProcess(Path file, InputStream in, OutputStream out, Closeable connection, @Nullable Process child)
            throws BotException {
        this.file = file;
        this.in = in;
        this.out = out;
        this.connection = connection;
        this.child = child;
        try {
            spec = readGreeting(new RecordReader(readFrame().records()));
        } catch (BotException e) {
            close();
            throw e;
        }
    }

    /** @param file {@code FILE.py}, or {@code FILE.py:CLASS} to select one of several bots */
    public static BotProcess start(Path file) throws BotException {
        return start(file, (Path) null);
    }

    public static BotProcess start(Path file, @Nullable Path freqtradeConfig) throws BotException {
        final String config = freqtradeConfig == null ? "" : freqtradeConfig.toString();
        return file.toString().startsWith(SOCKET_PREFIX)
                ? connect(file)
                : start(file, Python.command("lockstep.runtime.child", file.toString(), config));
    }

    /** Starts a bot with its project as the working directory, as a runner does. */
    public static BotProcess startIn(Path project, String entry, @Nullable Path freqtradeConfig) throws BotException {
        return startIn(project, entry, freqtradeConfig, Confinement.NONE);
    }

    public static BotProcess startIn(
            Path project, String entry, @Nullable Path freqtradeConfig, Confinement confinement) throws BotException {
        final String config =
                freqtradeConfig == null ? "" : freqtradeConfig.toAbsolutePath().toString();
        final ProcessBuilder command = Python.command("lockstep.runtime.child", "./" + entry, config);
        if (Python.interpreter().contains("/")) {
            command.command()
                    .set(0, Path.of(Python.interpreter()).toAbsolutePath().toString());
        }
        confinement.apply(command.directory(project.toFile()));
        return start(Path.of(entry), command);
    }

    static BotProcess start(Path file, ProcessBuilder command) throws BotException {
        final Process child = Python.start(command);
        return new BotProcess(file, child.getInputStream(), child.getOutputStream(), child::destroyForcibly, child);
    }

    private static BotProcess connect(Path address) throws BotException {
        final SocketChannel socket;
        try {
            socket = SocketChannel.open(
                    UnixDomainSocketAddress.of(address.toString().substring(SOCKET_PREFIX.length())));
        } catch (IOException e) {
            throw new BotException("cannot connect to the bot at " + address + ": " + e.getMessage(), e);
        }
        final InputStream in = new BufferedInputStream(Channels.newInputStream(socket));
        return new BotProcess(address, in, Channels.newOutputStream(socket), socket, null);
    }

    private BotSpec readGreeting(RecordReader greeting) throws BotException {
        final long protocol = greeting.word();
        final String version = greeting.text();
        final String folder = greeting.text();
        if (protocol < Protocol.FIRST_VERSION || protocol > Protocol.VERSION) {
            throw new BotException(importLocation() + ": version mismatch: the Python package in " + folder + " is "
                    + version + " (protocol " + protocol + "), but the engine is " + Release.VERSION + " (protocol "
                    + Protocol.VERSION + "): install the engine's wheel, or uninstall the package");
        }
        return BotSpec.read(greeting, (int) protocol);
    }

    private String importLocation() {
        final String source = file.toString().replaceFirst(":\\w+$", "");
        try {
            final List<String> lines = Files.readAllLines(Path.of(source), StandardCharsets.ISO_8859_1);
            final int index = IntStream.range(0, lines.size())
                    .filter(i -> lines.get(i).matches("\\s*(from|import) +lockstep\\b.*"))
                    .findFirst()
                    .orElse(0);
            return source + ":" + (index + 1);
        } catch (IOException e) {
            return source;
        }
    }

    public BotSpec spec() {
        return spec;
    }

    /** Sends a request of {@link BotEvents}, waits for the response, and passes on its intents. */
    public void call(byte[] request, BotIntents intents) throws BotException {
        send(request);
        try {
            spinner.await(in);
        } catch (IOException e) {
            throw died(e);
        }
        receive().deliver(intents);
    }

    /** Must be followed by {@link #receive}. */
    public void send(byte[] request) throws BotException {
        final ByteBuffer frame =
                ByteBuffer.allocate(Protocol.HEADER_BYTES + request.length).order(ByteOrder.LITTLE_ENDIAN);
        try {
            out.write(frame.putInt(request.length)
                    .putInt(Protocol.OK)
                    .put(request)
                    .array());
            out.flush();
        } catch (IOException e) {
            throw died(e);
        }
    }

    public BotResponse receive() throws BotException {
        final Frame frame = readFrame();
        return new BotResponse(frame.records(), frame.status() == Protocol.NEEDS_VIEW);
    }

    /** For the requests whose response has no intents. */
    RecordReader query(RecordWriter request) throws BotException {
        send(request.toArray());
        return new RecordReader(readFrame().records());
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Frame(int status, byte[] records) {}

    private Frame readFrame() throws BotException {
        final ByteBuffer header = ByteBuffer.wrap(read(Protocol.HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        final int length = header.getInt();
        final int status = header.getInt();
        if (length < 0 || length > Protocol.MAX_FRAME_BYTES || status < Protocol.OK || status > Protocol.ERROR) {
            throw BotException.malformed("a frame has the length " + length + " and the status " + status);
        }
        final byte[] records = read(length);
        if (status == Protocol.ERROR) {
            throw new BotException(new RecordReader(records).text());
        }
        return new Frame(status, records);
    }

    private byte[] read(int length) throws BotException {
        final byte[] bytes = new byte[length];
        try {
            if (in.readNBytes(bytes, 0, length) < length) {
                throw new EOFException();
            }
        } catch (IOException e) {
            throw died(e);
        }
        return bytes;
    }

    private BotException died(IOException cause) {
        if (child == null || !awaitExit(child)) {
            return new BotException(file + ": the bot has closed its connection", cause);
        }
        return new BotException(
                child.exitValue() == CPU_TIMEOUT_EXIT
                        ? file
                                + ": a callback did not return within its timeout, at the line shown above: end the loop,"
                                + " or raise timeout in the class"
                        : file + ": Python exited with code " + child.exitValue()
                                + "; its last output may name the cause",
                cause);
    }

    private static boolean awaitExit(Process process) {
        try {
            return process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Returns the bot's warnings.
     *
     * @throws BotException if one of its signal columns depends on the future
     */
    public List<String> endBacktest() throws BotException {
        if (spec.isFirstProtocol()) {
            return List.of();
        }
        return query(new RecordWriter().put(Protocol.END)).texts("the number of warnings", Integer.MAX_VALUE);
    }

    /** Lets an idle bot exit normally, so that its open files are flushed, and then closes it. */
    public void finish() {
        try {
            out.close();
        } catch (IOException e) {
            // It has exited already.
        }
        if (child != null) {
            awaitExit(child);
        }
        close();
    }

    /** Kills the process. A call that is waiting on another thread fails. */
    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            // The other end has closed it already.
        }
    }
}
