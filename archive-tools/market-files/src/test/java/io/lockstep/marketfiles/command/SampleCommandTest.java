package io.lockstep.marketfiles.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SampleCommandTest {
    private static final String BTC = "spot/BTCUSDT.synthetic.csv";

    @TempDir
    private Path folder;

    @Test
    void shouldWriteCandlesWithoutWarnings() {
        assertThat(Cli.run("sample", folder, "--days=3", "--symbols=sol/usdt,BTCUSDT", "--market=perp")
                        .out())
                .contains("SOLUSDT.synthetic.csv: 72 synthetic candles");

        final Cli check = Cli.run("check", folder);

        assertThat(check.exitCode()).as(check.out()).isZero();
        assertThat(check.out()).contains("SOLUSDT", "BTCUSDT", "linear");
    }

    @Test
    void shouldShowTheSamePricesAtEveryInterval() throws IOException {
        final String daily = lastClose("--interval=1d");

        assertThat(lastClose("--interval=5m")).isEqualTo(daily);
        assertThat(lastClose("--seed=2")).isNotEqualTo(daily);
    }

    private String lastClose(String option) throws IOException {
        assertThat(Cli.run("sample", folder, "--days=2", option).exitCode()).isZero();
        final List<String> rows = Files.readAllLines(folder.resolve(BTC));
        return rows.getLast().split(",", -1)[4];
    }

    @Test
    void shouldReplaceOnlyAnEarlierSample() throws IOException {
        Cli.run("sample", folder, "--days=1");
        Cli.run("sample", folder, "--days=1", "--symbols=BTCUSDT");
        assertThat(folder.resolve("spot").toFile().list()).containsExactly("BTCUSDT.synthetic.csv");
        Files.writeString(folder.resolve("BTCUSDT-1h.csv"), "real");

        assertThat(Cli.run("sample", folder).err()).contains("already holds other data");
        assertThat(folder.resolve(BTC)).exists();
    }

    @Test
    void shouldKeepTheLabelInAConvertedFile() {
        Cli.run("sample", folder, "--days=1");

        assertThat(Cli.run("convert", folder, "--to", folder.resolve("all.market"))
                        .err())
                .contains("synthetic");
        assertThat(Cli.run("convert", folder, "--to", folder.resolve("all.synthetic.market"))
                        .exitCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "--days=0,from 1 to 3650",
        "--days=3651,from 1 to 3650",
        "--interval=7m,divide a day",
        "--interval=30s,whole minutes",
        "--interval=1w,divide a day",
        "--symbols=ETHBTC,pair in USDT",
        "--symbols=../XXUSDT,pair in USDT",
        "--market=inverse,spot or linear"
    })
    void shouldNameTheCauseOfARefusal(String option, String cause) {
        final Cli result = Cli.run("sample", folder, option);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains(cause);
        assertThat(folder).isEmptyDirectory();
    }
}
