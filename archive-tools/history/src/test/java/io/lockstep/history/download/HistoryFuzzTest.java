package io.lockstep.history.download;

import static io.lockstep.history.VenueStandIn.ms;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.history.HistoryProvider;
import io.lockstep.history.VenueStandIn;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any response of a venue gives rows or a reported error, and any option value a result or a message. */
final class HistoryFuzzTest {
    @TempDir
    private static Path root;

    static Stream<byte[]> inputs() {
        final Random random = new Random(1);
        return Stream.of(
                        "[[1739145600000,\"1.5\",\"2\",\"1\",\"1e9\",\"3\",1739149199999,\"4\"]]",
                        "{\"code\":\"0\",\"data\":[[\"1739145600000\",\"1\",\"2\",\"1\",\"2\",\"3\",\"4\",\"5\",\"1\"]]}",
                        "BTC/USDT:USDT.usdm")
                .flatMap(text -> IntStream.range(0, 8).mapToObj(changes -> {
                    final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                    for (int i = 0; i < changes / 3; i++) {
                        bytes[random.nextInt(bytes.length)] = (byte) "0199e-.,\"[]".charAt(random.nextInt(11));
                    }
                    return bytes;
                }));
    }

    @MethodSource("inputs")
    @FuzzTest
    void shouldReportWhatItCannotParse(byte[] input) throws IOException {
        final Path folder = Files.createTempDirectory(root, "run");
        final String text = new String(input, StandardCharsets.UTF_8);
        try {
            assertThat(Symbol.parse(text).name()).doesNotContain("/", ".");
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("is not a symbol");
        }
        for (final HistoryProvider provider : HistoryProvider.all()) {
            try (VenueStandIn venue = new VenueStandIn("2025-02-10T12:30")) {
                venue.faults.add(new VenueStandIn.Fault("limit=", 200, "", text + " "));
                final Downloader.Result result = new Downloader(
                                HistorySettings.load(null, venue.settings(folder)), provider, venue, _ -> {})
                        .download(
                                Series.candles(provider.venue(), Symbol.parse("BTCUSDT.spot"), Interval.parse("1h")),
                                new TimeRange(ms("2025-02-10"), ms("2025-02-10T01:00")));
                assertThat(result.missing().isEmpty()).isEqualTo(result.errors().isEmpty());
            }
        }
    }
}
