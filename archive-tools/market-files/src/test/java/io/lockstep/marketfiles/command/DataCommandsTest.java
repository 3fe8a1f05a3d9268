package io.lockstep.marketfiles.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataCommandsTest {
    private static final String NAMES = "time,open,high,low,close,volume\n";

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void shouldSayWhatIsInAFile() throws IOException {
        final Path file = file("btcusdt.csv", NAMES + "1704067200,10,12,9,11,5\n1704067260,11,12,10,10.5,7\n");
        final Cli check = Cli.run("check", file);
        assertThat(check.out())
                .contains("2 candles of BTCUSDT, 2024-01-01T00:00:00Z to 2024-01-01T00:02:00Z")
                .contains("the time 1704067200 is 2024-01-01T00:00:00Z")
                .contains("2024-01-01T00:01:00Z BTCUSDT candle since 2024-01-01T00:00:00Z 10 12 9 11 volume 5");
        assertThat(check.exitCode()).isZero();
        assertThat(Cli.run("check", "--json", folder).out())
                .contains("\"events\":2", "\"interval\":\"PT1M\"", "\"findings\":[]");
    }

    @Test
    void shouldFindWhatIsOdd() throws IOException {
        final Path file = file("btcusdt.csv", NAMES + """
            1704067200,10,12,9,11,5
            1704067260,11,10,9,11,5
            1704067500,11,22,11,22,5
            1704067500,11,22,11,22,5
            1704067500,11,22,11,21,5
            Total,,,,,20
            """);
        final Cli check = Cli.run("check", file);
        assertThat(check.exitCode()).isOne();
        assertThat(check.out())
                .contains(
                        "BTCUSDT: 1 gap, the longest 3m from 2024-01-01T00:02:00Z",
                        "1 candle whose open or close is outside its high-low range, the first at 2024-01-01T00:02:00Z",
                        "1 price jump",
                        "skipped duplicate events: 1",
                        "repeat a time with other prices: 1, the first at 2024-01-01T00:05:00Z",
                        "line 7: time: Total is not a time");
    }

    @Test
    void shouldSayWhatCannotBeRead() throws IOException {
        assertThat(Cli.run("check", folder.resolve("none.csv")))
                .satisfies(check -> assertThat(check.err()).endsWith("none.csv: no such file\n"))
                .returns(2, Cli::exitCode);
        assertThat(Cli.run("check", "").err()).endsWith("'': the file name is empty\n");
        final Path dates = file("btc.csv", "date,price,amount\n01/02/2024,1.5,1\n02/02/2024,1.5,1\n");
        assertThat(Cli.run("check", dates).err())
                .contains("line 2: 01/02/2024 is an ambiguous date", "add --dates d/m/y");
        assertThat(Cli.run("check", dates, "--dates", "m/d/y").out()).contains("2024-01-02T00:00:00Z BTC trade 1@1.5");
        final Path cut = file("eth.csv", "time,price,amount\n1704067200,1.5,1\n1704067201,1.5\n");
        assertThat(Cli.run("check", cut).out()).contains("at line 3: amount: the row has only 2 of 3 fields");
    }

    @Test
    void shouldConvertAndReadTheSame() throws IOException {
        final Path trades = file("btcusdt.csv", "time,price,amount\n1704067200,1.5,1\n1704067201,1.6,2\n");
        final Path funding = file("ethusdt.csv", "time,funding rate\n1704067200,0.0001\n");
        final Path packed = folder.resolve("all.market");
        assertThat(Cli.run("convert", trades, funding, "--to", packed).out()).startsWith(packed + ": 3 events, ");
        final String out = Cli.run("check", packed).out();
        assertThat(out).contains("2 trades of BTCUSDT", "1 funding payments of ETHUSDT", "BTCUSDT trade 1@1.5");
        assertThat(Cli.run("convert", trades, "--to", packed))
                .satisfies(again -> assertThat(again.err()).contains("already exists"))
                .returns(2, Cli::exitCode);
    }

    @Test
    void shouldSayWhichOptionIsWrong() {
        assertThat(Cli.run("check", "x.csv", "--kind", "candle").err())
                .contains("candle is not one of candles, quotes");
        assertThat(Cli.run("check", "x.csv", "--zone", "Mars").err()).contains("Mars is not a time zone");
    }
}
