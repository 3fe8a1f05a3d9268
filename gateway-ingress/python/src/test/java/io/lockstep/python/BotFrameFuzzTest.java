package io.lockstep.python;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes from a bot's process give intents, a spec, or an error message. */
final class BotFrameFuzzTest {
    private static byte[] response() {
        final RecordWriter out = new RecordWriter();
        out.put(Protocol.BECAUSE).put(-1).put(Double.doubleToLongBits(0.5)).putText("größe");
        out.put(Protocol.LIMIT).put(1).put(7).put(true).put(20).put(300);
        out.put(Protocol.STEP);
        return out.put(Protocol.EXIT).put(0).put(2).put(99).take();
    }

    private static byte[] spec() {
        final RecordWriter out = new RecordWriter().putText("MeanRSI_2").putText("a.py:3");
        out.putText("").putText(""); // default capital and fees
        out.put(1).putText("BTCUSDT").put(1).put(60).put(5).put(500);
        return out.put(1)
                .putText("fast")
                .put(true)
                .put(1)
                .put(0)
                .put(2)
                .put(1)
                .putText("ema")
                .put(4)
                .take();
    }

    private static BotIntents recorder(List<String> calls) {
        return (BotIntents) Proxy.newProxyInstance(
                BotIntents.class.getClassLoader(), new Class<?>[] {BotIntents.class}, (_, method, arguments) -> {
                    calls.add(method.getName() + Arrays.toString(arguments));
                    return null;
                });
    }

    static Stream<byte[]> inputs() {
        final Random random = new Random(1);
        return IntStream.range(0, 60).mapToObj(i -> {
            final byte[] bytes = i % 2 == 0 ? response() : spec();
            bytes[random.nextInt(bytes.length / Long.BYTES) * Long.BYTES] = (byte) random.nextInt();
            return i % 3 == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
        });
    }

    @Test
    void shouldDeliverOneStepAtATime() throws BotException {
        final List<String> calls = new ArrayList<>();
        final BotResponse response = new BotResponse(response(), false);

        response.deliver(recorder(calls));
        assertThat(calls).containsExactly("because[-1, größe, 0.5]", "limit[1, 7, SELL, 20, 300]");
        response.deliver(recorder(calls));
        assertThat(calls).hasSize(3).endsWith("exit[0, TAKE_PROFIT, 99]");
        assertThat(BotSpec.read(new RecordReader(spec()), Protocol.VERSION).name())
                .isEqualTo("mean-rsi-2");
    }

    @MethodSource("inputs")
    @FuzzTest
    void shouldReportWhatItCannotRead(byte[] input) {
        try {
            new BotResponse(input, false).deliver(recorder(new ArrayList<>()));
        } catch (BotException e) {
            assertThat(e).hasMessageContaining("malformed");
        }
        try {
            assertThat(BotSpec.read(new RecordReader(input), Protocol.VERSION).name())
                    .matches("[a-z][a-z0-9-]{0,31}");
        } catch (BotException e) {
            assertThat(e).hasMessageContaining("malformed");
        }
    }
}
