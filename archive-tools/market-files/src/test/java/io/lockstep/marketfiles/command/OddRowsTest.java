package io.lockstep.marketfiles.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An odd row is a warning; a misread table is an error whose advice works for that table. */
final class OddRowsTest {
    private static final String HEADER = "time,symbol,open,high,low,close,volume,close_time\n";

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("data.csv"), text.replace('~', '\n'));
    }

    private static String rows(int from, int to, IntFunction<String> row) {
        return IntStream.range(from, to).mapToObj(row).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String candle(int minute) {
        return (1_704_067_200 + 60 * minute) + ",ABC,10,12,9,11,5," + (1_704_067_259 + 60 * minute);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1704067800,ABC,10,12,9,11,0,1704067000 | 21 | replaced an impossible close time in 1 row, at line 12",
                "1704067800,ABC,10,12,9,11,0, | 21 | replaced an impossible close time in 1 row, at line 12",
                "time,symbol,open,high,low,close,volume,close_time | 20 | skipped 1 row without data, at line 12",
                "exchange maintenance | 20 | skipped 1 row without data, at line 12",
                "1704067800,ABC,,,,,, | 20 | skipped 1 row with a time but no price, at line 12",
                "1704067800,ABC,10,NaN,9,11,5,1704067859 | 20 | skipped 1 row with invalid data, at line 12: high: the number is missing",
                "1704067800,ABC,10,12,9,#REF!,5,1704067859 | 20 | at line 12: close: #REF! is not a number",
                "1704067800,ABC,10,12 | 20 | the row has only 4 of 8 fields",
                "0,ABC,10,12,9,11,5,1704067859 | 20 | at line 12: time: 0 is not a time"
            })
    void shouldWarnOfOneOddRow(String row, int events, String warning) throws IOException {
        final Path file =
                file(HEADER + rows(0, 10, OddRowsTest::candle) + row + "\n" + rows(11, 21, OddRowsTest::candle));

        final Cli check = Cli.run("check", file);

        assertThat(check.out())
                .contains("  " + events + " candles of ABC", warning)
                .doesNotContain("SYMBOL");
        assertThat(check.exitCode()).isOne();
    }

    @Test
    void shouldKeepTheIntervalDespiteOneCandleAtAnOddTime() throws IOException {
        final Path file = file("time,open,high,low,close\n"
                + rows(0, 20, i -> (1_704_067_200 + 60 * i + (i == 9 ? 14 : 0)) + ",1,1,1,1"));

        assertThat(Cli.run("check", "--json", file).out()).contains("\"interval\":\"PT1M\"");
    }

    @Test
    void shouldRefuseManyInvalidRows() throws IOException {
        final Path file = file(HEADER + rows(0, 20, i -> i % 4 == 1 ? candle(i).replace(",12,", ",x,") : candle(i)));

        final Cli check = Cli.run("check", file);

        assertThat(check.err()).contains("line 3: high: x is not a number (5 invalid rows up to line 19)");
        assertThat(check.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldRefuseOneInvalidBookUpdate() throws IOException {
        final Path file = file(
                "time,is_ask,price,amount\n" + rows(0, 30, i -> (1_704_067_200 + i) + (i == 9 ? ",1,x,0" : ",1,5,1")));

        assertThat(Cli.run("check", file).err())
                .contains("line 11: price: x is not a number; an order book update cannot be skipped");
    }

    /** A spreadsheet rounds different ids to the same float, which must not make them duplicates. */
    @ParameterizedTest
    @CsvSource({
        "4448304093.0, 4448304093.0, 4448304094.0, 2",
        "4448304093, 4448304093.0, 4.448304093e9, 1",
        "4.448304099E9, 4.4483041E9, 4.4483041E9, 2",
        "4.4483E+11, 4.4483E+11, 4.4483E+11, 3",
        "1.2345678901234568e+17, 1.2345678901234568e+17, 1.2345678901234568e+17, 3"
    })
    void shouldDetectDuplicatesByFloatIds(String first, String second, String third, int trades) throws IOException {
        final Path file = file("id,time,price,amount\n" + String.join(",1704067200,5,1\n", first, second, third, ""));

        assertThat(Cli.run("check", file).out()).contains("  " + trades + " trades");
    }

    @Test
    void shouldFollowLongFloatPricesThroughACrash() throws IOException {
        final Path file = file("time,price,amount\n"
                + rows(0, 700, i -> (1_704_067_200 + i) + "," + 0.0523456789123456 * Math.pow(0.99, i) + ",1e-12"));

        final Cli check = Cli.run("check", file);

        assertThat(check.out()).contains("700 trades");
        assertThat(check.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Datum,Open,High,Low,Schluss,Info~2024-01-01,2,3,1,2,x~2024-01-02,2,3,1,2,x | lack time, close for candles | time=Datum,close=Schluss",
                "Zeit;Kurs;Menge~2024-01-01 10:00;42000,5;2 | lack time, price, quantity for trades | time=Zeit,price=Kurs,quantity=Menge",
                "Report;;~Zeit;Kurs;Menge~;EUR;BTC~2024-01-01 10:00;42000,5;2 | columns Zeit, Kurs, Menge lack | time=Zeit,price=Kurs,quantity=Menge",
                "x,1704067200,5.5,2,y~x,1704067201,5.5,2,y | no header, and its 5 columns | time=2,price=3,quantity=4",
                "[{\"when\":1704067200,\"price\":5,\"size\":1}] | the JSON fields when, price, size lack time | time=when"
            })
    void shouldSuggestColumnsThatReadTheFile(String text, String problem, String columns) throws IOException {
        final Path file = file(text);

        assertThat(Cli.run("check", file).err()).contains(problem).endsWith("--columns " + columns + "\n");
        assertThat(Cli.run("check", file, "--columns", columns).out()).contains(" of DATA, 2024-01-01");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[[1704067200,1,1,1,1,1],[1704067260,1,1 | the file is truncated",
                "[[1704067200,1,1,1,1,1] [2]] | invalid JSON at line 1, column 25",
                "{\"code\":-1121,\"msg\":\"Invalid symbol.\"} | the JSON contains no array of records",
                "[{\"time\":1704067200,\"price\":\"x\",\"size\":1}] | record 1: price: x is not a number",
                "version https://git-lfs.github.com/spec/v1 | run git lfs pull",
                "// saved~[[1704067200,1,1,1,1,1]] | the JSON is preceded by other text",
                "<!DOCTYPE html> | check the download URL",
                "time price size~1704067200 5 1 | found no column separator",
                "time,price,size~1.70407E+12,5,1 | export the column with all its digits",
                "date,close~2024-01-01,5 | export it with a time and with OHLC prices"
            })
    void shouldNameTheRemedy(String text, String advice) throws IOException {
        final Cli check = Cli.run("check", file(text));

        assertThat(check.err()).contains(advice);
        assertThat(check.exitCode()).isEqualTo(2);
    }
}
