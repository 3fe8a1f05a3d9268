package io.lockstep.python.calc;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Any bytes from a worker are incomplete, refused, a failure, or 1 to 16 finite numbers. */
final class WorkerResponseFuzzTest {
    private static final long NUMBER = 7;

    private static @Nullable Outcome decode(byte[] bytes, int length) throws ProtocolException {
        return WorkerProtocol.decode(NUMBER, ByteBuffer.wrap(bytes).position(length));
    }

    @FuzzTest
    void anyResponse(byte[] bytes) {
        try {
            final Outcome outcome = decode(bytes, bytes.length);
            if (outcome != null && outcome.kind() == Outcome.Kind.OK) {
                assertThat(outcome.results()).hasSizeBetween(1, 16).allMatch(Double::isFinite);
            }
        } catch (ProtocolException e) {
            assertThat(e).message().isNotEmpty();
        }
    }

    @Test
    void shouldDecodeOnlyWholeResponsesAndSurviveCorruption() throws ProtocolException {
        final Random random = new Random(4);
        for (int i = 0; i < 2_000; i++) {
            final List<Double> results =
                    random.doubles(1 + random.nextInt(16), -1e9, 1e9).boxed().toList();
            final ByteBuffer frame =
                    ByteBuffer.allocate(13 + 8 * results.size()).order(ByteOrder.LITTLE_ENDIAN);
            frame.putInt(frame.capacity() - 4).putLong(NUMBER).put((byte) 0);
            results.forEach(frame::putDouble);
            final byte[] bytes = frame.array();

            assertThat(decode(bytes, bytes.length)).isEqualTo(new Outcome(Outcome.Kind.OK, results, ""));
            assertThat(decode(bytes, random.nextInt(bytes.length))).isNull();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            anyResponse(bytes);
        }
    }
}
