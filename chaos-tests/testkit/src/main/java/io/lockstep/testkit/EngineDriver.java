package io.lockstep.testkit;

import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * One engine, with a log in place of a cluster: sessions, sequence numbers, position and time. Each input is applied at once, on the
 * caller's thread. Messages and timers allocate nothing, unless they are {@linkplain #intercept intercepted}.
 */
public final class EngineDriver implements InputLog {
    public static final long START_NS = 1_700_000_000_000_000_000L;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int MAX_SOURCES = 16;
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final StrategyFactory strategies;
    private final OutputSink outputs;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * 1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OriginEncoder origin = new OriginEncoder();
    private final long[] sequences = new long[MAX_SOURCES];
    private final int[] sourceByRole = new int[Role.values().length];
    private EngineHost host;
    private @Nullable Consumer<LoggedInput> interceptor;
    private boolean checksInvariants;
    private boolean requestsAck;
    private boolean requestsResult;
    private int entryLength = 1;
    private int lastBodyLength;
    private long lastSessionId;
    private long position;
    private long timeNs = START_NS;

    public EngineDriver(StrategyFactory strategies, OutputSink outputs) {
        this.strategies = strategies;
        this.outputs = outputs;
        host = newHost(strategies, outputs);
        Arrays.fill(sourceByRole, -1);
    }

    /** An empty engine that compares its hashes with no other member. */
    public static EngineHost newHost(StrategyFactory strategies, OutputSink outputs) {
        return new EngineHost(strategies, outputs, new HashGuard(-1), (_, _, _) -> {});
    }

    public static UnsafeBuffer copy(DirectBuffer source, int offset, int length) {
        final byte[] bytes = new byte[length];
        source.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    /** Begins the first term, which sets the behaviour level. A term is not an entry, and is not intercepted. */
    public EngineDriver start(int level) {
        host.onNewTerm(0, level);
        return this;
    }

    /** Checks the engine's invariants after each input, also after a restore. */
    public EngineDriver checkInvariants() {
        checksInvariants = true;
        host.checkInvariants(true);
        return this;
    }

    /** Sets how far each entry advances the position. Checkpoints contain the position, so this changes the hash. */
    public EngineDriver entryLength(int length) {
        entryLength = length;
        return this;
    }

    /** Sets the flags of the messages that {@link #send} numbers. */
    public EngineDriver request(boolean ack, boolean result) {
        requestsAck = ack;
        requestsResult = result;
        return this;
    }

    /** Passes each entry to the consumer instead of the engine. The consumer decides whether to apply it to {@link #host}. */
    public void intercept(Consumer<LoggedInput> consumer) {
        interceptor = consumer;
    }

    /** The current engine, which {@link #restore} replaces. */
    public EngineHost host() {
        return host;
    }

    public EngineState state() {
        return host.state();
    }

    @Override
    public long timeNs() {
        return timeNs;
    }

    /** Sets the time of the next entries. */
    public EngineDriver at(long newTimeNs) {
        timeNs = newTimeNs;
        return this;
    }

    public EngineDriver advance(long durationNs) {
        return at(timeNs + durationNs);
    }

    public long position() {
        return position;
    }

    public long nextPosition() {
        position += entryLength;
        return position;
    }

    public long nextSequence(int source) {
        return ++sequences[source];
    }

    public long lastSessionId() {
        return lastSessionId;
    }

    /** Opens the next session, for a principal such as {@code FEED:feed}, and returns its id. */
    public long openSession(String principal) {
        openSession(lastSessionId + 1, principal);
        return lastSessionId;
    }

    public void openSession(long id, String principal) {
        lastSessionId = Math.max(lastSessionId, id);
        append(LoggedInput.Kind.SESSION_OPENED, id, new UnsafeBuffer(principal.getBytes(StandardCharsets.US_ASCII)));
    }

    public void closeSession(long id) {
        append(LoggedInput.Kind.SESSION_CLOSED, id, EMPTY);
    }

    /** Connects each principal as the next session, with that id as its source and writer. */
    public void connect(String... principals) {
        for (final String principal : principals) {
            connect((int) lastSessionId + 1, principal, lastSessionId + 1);
        }
    }

    /** Opens a session for the source with the same id. The first source of a role sends that role's messages. */
    public void connect(int source, String principal, long writerId) {
        final int role =
                Role.valueOf(principal.substring(0, principal.indexOf(':'))).ordinal();
        if (sourceByRole[role] < 0) {
            sourceByRole[role] = source;
        }
        openSession(source, principal);
        put(source, begin(new SourceHelloEncoder()).sourceId(source).writerId(writerId));
    }

    /** Wraps the encoder around a message whose fields are 0. */
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        header.wrap(buffer, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, HEADER);
        buffer.setMemory(HEADER, Math.max(encoder.sbeBlockLength(), lastBodyLength), (byte) 0);
        return encoder;
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(Role role, E encoder) {
        return begin(encoder);
    }

    @Override
    public void send(Role role, MessageEncoderFlyweight message) {
        send(sourceByRole[role.ordinal()], message);
    }

    /** Appends the message as the next input of a connected source. */
    public void send(int source, MessageEncoderFlyweight message) {
        origin.wrap(buffer, HEADER).sourceId(source).sequence(nextSequence(source));
        origin.flags().clear().ackRequested(requestsAck).resultRequested(requestsResult);
        put(source, message);
    }

    /** Appends a message from {@link #begin} that has no sequence number. */
    public void put(long sessionId, MessageEncoderFlyweight message) {
        lastBodyLength = message.encodedLength();
        put(sessionId, buffer, 0, HEADER + lastBodyLength);
    }

    /** Appends these bytes unchanged. */
    public void put(long sessionId, DirectBuffer message, int offset, int length) {
        if (interceptor == null) {
            host.onMessage(nextPosition(), timeNs, sessionId, message, offset, length);
        } else {
            append(LoggedInput.Kind.MESSAGE, sessionId, copy(message, offset, length));
        }
    }

    /** Appends the cluster's timer entry, which carries only the time. */
    public void tick() {
        if (interceptor == null) {
            host.onTimer(nextPosition(), timeNs);
        } else {
            append(LoggedInput.Kind.TIMER, 0, EMPTY);
        }
    }

    @Override
    public void settle() {}

    private void append(LoggedInput.Kind kind, long sessionId, DirectBuffer data) {
        final LoggedInput entry = new LoggedInput(kind, nextPosition(), timeNs, sessionId, data);
        if (interceptor == null) {
            entry.applyTo(host);
        } else {
            interceptor.accept(entry);
        }
    }

    public List<UnsafeBuffer> snapshot() {
        final List<UnsafeBuffer> rows = new ArrayList<>();
        SnapshotWriter.write(host, false, (row, offset, length) -> rows.add(copy(row, offset, length)));
        return rows;
    }

    /** Continues the log in a new engine that has loaded the snapshot. */
    public void restore(List<UnsafeBuffer> snapshot) {
        host = newHost(strategies, outputs).checkInvariants(checksInvariants);
        final SnapshotReader reader = new SnapshotReader(host);
        snapshot.forEach(row -> reader.read(row, 0, row.capacity()));
        if (!reader.isComplete()) {
            throw new IllegalStateException("the snapshot is incomplete");
        }
    }

    public void restart() {
        restore(snapshot());
    }
}
