package io.lockstep.marketfiles.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.marketfiles.events.MarketSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any file as a table: events in the order of time, or a message that names the file. */
final class TextFuzzTest {
    @TempDir
    private static Path directory;

    static Stream<byte[]> tables() {
        return Stream.of(
                        "open_time,open,high,low,close,volume\n1704067200000,1,3,0.5,2,9\n1704067260000,2,3,1,2,9\n",
                        "Datum;bid;ask\n31.01.2024 17:00;1,5;1,6\n01.02.2024;\"1,5\";1,6\n",
                        "# x\n\"time\",\"price\",\"amount\",side\n2024-01-31T00:00:00Z,\"1,234.5\",1e-3,buy\n",
                        "timestamp,is_snapshot,side,price,amount\n1704067200,true,bid,1,2\n1704067200,true,ask,2,2\n",
                        "1704067200000,8,0.0001\n",
                        "[[1704067200000,1,3,0.5,2,9],[1704067260000,2,3,1,2,9]]",
                        "{\"data\":[{\"time\":1704067200,\"price\":\"1.5\",\"size\":2,\"fee\":{}}]}",
                        "Price,Close,High,Low,Open\nTicker,A,A,A,A\nDate,,,,\n2025-01-02,2,3,1,2\n2025-01-03,2,3,1,2\n",
                        "1704067200.5,7,41.31,2,1\n")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("tables")
    @FuzzTest
    void shouldReadOrSayWhatIsWrong(byte[] input) throws IOException {
        final Path file = Files.write(directory.resolve("table.csv"), input);
        try {
            for (final TextFile text : TextFile.in(file)) {
                for (final TextTable table : TextTable.find(text, TextOptions.NONE)) {
                    read(table);
                }
            }
        } catch (IOException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    private static void read(TextTable table) throws IOException {
        final List<Integer> numbers =
                IntStream.range(0, table.instruments().size()).boxed().toList();
        try (MarketSource source = table.open(table.instruments(), numbers)) {
            long last = Long.MIN_VALUE;
            while (source.next()) {
                assertThat(source.timeNs()).isGreaterThanOrEqualTo(last);
                last = source.timeNs();
            }
        }
    }
}
