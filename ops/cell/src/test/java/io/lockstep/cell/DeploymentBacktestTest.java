package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backtest --deployment} with Java strategies. test_backtest_deployment.py covers bots. */
final class DeploymentBacktestTest {
    private static final long JANUARY_MS = 1_704_067_200_000L;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeCandles() throws IOException {
        final StringBuilder text = new StringBuilder("timestamp,open,high,low,close,volume\n");
        for (int minute = 0; minute < 20; minute++) {
            text.append(JANUARY_MS + 60_000L * minute).append(",100,101,99,100,5000.12345\n");
        }
        final Path spot = Files.createDirectories(folder.resolve("candles/spot"));
        Files.writeString(spot.resolve("BTCUSDT-1m.csv"), text);
        Files.writeString(spot.resolve("ETHUSDT-1m.csv"), text);
    }

    private void init(String... options) {
        Cli.run(
                        new InitMain(),
                        Stream.concat(Stream.of(folder.toString()), Stream.of(options))
                                .toArray(String[]::new))
                .expect(0);
    }

    private void add(String setting) throws IOException {
        Files.writeString(folder.resolve("lockstep.conf"), setting + "\n", StandardOpenOption.APPEND);
    }

    private Cli backtest(String... options) {
        return Cli.run(
                new BacktestMain(),
                Stream.concat(
                                Stream.of("--deployment", folder.toString(), "--source", folder + "/candles", "--json"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /** The distinct symbols and rounded quantities of the purchases. */
    private List<String> purchases(String... options) throws IOException {
        final JsonNode result = new ObjectMapper().readTree(backtest(options).expect(0));
        return result.path("fillList")
                .valueStream()
                .filter(fill -> fill.path("side").asText().equals("buy"))
                .map(fill -> fill.path("symbol").asText() + " "
                        + Math.round(100 * fill.path("quantity").asDouble()) / 100.0)
                .distinct()
                .toList();
    }

    @Test
    void shouldRunSeveralStrategiesTogetherOrOneByName() throws IOException {
        final Path jar = TurnsStrategy.jar(folder, "turns", TurnsStrategy.SOURCE);
        init("--strategy", jar.toString(), "--pairs", "BTC/USDT", "--param", "quantityLots=0.5");
        add("trading.strategies.eth { jar = turns.jar, pairs = [ETH/USDT], parameters { quantityLots = 2 } }");

        assertThat(purchases()).containsExactlyInAnyOrder("BTCUSDT 0.5", "ETHUSDT 2.0");
        assertThat(purchases("--strategy", "eth")).containsExactly("ETHUSDT 2.0");
        assertThat(purchases("--param", "eth.quantityLots=3")).containsExactlyInAnyOrder("BTCUSDT 0.5", "ETHUSDT 3.0");
        assertThat(backtest("--symbol", "BTCUSDT").expect(0)).contains("eth is left out");

        final Path next = TurnsStrategy.jar(
                folder, "next", TurnsStrategy.SOURCE.replace("quantityLots.get()", "2 * quantityLots.get()"));
        assertThat(purchases("--strategy", next.toString())).containsExactlyInAnyOrder("BTCUSDT 1.0", "ETHUSDT 4.0");
    }

    @Test
    void shouldConvertAStakeAtTheFirstPrice() throws IOException {
        init("--strategy", "market-maker", "--pairs", "BTC/USDT,ETH/USDT", "--wallet", "1600");

        assertThat(purchases()).containsExactlyInAnyOrder("BTCUSDT 1.0", "ETHUSDT 1.0");
        assertThat(purchases("--param", "quantityLots=0.2")).containsExactlyInAnyOrder("BTCUSDT 0.2", "ETHUSDT 0.2");
    }

    @Test
    void shouldRunTheStrategiesOfAnOwnCellSection() throws IOException {
        init();

        assertThat(purchases("--strategy", "maker-eth-spot")).containsExactly("ETHUSDT 0.2");
    }

    @Test
    void shouldExplainWhatItCannotRun() throws IOException {
        assertThat(backtest().expect(2)).contains("lockstep.conf does not exist");

        init("--strategy", "momentum", "--pairs", "SOL/USDT");
        assertThat(backtest().expect(2)).contains("no data for binance:SOLUSDT.spot", "--symbol replaces");
        assertThat(backtest("--strategy", "other").expect(2)).contains("no strategy other: use one of momentum");
        assertThat(backtest("--bot", "bot.py").expect(2)).contains("there is no bot");
        assertThat(backtest("--legs", "1").expect(2)).contains("cannot be combined");

        add(
                "trading.strategies.arb { kind = perp-perp, pairs = [\"BTC/USDT:USDT\"], exchange = \"binance,okx\", stake = 300 }");
        assertThat(backtest().expect(2)).contains("would assume that trading is free");

        add("trading.typo = 1");
        assertThat(backtest().expect(2)).contains("unknown settings [trading.typo]");
    }
}
