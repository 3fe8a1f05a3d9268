package io.lockstep.archivetools.profit;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.recorded.ScriptedCell;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class PnlMainTest {
    @TempDir
    private static Path recorded;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private int run(String... arguments) {
        final CommandLine pnl = PnlMain.commandLine();
        pnl.setOut(new PrintWriter(out));
        pnl.setErr(new PrintWriter(err));
        return pnl.execute(arguments);
    }

    @Test
    void shouldTellWhoEarnedWhat() {
        assertThat(run("--data-dir", recorded.toString())).isZero();
        assertThat(out.toString().replaceAll(" +", " ").lines().skip(1).limit(6))
                .containsExactly(
                        "",
                        "strategy net PnL realised unrealised fees funding",
                        "by hand 0.000019 USDT 0 0.000019 -0.00000001 0",
                        "",
                        "market net PnL realised unrealised fees funding",
                        "BASE/USDT at Binance (account 7) 0.000019 USDT 0 0.000019 -0.00000001 0");
    }

    @Test
    void shouldTellTheSameToScripts() {
        assertThat(run("--data-dir", recorded.toString(), "--json")).isZero();
        assertThat(out.toString())
                .contains("\"byAccount\":[{\"account\":\"7\",\"asset\":\"USDT\",\"profit\":0.00001899,\"closed\":0,"
                        + "\"open\":0.000019,\"fees\":0.00000001,\"funding\":0}]");
    }

    @Test
    void shouldTellOnlyTheDaysThatAreWanted() {
        assertThat(run("--data-dir", recorded.toString(), "--to", "2020-01-01")).isZero();
        assertThat(out.toString()).endsWith("Nothing was traded.\n");
    }

    @Test
    void shouldContinueFromItsCacheUnlessTheLogIsAnotherOne(@TempDir Path data) throws IOException {
        final Path cache = PnlCache.of(data.resolve("node-0/archive")).file();
        try {
            trade(data, 1, Duration.ofHours(20));
            report(data);
            final long firstPosition = position(cache);
            for (final int hours : new int[] {20, 21}) {
                trade(data, 3, Duration.ofHours(hours));
                final String continued = report(data);
                assertThat(position(cache)).isGreaterThan(firstPosition);
                assertThat(report(data)).as("without a new entry").isEqualTo(continued);
                Files.writeString(cache, "damaged");
                assertThat(report(data)).contains("2026-03-03").isEqualTo(continued);
            }
        } finally {
            Files.deleteIfExists(cache);
        }
    }

    private static long position(Path cache) {
        return Objects.requireNonNull(new PnlCache(cache).read()).position();
    }

    private static void trade(Path data, int rounds, Duration pause) throws IOException {
        final ScriptedCell cell = new ScriptedCell(data, Instant.parse("2026-03-01T10:00:00Z"));
        for (int round = 1; round <= rounds; round++) {
            final BigDecimal price = BigDecimal.valueOf(100 + round);
            cell.quote(ScriptedCell.PERPETUAL, price);
            cell.submit(ScriptedCell.PERPETUAL, BigDecimal.valueOf(round == 2 ? -1 : 2));
            cell.fill(price, BigDecimal.ONE, "USDT");
            cell.elapse(pause);
        }
        cell.save();
    }

    private String report(Path data) {
        out.getBuffer().setLength(0);
        assertThat(run("--data-dir", data.toString(), "--json"))
                .as(err.toString())
                .isZero();
        return out.toString();
    }

    @Test
    void shouldSayWhereItLooked() {
        assertThat(run("--data-dir", "nowhere")).isEqualTo(2);
        assertThat(err.toString()).startsWith("lockstep pnl: no member data in nowhere");
    }

    @Test
    void shouldNameTheDataOfEachMode(@TempDir Path data) throws IOException {
        Files.createDirectories(data.resolve("paper/node-0/archive"));
        Files.createDirectories(data.resolve("live/node-0/archive"));
        assertThat(run("--data-dir", data.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("Use " + data.resolve("paper") + " or " + data.resolve("live"));
    }
}
