package io.lockstep.marketfiles.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketEvent.Kind;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is packed comes out the same, and damage is noticed. */
final class PackedTest {
    private static final List<SourceInstrument> INSTRUMENTS =
            List.of(new SourceInstrument("A", Market.SPOT), new SourceInstrument("B", Market.UNKNOWN));
    private static final int EVENTS = 20_000;

    private static long amount(Random random) {
        long amount = random.nextLong(1, 100_000);
        for (int zeros = random.nextInt(12); zeros > 0; zeros--) {
            amount *= 10;
        }
        return random.nextInt(20) == 0 ? 0 : amount;
    }

    /** An event of any kind, with values of any size. */
    private static void next(Random random, MarketEvent event, long timeNs) {
        final Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        event.begin(kind, timeNs, random.nextInt(INSTRUMENTS.size()));
        event.setAggressor(Side.NULL_VAL);
        event.setSnapshot(false);
        for (int i = 0; i < kind.fields().size(); i++) {
            event.setValue(i, random.nextInt(8) == 0 ? -amount(random) : amount(random));
        }
        if (kind == Kind.TRADE) {
            event.setAggressor(List.of(Side.NULL_VAL, Side.BUY, Side.SELL).get(random.nextInt(3)));
        } else if (kind == Kind.DEPTH) {
            event.setSnapshot(random.nextBoolean());
            for (int levels = random.nextInt(30); levels > 0; levels--) {
                event.depthLevel(random.nextBoolean() ? Side.BUY : Side.SELL, amount(random), amount(random));
            }
        }
    }

    private static List<String> write(long seed, ByteArrayOutputStream bytes) throws IOException {
        final Random random = new Random(seed);
        final BlockOutput out = new BlockOutput(bytes, INSTRUMENTS.size());
        final EventText text = new EventText(INSTRUMENTS);
        final MarketEvent event = new MarketEvent();
        final List<String> lines = new ArrayList<>();
        long timeNs = 1_700_000_000_000_000_000L;
        for (int i = 0; i < EVENTS; i++) {
            next(random, event, timeNs);
            out.write(event);
            event.tell(text);
            lines.add(text.toString());
            timeNs += random.nextInt(3) * (random.nextInt(100) == 0 ? 1 : 1_000_000L);
        }
        out.finish();
        return lines;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldUnpackWhatWasPacked(long seed) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final List<String> expected = write(seed, bytes);
        final BlockInput in = new BlockInput(new ByteArrayInputStream(bytes.toByteArray()), INSTRUMENTS.size());
        final EventText text = new EventText(INSTRUMENTS);
        final MarketEvent event = new MarketEvent();
        final List<String> lines = new ArrayList<>();
        while (in.next(event)) {
            event.tell(text);
            lines.add(text.toString());
        }
        assertThat(lines).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNoticeDamage(long seed) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write(1, bytes);
        final Random random = new Random(seed);
        final byte[] damaged = bytes.toByteArray();
        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
        final byte[] cut = java.util.Arrays.copyOf(bytes.toByteArray(), random.nextInt(damaged.length));
        for (final byte[] wrong : List.of(damaged, cut)) {
            final BlockInput in = new BlockInput(new ByteArrayInputStream(wrong), INSTRUMENTS.size());
            final MarketEvent event = new MarketEvent();
            assertThatThrownBy(() -> {
                        while (in.next(event)) {
                            assertThat(event.levels()).isNotNegative();
                        }
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageMatching("the file is corrupt.*|the file is truncated");
        }
    }
}
