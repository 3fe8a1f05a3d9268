package io.lockstep.history.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.history.VenueStandIn;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.marketfiles.command.DataMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportTest {
    @TempDir
    private Path folder;

    private String output = "";

    private int data(String... words) {
        final StringWriter text = new StringWriter();
        final int exitCode = DataMain.commandLine()
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(Stream.concat(
                                Stream.of(words),
                                Stream.of("--cache", folder.resolve("cache").toString()))
                        .toArray(String[]::new));
        output = text.toString();
        return exitCode;
    }

    private String file(String name, String from, int hours) throws IOException {
        return Files.writeString(
                        folder.resolve(name),
                        IntStream.range(0, hours)
                                .mapToObj(hour -> VenueStandIn.ms(from) + hour * VenueStandIn.HOUR
                                        + ",0.00001412,0.00001499,0.00001401,0.00001450,2345678901234")
                                .collect(Collectors.joining("\n", "timestamp,open,high,low,close,volume\n", "\n")))
                .toString();
    }

    @Test
    void shouldKeepSyntheticCandlesOutOfTheCache() throws IOException {
        assertThat(data("import", "--venue=binance", "--market=spot", file("SHIBUSDT.synthetic.csv", "2021-05-31", 48)))
                .isEqualTo(2);
        assertThat(output).contains("is synthetic");
        assertThat(new HistoryCache(folder.resolve("cache")).series()).isEmpty();
    }

    @Test
    void shouldImportOverlappingFilesAndListTheirGaps() throws IOException {
        assertThat(data("list")).isZero();
        assertThat(output).contains("is empty");
        assertThat(data(
                        "import",
                        "--venue",
                        "Kraken",
                        "--market",
                        "spot",
                        file("SHIBUSDT-a.csv", "2021-05-31", 48),
                        file("SHIBUSDT-b.csv", "2021-06-01", 30),
                        file("SHIBUSDT-c.csv", "2021-06-10", 24)))
                .isZero();
        assertThat(output).contains("kraken SHIBUSDT.spot 1h candles, 2021-06-01 to 2021-06-02T06:00: 6 rows added");
        assertThat(data("list")).isZero();
        assertThat(output)
                .containsPattern(
                        "kraken +SHIBUSDT.spot +1h candles +2021-05-31 +2021-06-11 +\\d+ kB +2021-06-02T06:00 to 2021-06-10");
        assertThat(data("list", "--json")).isZero();
        assertThat(output).contains("\"gaps\":[{\"from\":\"2021-06-02T06:00:00Z\",\"to\":\"2021-06-10T00:00:00Z\"}]");
    }

    @Test
    void shouldNotImportTwoExchangesIntoOneSeries() throws IOException {
        assertThat(data(
                        "import",
                        "--venue=okx",
                        "--market=spot",
                        file("bybit_SHIBUSDT.csv", "2021-05-31", 48),
                        file("okx_SHIBUSDT.csv", "2021-05-31", 24)))
                .isZero();
        assertThat(output)
                .contains("is from bybit, and was skipped", "24 rows added")
                .doesNotContain("48 rows");
    }

    @Test
    void shouldNameWhatAFileLacks() throws IOException {
        assertThat(data("import", "--venue", "x", file("SHIBUSDT.csv", "2021-05-31", 5)))
                .isEqualTo(2);
        assertThat(output).contains("the market of SHIBUSDT is unknown: add --market spot");
        assertThat(data("import", "--venue", "x", "--market", "spot", file("SHIBUSDT.csv", "2021-05-31T00:30", 5)))
                .isEqualTo(2);
        assertThat(output).contains("must be aligned to midnight UTC");
        assertThat(data("import", "--venue", "../x", "--market", "spot", file("SHIBUSDT.csv", "2021-05-31", 5)))
                .isEqualTo(2);
        assertThat(output).contains("is not a venue name");
    }
}
