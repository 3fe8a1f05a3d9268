package io.lockstep.statemachine.recorded;

import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.LogInputs;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes down what engines are given, each input before the engine has it, and now and then what the engine came to: its
 * hash, seldom its snapshot. RecordedInputsTest gives the same to engines of its own build.
 */
public final class InputRecorder implements LogInputs, AutoCloseable {
    private static final int INPUTS_PER_HASH = 32;

    private final DataOutputStream out;
    private final int inputsPerSnapshot;
    private @Nullable EngineHost engine;
    private long position;
    private long timeNs;
    private long inputs;

    /** @param inputsPerSnapshot after so many an engine's snapshot is written as well */
    public InputRecorder(Path file, int inputsPerSnapshot) throws IOException {
        out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)));
        this.inputsPerSnapshot = inputsPerSnapshot;
    }

    /**
     * An engine that knows nothing yet gets the inputs that follow.
     *
     * @param name of these inputs, for people
     */
    public InputRecorder begin(String name, EngineHost to) {
        end();
        write(() -> {
            out.writeByte(Entry.BEGIN.ordinal());
            bytes(name.getBytes(StandardCharsets.UTF_8));
        });
        position = 0;
        timeNs = 0;
        inputs = 0;
        engine = to;
        return this;
    }

    /** Another engine, which knows what the one before knew, gets the rest. */
    public InputRecorder continueWith(EngineHost to) {
        engine = to;
        return this;
    }

    @Override
    public void onMessage(
            long newPosition, long newTimeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        final EngineHost to = record(Entry.MESSAGE, newPosition, newTimeNs, () -> {
            number(sessionId);
            bytes(message);
        });
        to.onMessage(newPosition, newTimeNs, sessionId, buffer, offset, length);
    }

    @Override
    public void onSessionOpened(long newPosition, long newTimeNs, long sessionId, byte[] encodedPrincipal) {
        final EngineHost to = record(Entry.SESSION_OPENED, newPosition, newTimeNs, () -> {
            number(sessionId);
            bytes(encodedPrincipal);
        });
        to.onSessionOpened(newPosition, newTimeNs, sessionId, encodedPrincipal);
    }

    @Override
    public void onSessionClosed(long newPosition, long newTimeNs, long sessionId) {
        record(Entry.SESSION_CLOSED, newPosition, newTimeNs, () -> number(sessionId))
                .onSessionClosed(newPosition, newTimeNs, sessionId);
    }

    @Override
    public void onTimer(long newPosition, long newTimeNs) {
        record(Entry.TIMER, newPosition, newTimeNs, () -> {}).onTimer(newPosition, newTimeNs);
    }

    @Override
    public void onNewTerm(int leaderMemberId, int newestLevel) {
        write(() -> {
            out.writeByte(Entry.NEW_TERM.ordinal());
            number(leaderMemberId);
            number(newestLevel);
        });
        engine().onNewTerm(leaderMemberId, newestLevel);
    }

    private EngineHost engine() {
        if (engine == null) {
            throw new IllegalStateException("internal error: the input recorder is used before an engine has started");
        }
        return engine;
    }

    /** @return who gets it now */
    private EngineHost record(Entry entry, long newPosition, long newTimeNs, Writing rest) {
        if (inputs > 0 && inputs % INPUTS_PER_HASH == 0) {
            writeHash(engine());
        }
        if (inputs > 0 && inputs % inputsPerSnapshot == 0) {
            writeSnapshot(engine());
        }
        write(() -> {
            out.writeByte(entry.ordinal());
            number(newPosition - position);
            number(newTimeNs - timeNs);
            rest.run();
        });
        position = newPosition;
        timeNs = newTimeNs;
        inputs++;
        return engine();
    }

    private void writeHash(EngineHost of) {
        write(() -> {
            out.writeByte(Entry.HASH.ordinal());
            out.writeLong(of.hash());
        });
    }

    private void writeSnapshot(EngineHost of) {
        final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotWriter.write(of, true, (buffer, offset, length) -> {
            final byte[] piece = new byte[length];
            buffer.getBytes(offset, piece);
            snapshot.writeBytes(piece);
        });
        write(() -> {
            out.writeByte(Entry.SNAPSHOT.ordinal());
            bytes(snapshot.toByteArray());
        });
    }

    private void bytes(byte[] bytes) throws IOException {
        number(bytes.length);
        out.write(bytes);
    }

    /** Small ones are short, also those below zero. */
    private void number(long value) throws IOException {
        long left = (value << 1) ^ (value >> (Long.SIZE - 1));
        while ((left & ~0x7FL) != 0) {
            out.writeByte((int) (left & 0x7F) | 0x80);
            left >>>= 7;
        }
        out.writeByte((int) left);
    }

    /** Writes something; where that fails nobody could go on. */
    @FunctionalInterface
    private interface Writing {
        void run() throws IOException;
    }

    private static void write(Writing writing) {
        try {
            writing.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void end() {
        if (engine != null) {
            writeHash(engine);
        }
    }

    @Override
    public void close() throws IOException {
        end();
        out.close();
    }
}
