package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.recorded.ScriptedCell;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code archive why} and {@code why-not} show what a portfolio strategy recorded, in whichever callback. */
final class PortfolioReasonsTest {
    /** It buys at its start. The parameter selects the callback that gives a reason; a bid beyond the collar is rejected. */
    private static final String TALKER = """
            import io.lockstep.strategyapi.*;

            public final class Talker implements PortfolioStrategy {
                private final Portfolio portfolio;
                private final Instrument coin;
                private final Param speaker;
                private final Variable conviction;

                public Talker(Portfolio portfolio) {
                    this.portfolio = portfolio;
                    coin = portfolio.instruments().get(0);
                    speaker = portfolio.param("speaker", 0.0, 0.0, 9.0);
                    conviction = portfolio.variable("conviction", 0.75);
                    portfolio.timeframe("1m", 0);
                    portfolio.schedule("daily 00:03 UTC", () -> reason(6, "schedule"));
                }

                private void reason(int number, String callback) {
                    if (speaker.get() == number) {
                        coin.above("signal of " + callback, 1.5, 2);
                    } else if (speaker.get() == 7 && number == 2) {
                        portfolio.log("waiting for the weekend");
                    }
                }

                public void onStart() {
                    coin.log("buying the first lot");
                    coin.because("conviction", conviction.get());
                    coin.targetPosition(0.01);
                }

                public void onBar(Bars bars) { reason(1, "onBar"); }
                public void onBars(Timeframe minute) { reason(2, "onBars"); }
                public void onQuote(Instrument of) { reason(3, "onQuote"); }
                public void onFill(Fill fill) { reason(4, "onFill"); if (speaker.get() == 5) coin.buyLimit(0.01, 2 * fill.price()); }
                public void onRejected(Instrument of, String why) { reason(5, "onRejected"); }
            }
            """;

    private static final BigDecimal PRICE = BigDecimal.valueOf(50_000);

    @TempDir
    private static Path project;

    @TempDir
    private Path data;

    @BeforeAll
    static void compile() throws IOException {
        Files.writeString(Files.createDirectories(project.resolve("src")).resolve("Talker.java"), TALKER);
        JarBuilder.compile(project.resolve("src"), project.resolve("classes"), List.of());
        JarBuilder.pack(project.resolve("classes"), project.resolve("talker.jar"));
    }

    private void recordSixMinutes(int speaker) throws IOException {
        final ScriptedCell cell = new ScriptedCell(data, Instant.parse("2026-01-01T00:00:00Z"));
        cell.balance(1, "USDT", BigDecimal.valueOf(100_000));
        cell.quote(ScriptedCell.PERPETUAL, PRICE);
        cell.start(1, "talker", project.resolve("talker.jar"));
        cell.set(1, "speaker", BigDecimal.valueOf(speaker));
        cell.elapse(Duration.ofSeconds(1));
        cell.fill(PRICE, BigDecimal.ZERO, "USDT");
        for (int step = 1; step <= 18; step++) {
            cell.elapse(Duration.ofSeconds(20));
            cell.quote(ScriptedCell.PERPETUAL, PRICE.add(BigDecimal.valueOf(step)));
        }
        cell.save();
    }

    private String archive(String... words) {
        final StringWriter out = new StringWriter();
        final int exitCode = ArchiveMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(Stream.of(words), Stream.of("--data-dir=" + data))
                        .toArray(String[]::new));
        assertThat(exitCode).as(out.toString()).isZero();
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource({"1, onBar", "2, onBars", "3, onQuote", "4, onFill", "5, onRejected", "6, schedule"})
    void shouldShowAMissedThresholdOfAnyCallback(int speaker, String callback) throws IOException {
        recordSixMinutes(speaker);
        assertThat(archive("why-not"))
                .contains("signal of " + callback + " had to be above 2, and was 1.5 at best on BTCUSDT.usdm#1");
    }

    @Test
    void shouldShowLogLines() throws IOException {
        recordSixMinutes(7);
        assertThat(archive("why-not")).contains("it recorded \"waiting for the weekend\"");
        assertThat(archive("why", "1")).contains("buying the first lot", "conviction", "0.75");
        assertThat(archive("state")).contains("conviction 0.75");
        archive("why", "1", "--html=" + data.resolve("why.html"));
        assertThat(data.resolve("why.html")).content().contains("buying the first lot");
    }
}
