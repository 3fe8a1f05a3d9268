package io.lockstep.backtest.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.PaperMarket;
import io.lockstep.services.JarBuilder;
import io.lockstep.strategies.StrategyJars;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class StrategyMainTest {
    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();

    private int run(Object... words) {
        final PrintWriter out = new PrintWriter(said, true);
        return StrategyMain.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(List.of(words).stream().map(Object::toString).toArray(String[]::new));
    }

    private Path jar(String from, String to) throws IOException {
        final Path project = folder.resolve("dip-buyer");
        assertThat(run("new", "dip-buyer", "--folder", project)).isZero();
        final Path source = project.resolve("src/main/java/strategies/DipBuyer.java");
        Files.writeString(source, Files.readString(source).replace(from, to));
        final Path classes = project.resolve("target/classes");
        JarBuilder.compile(project.resolve("src/main/java"), classes, List.of());
        JarBuilder.pack(classes, project.resolve("dip-buyer.jar"));
        return project.resolve("dip-buyer.jar");
    }

    @Test
    void shouldSayThatAJarMayTrade() throws IOException {
        assertThat(run("check", jar("", ""))).isZero();
        assertThat(said.toString()).contains("strategy build", "passed all checks", "dip-buyer@");
    }

    @Test
    void shouldNameTheLineOfAClock() throws IOException {
        assertThat(run("check", jar("long price = ", "long price = System.nanoTime() * 0 + ")))
                .isEqualTo(1);
        assertThat(said.toString()).contains("strategies.DipBuyer.onQuote, line 30: System.nanoTime()", "nowNs");
    }

    /** The engine's own answer is that there is no such strategy. */
    @Test
    void shouldSayWhatAConstructorThrew() throws IOException {
        final StrategyJars jars = StrategyJars.of(jar("10 bp", "10 bps"));

        assertThatThrownBy(() -> new PaperMarket(
                        context -> Objects.requireNonNull(jars.create(jars.resolve("dip-buyer"), context))))
                .hasMessageContaining("\"10 bps\" is not a ratio in whole basis points")
                .hasMessageContaining("DipBuyer.java:22");
    }

    /** {@code build} applies the same check to the jar that Maven produced. */
    @Test
    void shouldFailIfTheConstructorThrows() throws IOException {
        assertThat(run("check", jar("\"stopBelowBp\", \"30 bp\"", "\"fast\", \"12\"")))
                .isEqualTo(1);
        assertThat(said.toString())
                .contains(
                        "the constructor of dip-buyer threw", "parameter(name, default, min, max)", "DipBuyer.java:23")
                .doesNotContain("passed all checks");
    }

    @Test
    void shouldAcceptAConstructorThatNeedsOtherAssetsAndTwoLegs() throws IOException {
        final Path jar = jar(
                "\"0.01\");",
                "\"0.01 ETH\"); context.parameter(\"sizeUnits\", \"500 USDC\"); context.otherShard().instrument();");

        assertThat(run("check", jar)).as(said.toString()).isZero();
        assertThat(said.toString()).contains("(two legs)");
        assertThat(run("check", jar, "--symbol", "SOLUSDC,ETHUSDC")).isEqualTo(1);
        assertThat(said.toString()).contains("is not an amount of SOL");
    }

    /** The static check cannot tell whose array a call returns. */
    @Test
    void shouldFindStateThatARestoreLoses() throws IOException {
        final Path jar = JarBuilder.build("Counter", """
                import io.lockstep.strategyapi.*;
                public final class Counter implements PortfolioStrategy {
                    private final PerInstrument<long[]> seen;
                    public Counter(Portfolio portfolio) { seen = portfolio.each(coin -> new long[1]); }
                    public void onQuote(Instrument coin) { long[] step = {1}; seen.of(coin)[0] += step[0]; }
                }
                """, folder);
        final StringBuilder quotes =
                new StringBuilder("timestamp,best_bid_price,best_bid_qty,best_ask_price,best_ask_qty\n");
        for (int i = 0; i < 50; i++) {
            quotes.append(1_704_067_200_000L + i * 1_000L).append(",1000.01,1.001,1000.02,1.001\n");
        }

        assertThat(run("verify", jar, "--source", Files.writeString(folder.resolve("BTCUSDT-quotes.csv"), quotes)))
                .as(said.toString())
                .isEqualTo(1);
        assertThat(said.toString()).contains("NOT DETERMINISTIC", "after a restore Counter.seen[0][0] is 0");
    }

    @Test
    void shouldSayWhatIsMissing() {
        assertThat(run("check", folder.resolve("no.jar"))).isNotZero();
        assertThat(run("build", folder)).isEqualTo(2);
        assertThat(run("verify", "--source", "x")).isEqualTo(2);
        assertThat(said.toString())
                .contains("there is no file", "strategy new NAME", "FILE.jar", "lockstep strategy verify --help");
    }

    @Test
    void shouldFindTheFirstLineThatDiffers() throws IOException {
        final Path usual = report("usual", "time,profit\n1,2\n3,4");
        assertThat(VerifyCommand.difference(usual, report("same", "time,profit\n1,2\n3,4")))
                .isNull();
        assertThat(VerifyCommand.difference(usual, report("other", "time,profit\n1,2\n3,5")))
                .isEqualTo("trades.csv, line 3:\n  3,4\n  3,5");
        assertThat(VerifyCommand.difference(usual, report("short", "time,profit\n1,2")))
                .contains("line 3", "nothing");
    }

    private Path report(String name, String trades) throws IOException {
        final Path report = Files.createDirectories(folder.resolve(name));
        Files.writeString(report.resolve("trades.csv"), trades);
        Files.writeString(report.resolve("days.csv"), "");
        Files.writeString(report.resolve("profit.csv"), "");
        Files.writeString(report.resolve("result.json"), "--report " + report);
        return report;
    }
}
