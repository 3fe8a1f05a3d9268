package io.lockstep.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.commands.json.RecordBinder;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.process.log.LogWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Any JSON, bound to any command, is encoded or rejected with an explanation. */
final class CommandFuzzTest {
    private static final List<Class<?>> TYPES = records(OperatorCommand.class).toList();

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(CommandFuzzTest::records);
    }

    static <E extends MessageEncoderFlyweight> E begin(E encoder) {
        encoder.wrap(new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]), MessageHeaderEncoder.ENCODED_LENGTH);
        return encoder;
    }

    static Stream<byte[]> bodies() {
        return Stream.of(
                        "{'shard': 0, 'side': 'BUY', 'quantity': '0.05', 'price': 60000.5, 'bracketStop': 59000, 'bracketTakeProfit': 61000}",
                        "{'shard': 0, 'side': 'SELL', 'quantity': 1, 'twapDuration': '10min', 'twapSlices': 5, 'expiresAfter': '1h'}",
                        "{'limit': 'DAILY_LOSS_UNITS', 'value': '500 USDT', 'account': 0}",
                        "{'strategy': 'my-own', 'parameter': 'cooldownNs', 'value': '2s'}",
                        "{'instrument': 1, 'brackets': '0:0.4%,50000:0.5%:50'}",
                        "{'id': 7, 'name': 'mine', 'kind': 'momentum', 'shard': 0}",
                        "{'account': 0, 'asset': 'USDT', 'amount': '-1.5', 'reason': 'withdrawal'}")
                .map(json -> json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("bodies")
    @FuzzTest
    void shouldEncodeOrExplain(byte[] json) {
        accepted(json);
    }

    @Test
    void shouldEncodeOrExplainDamagedBodies() {
        final List<byte[]> bodies = bodies().toList();
        assertThat(bodies).allMatch(body -> accepted(body) > 0);
        for (int seed = 0; seed < 2_000; seed++) {
            final Random random = new Random(seed);
            final byte[] json = bodies.get(seed % bodies.size()).clone();
            json[random.nextInt(json.length)] =
                    (byte) (random.nextBoolean() ? '0' + random.nextInt(10) : random.nextInt(256));
            accepted(json);
        }
    }

    /** The number of command types for which the JSON is valid. */
    private static int accepted(byte[] json) {
        int accepted = 0;
        for (final Class<?> type : TYPES) {
            try {
                final ValidCommand valid =
                        new FixedCell().validator().validate((OperatorCommand) RecordBinder.read(type, json));
                valid.inputs().forEach(input -> input.encode(CommandFuzzTest::begin));
                accepted++;
            } catch (InvalidCommandException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
        return accepted;
    }
}
