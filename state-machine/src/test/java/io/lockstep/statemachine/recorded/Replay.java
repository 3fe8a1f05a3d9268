package io.lockstep.statemachine.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.story.Restores;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.InputText;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.statemachine.wire.SnapshotReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Gives engines of this build what {@link InputRecorder} has written, and compares what they come to. An engine that comes
 * to a recorded snapshot is replaced by one that was restored from it.
 */
final class Replay {
    private static final int INPUTS_PER_COMPARISON = 499;

    private final StrategyFactory strategies;

    /** Inputs and answers since the last hash, to be shown where the next one differs. */
    private final List<Supplier<String>> latest = new ArrayList<>();

    private String name = "";
    private EngineHost engine;
    private long position;
    private long timeNs;
    private int inputs;
    private int snapshots;

    Replay(StrategyFactory strategies) {
        this.strategies = strategies;
        engine = newEngine();
    }

    private EngineHost newEngine() {
        return new EngineHost(strategies, this::onOutput, new HashGuard(-1), (at, atNs, hash) -> {})
                .checkInvariants(true);
    }

    int inputs() {
        return inputs;
    }

    int snapshots() {
        return snapshots;
    }

    /** @throws AssertionError with the latest inputs and answers, where an engine comes to something else */
    void run(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
            for (int code = in.read(); code >= 0; code = in.read()) {
                carryOut(Entry.of(code), in);
            }
        }
    }

    private void carryOut(Entry entry, DataInputStream in) throws IOException {
        switch (entry) {
            case BEGIN -> {
                name = new String(bytes(in), StandardCharsets.UTF_8);
                engine = newEngine();
                position = 0;
                timeNs = 0;
                latest.clear();
            }
            case HASH -> compare(in.readLong());
            case SNAPSHOT -> restore(new UnsafeBuffer(bytes(in)));
            case NEW_TERM -> engine.onNewTerm((int) number(in), (int) number(in));
            default -> {
                position += number(in);
                timeNs += number(in);
                inputs++;
                apply(entry, in);
                if (inputs % INPUTS_PER_COMPARISON == 0) {
                    assertThat(Restores.differences(engine, strategies))
                            .as("%s: %s", name, Restores.REMEDY)
                            .isEmpty();
                }
            }
        }
    }

    private void apply(Entry entry, DataInputStream in) throws IOException {
        if (entry == Entry.TIMER) {
            latest.add(() -> "time");
            engine.onTimer(position, timeNs);
            return;
        }
        final long session = number(in);
        if (entry == Entry.SESSION_CLOSED) {
            latest.add(() -> "session " + session + " closed");
            engine.onSessionClosed(position, timeNs, session);
            return;
        }
        final byte[] bytes = bytes(in);
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        if (entry == Entry.SESSION_OPENED) {
            latest.add(() -> "session " + session + " opened");
            engine.onSessionOpened(position, timeNs, session, bytes);
        } else {
            latest.add(() -> new InputText(names()).of(buffer, 0, bytes.length).text());
            engine.onMessage(position, timeNs, session, buffer, 0, bytes.length);
        }
    }

    private void onOutput(long session, DirectBuffer buffer, int offset, int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        latest.add(() -> "    > " + new OutputText(names()).of(copy, 0).text());
    }

    private Names names() {
        return new Names(engine.state());
    }

    private void compare(long hash) {
        if (engine.hash() != hash) {
            fail(
                    "%s: this build answers one of these inputs otherwise than the one that recorded them did:%n%s",
                    name, latest.stream().map(Supplier::get).collect(Collectors.joining("\n")));
        }
        latest.clear();
    }

    private void restore(UnsafeBuffer snapshot) {
        final EngineHost restored = newEngine();
        final SnapshotReader reader = new SnapshotReader(restored);
        reader.read(snapshot, 0, snapshot.capacity());
        assertThat(reader.isComplete()).as("%s: the snapshot is whole", name).isTrue();
        assertThat(restored.hash()).isEqualTo(engine.hash());
        engine = restored;
        snapshots++;
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        return in.readNBytes(Math.toIntExact(number(in)));
    }

    private static long number(DataInputStream in) throws IOException {
        long value = 0;
        int shift = 0;
        int next;
        do {
            next = in.readUnsignedByte();
            value |= (next & 0x7FL) << shift;
            shift += 7;
        } while (next > 0x7F);
        return (value >>> 1) ^ -(value & 1);
    }
}
