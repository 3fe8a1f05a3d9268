package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.data.Sources;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.marketfiles.command.DataMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The backtest command trades on files as people have them. */
final class FileSourcesTest {
    @TempDir
    private Path folder;

    private Path file(String name, String header, IntFunction<String> row) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                IntStream.range(0, 40).mapToObj(row).collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    /** The JSON result of a backtest that traded. */
    private static String backtest(Path file, String... options) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final String[] arguments = Stream.concat(
                        Stream.of("--strategy", "market-maker", "--json", "--source", file.toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        final int exitCode = BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        assertThat(exitCode).as("%s %s", err, out).isZero();
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "SHIBUSDT, spot, 0.00001412, 15274305779676, 10000, -9, 0",
        "PEPEUSDT, linear, 0.000000123456789012, 98765432109876.54321, 10000, -14, 1",
        "MOGUSDT, spot, 0.00000002345, 987654321098765432, 10000, -12, 2",
        "ADABTC, spot, 0.00005431, 12345.67890123, 1, -9, -1",
        "DOGEUSD, usdm, 0.0523456789123456, 1234567.123456789, 10000, -9, -4",
        "BTCUSD, linear, 94419.7578125, 25723117817, 10000, -3, -5"
    })
    void shouldTradeARealAmountAtAnyPrice(
            String symbol, String market, String open, String volume, String capital, int tickExponent, int lotExponent)
            throws IOException {
        final BigDecimal price = new BigDecimal(open);
        final BigDecimal range = price.movePointLeft(2).setScale(price.scale(), RoundingMode.UP);
        final Path file = file(
                symbol + ".csv",
                "time,open,high,low,close,volume",
                hour -> "%d,%s,%s,%s,%s,%s"
                        .formatted(
                                1_704_067_200 + 3_600 * hour,
                                price,
                                price.add(range),
                                price.subtract(range),
                                price,
                                volume));

        final FeedInstrument rules =
                Sources.open(List.of(file.toString()), List.of()).instruments().getFirst();
        final Matcher turnover = Pattern.compile("\"turnover\":([0-9.E-]+)")
                .matcher(backtest(file, "--market", market, "--capital", capital));

        assertThat(List.of(rules.priceExponent(), rules.quantityExponent())).containsExactly(tickExponent, lotExponent);
        assertThat(turnover.find()).isTrue();
        assertThat(Double.parseDouble(turnover.group(1))).isGreaterThan(Double.parseDouble(capital) / 1_000);
    }

    @Test
    void shouldAcceptEveryReadingOptionOfDataCheck() {
        final CommandLine check = Objects.requireNonNull(
                new CommandLine(DataMain.class).getSubcommands().get("check"));

        assertThat(BacktestMain.commandLine().getCommandSpec().optionsMap().keySet())
                .containsAll(check.getCommandSpec().optionsMap().keySet());
    }

    @Test
    void shouldApplyReadingOptions() throws IOException {
        final Path file =
                file("export.csv", "Zeit;A;B;C;D", i -> "01/02/2024 10:%02d;1,500;1,600;1,400;1,500".formatted(i));

        final String result = backtest(
                file,
                "--columns=time=Zeit,open=A,high=B,low=C,close=D",
                "--dates=d/m/y",
                "--zone=Europe/Berlin",
                "--decimal=comma",
                "--kind=candles",
                "--interval=1m",
                "--sort",
                "--symbol=XRPEUR.spot");

        assertThat(result)
                .contains("\"to\":\"2024-02-01T09:40", "XRPEUR")
                .doesNotContain("assuming a linear perpetual");
    }

    @Test
    void shouldSearchASampleOfALargeGrid() throws IOException {
        final Path file = file(
                "XRPEUR.csv",
                "time,open,high,low,close",
                i -> (1_704_067_200 + 60 * i) + (i == 9 ? ",15,x,14,15" : ",15,16,14,15"));

        assertThat(backtest(file, "--set=halfSpread=1..20000..1", "--sample=3", "--seed=9", "--rank-by=profit-factor"))
                .contains(
                        "\"rankBy\":\"profitFactor\",\"gridSize\":20000,\"seed\":9", "skipped 1 row with invalid data");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--set=x=1..20000..1 | the grid has 20000 combinations, but the limit is 10000",
                "--set=x=1,2 --sample=0 | --sample must be between 1 and 10000, but is 0",
                "--set=x=1,2 --seed=1 | --seed has no effect without --sample",
                "--set=x=1,2 --rank-by=luck | --rank-by luck is not a metric: use one of profit,",
                "--rank-by=sharpe | apply to a parameter search"
            })
    void shouldRejectSearchOptionsBeforeReadingData(String options, String message) {
        final StringWriter err = new StringWriter();

        assertThat(BacktestMain.commandLine()
                        .setErr(new PrintWriter(err))
                        .execute(("--source=none " + options).split(" ", -1)))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void shouldNoteSkippedAndRepairedRows() throws IOException {
        final Path file = file(
                "XRPEUR.csv",
                "time,open,high,low,close",
                i -> (1_704_067_200 + 60 * i)
                        + switch (i) {
                            case 10 -> ",15,x,14,15";
                            case 20 -> ",0,0,0,0";
                            case 30 -> ",15,14.9,14,15";
                            default -> ",15,16,14,15";
                        });

        assertThat(backtest(file))
                .contains(
                        "XRPEUR.csv: skipped 1 row with invalid data, at line 12: high: x is not a number",
                        "skipped trades or candles with a price of 0 or less: 1, the first of XRPEUR at 2024-01-01T00:21:00Z",
                        "widened candles whose open or close is outside their high-low range: 1");
    }
}
