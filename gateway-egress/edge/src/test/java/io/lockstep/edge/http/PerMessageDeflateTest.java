package io.lockstep.edge.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PerMessageDeflateTest {
    private static final int MOST = 5_000;

    /** As browsers offer it, and what cannot be done. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "permessage-deflate; client_max_window_bits               | true",
                "permessage-deflate                                       | true",
                "x-other, PerMessage-Deflate ;server_no_context_takeover  | true",
                "permessage-deflate; server_max_window_bits=10            | false",
                "permessage-deflate; server_max_window_bits=10, permessage-deflate | true",
                "x-webkit-deflate-frame                                   | false",
                ";,;=                                                     | false"
            })
    void shouldKnowWhatItCanDo(String offers, boolean isFine) {
        assertThat(PerMessageDeflate.isOffered(List.of(offers))).isEqualTo(isFine);
    }

    @Test
    void shouldUnpackWhatWasPackedAndNameTheRest() {
        final PerMessageDeflate packing = new PerMessageDeflate();
        for (int seed = 0; seed < 500; seed++) {
            final Random random = new Random(seed);
            final byte[] message = new byte[random.nextInt(MOST)];
            for (int i = 0; i < message.length; i++) {
                message[i] = (byte) (seed % 2 == 0 ? random.nextInt() : 'a' + random.nextInt(3));
            }
            final byte[] packed = packing.compress(message);
            assertThat(PerMessageDeflate.decompress(Unpooled.wrappedBuffer(packed), MOST))
                    .isEqualTo(message);
            if (packed.length > 0) {
                packed[random.nextInt(packed.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                assertThat(PerMessageDeflate.decompress(Unpooled.wrappedBuffer(packed), MOST))
                        .hasSizeLessThanOrEqualTo(MOST);
            } catch (Problem e) {
                assertThat(e.type()).isIn(ProblemType.MALFORMED_REQUEST, ProblemType.TOO_LARGE);
            }
        }
    }

    /** A few bytes that would become very many. */
    @Test
    void shouldNotUnpackMoreThanItTakes() {
        final byte[] packed = new PerMessageDeflate().compress(new byte[10_000_000]);
        assertThatThrownBy(() -> PerMessageDeflate.decompress(Unpooled.wrappedBuffer(packed), MOST))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("5000 bytes");
    }
}
