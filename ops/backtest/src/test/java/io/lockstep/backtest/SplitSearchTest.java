package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SplitSearchTest {
    @TempDir
    private Path directory;

    private String high = "15.5";

    private String backtest(int exitCode, String options) throws IOException {
        final Path candles = Files.writeString(
                directory.resolve("XRPEUR.csv"),
                IntStream.range(0, 300)
                        .mapToObj(i ->
                                (1_704_067_200 + 3_600 * i) + ",15.0" + i % 7 + "," + high + ",14.5,15.0" + (i + 1) % 7)
                        .collect(Collectors.joining("\n", "time,open,high,low,close\n", "\n")));
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int actual = BacktestMain.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(("--source=" + candles + " --strategy=market-maker --set=halfSpread=100..9000..100 --json "
                                + options.replace("DIR", directory.toString()))
                        .split(" ", -1));
        assertThat(actual).as("%s%s", out, err).isEqualTo(exitCode);
        return exitCode == 0 ? out.toString().replaceAll("lockstep backtest [^\"]*", "") : err.toString();
    }

    @Test
    void shouldMergeToTheResultOfTheWholeSearch() throws IOException {
        backtest(0, "--sample=5 --part=2/3 --parts-dir=DIR");
        backtest(0, "--sample=5 --part=0/3 --parts-dir=DIR");
        assertThat(backtest(2, "--sample=5 --merge=DIR")).contains("lacks the parts [1]");
        backtest(0, "--sample=5 --part=1/3 --parts-dir=DIR");

        assertThat(backtest(0, "--sample=5 --merge=DIR --rank-by=sharpe"))
                .containsPattern("\"betterThanLuck\":[0-9]")
                .isEqualTo(backtest(0, "--sample=5 --rank-by=sharpe"));
        assertThat(backtest(2, "--sample=6 --merge=DIR")).contains("Give --merge and every --part the same options");
        high = "15.6";
        backtest(0, "--sample=5 --part=1/3 --parts-dir=DIR");
        assertThat(backtest(2, "--sample=5 --merge=DIR")).contains("differ in their market data");
        Files.writeString(directory.resolve("part-1-of-3.json"), "{\"version\":");
        assertThat(backtest(2, "--sample=5 --merge=DIR")).contains("part-1-of-3.json is damaged");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --part=3/3                | I from 0 to N - 1, such as 0/8, but is 3/3
            --part=1                  | but is 1
            --part=0/4 --sample=3     | more parts than the search has combinations (3)
            --part=0/2 --merge=DIR    | cannot be combined
            --merge=DIR               | has no file part-I-of-N.json
            """)
    void shouldNameAMistake(String options, String message) throws IOException {
        assertThat(backtest(2, options)).contains(message);
    }
}
