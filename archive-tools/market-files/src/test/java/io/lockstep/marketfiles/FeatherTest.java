package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that pyarrow wrote; make-feather.py beside them has their content. */
final class FeatherTest {
    private static final String CANDLES = "SHIB_USDT-1m.feather";

    @TempDir
    private static Path folder;

    private static byte[] bytes(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(FeatherTest.class.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    private static Path file(String name) throws IOException {
        return Files.write(folder.resolve(name), bytes(name));
    }

    @Test
    void shouldReadEveryCandleOfAFreqtradeFile() throws IOException {
        try (EventSource source = MarketFiles.open(List.of(file(CANDLES)), TextOptions.NONE)) {
            assertThat(source.instruments())
                    .containsExactly(
                            new SourceInstrument("SHIBUSDT", Market.SPOT, -8, 0, new SourceListing("", "USDT", 0, 0)));
            int row = 0;
            for (; source.next(); row++) {
                final MarketEvent candle = source.event();
                assertThat(candle.openTimeNs()).isEqualTo((1_704_067_200L + 60L * row) * 1_000_000_000L);
                assertThat(new long[] {candle.open(), candle.high(), candle.low(), candle.close(), candle.volume()})
                        .containsExactly(
                                1412 + row % 7,
                                1500 + row % 11,
                                1400 - row % 5,
                                1420 + row % 3,
                                15_274_305_779_676L + row % 13);
            }
            assertThat(row).isEqualTo(9_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"uncompressed", "zstd", "lz4"})
    void shouldReadAllColumnTypesAndApplyTheZoneToLocalTimes(String compression) throws IOException {
        final TextOptions berlin =
                new TextOptions(null, null, null, Map.of(), ZoneId.of("Europe/Berlin"), null, null, null, false);

        assertThat(Told.by(berlin, file("trades-" + compression + ".feather")))
                .containsExactly(
                        "2024-01-01T00:00:00Z XRPETH trade SELL 0.1@0.00141342 #4448304093",
                        "2024-01-01T00:00:01Z XRPETH trade BUY 2@0.00141342 #4448304094",
                        "2024-01-01T00:00:02Z XRPETH trade 3@0.00141342");
    }

    @Test
    void shouldReportATruncatedFile() throws IOException {
        final Path file = Files.write(folder.resolve("cut.feather"), Arrays.copyOf(bytes(CANDLES), 5_000));

        assertThatThrownBy(() -> Told.by(file)).hasMessage(file + ": the file is truncated: download or copy it again");
    }

    @Test
    void shouldSurviveRandomCorruption() throws IOException {
        final Random random = new Random(43);
        for (int i = 0; i < 300; i++) {
            final byte[] bytes = bytes("trades-lz4.feather");
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            shouldReadOrNameTheFile(bytes);
        }
    }

    static Stream<byte[]> files() throws IOException {
        return Stream.of(bytes("trades-lz4.feather"), bytes("trades-uncompressed.feather"));
    }

    @MethodSource("files")
    @FuzzTest
    void shouldReadOrNameTheFile(byte[] input) throws IOException {
        final Path file = Files.write(folder.resolve("any.feather"), input);
        try {
            assertThat(Told.by(file)).doesNotContain("");
        } catch (IOException e) {
            assertThat(e).hasMessageStartingWith(file.toString());
        }
    }
}
