package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Java code of strategy.md compiles, passes the jar check, and trades. */
final class ManualExamplesTest {
    private static final Path PAGE =
            Path.of(System.getProperty("lockstep.root", "../.."), "ops", "docs", "strategies/strategy.md");
    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern CLASS = Pattern.compile("public final class (\\w+)");
    private static final String IMPORTS =
            "import io.lockstep.strategyapi.*; import io.lockstep.strategyapi.indicators.*;";

    @TempDir
    private static Path folder;

    private static List<String> blocks() throws IOException {
        return BLOCK.matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @BeforeAll
    static void compile() throws IOException {
        final Path sources = Files.createDirectories(folder.resolve("src"));
        for (final String block : blocks()) {
            final Matcher name = CLASS.matcher(block);
            if (name.find()) {
                Files.writeString(
                        sources.resolve(name.group(1) + ".java"), block.startsWith("import") ? block : IMPORTS + block);
            }
        }
        JarBuilder.compile(sources, folder.resolve("classes"), List.of());
        JarBuilder.pack(folder.resolve("classes"), folder.resolve("manual.jar"));
    }

    @Test
    void shouldPassTheUnitTest() throws IOException, ReflectiveOperationException {
        final String test = blocks().stream()
                .filter(block -> block.contains("PaperMarket"))
                .findFirst()
                .orElseThrow();
        final Path sources = Files.createDirectories(folder.resolve("test"));
        Files.writeString(sources.resolve("Example.java"), """
            import static org.junit.jupiter.api.Assertions.*;
            import io.lockstep.backtest.PaperMarket;
            import io.lockstep.backtest.PaperMarket.Bar;
            import java.util.List;
            public class Example { public static void run() { %s } }
            """.formatted(test));
        JarBuilder.compile(sources, folder.resolve("classes"), List.of(folder.resolve("classes")));
        final URL[] urls = {folder.resolve("classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(urls, getClass().getClassLoader())) {
            assertThat(test).contains("assertEquals");
            loader.loadClass("Example").getMethod("run").invoke(null);
        }
    }

    @ParameterizedTest
    @CsvSource({"trend, 2", "rotation, 3", "pair, 2", "grid, 1"})
    void shouldTradeInABacktest(String strategy, int instruments, @TempDir Path candles) throws IOException {
        writeCandles(candles, instruments, 1_200);
        assertThat(backtest(strategy, candles)).contains("\"whyNot\":[]").containsPattern("\"trades\":[1-9]");
    }

    @Test
    @Tag("slow")
    void shouldTradeMoreInstrumentsThanALiveCell(@TempDir Path candles) throws IOException {
        writeCandles(candles, 201, 24);
        final String result = backtest("grid", candles, "--capital", "1000000");
        assertThat(result).contains("\"whyNot\":[]");
        assertThat(result.substring(result.indexOf("\"fillList\""))).contains("\"C0USDT\"", "\"C200USDT\"");
        assertThatThrownBy(() -> PlainCell.portfolio(
                        Collections.nCopies(1_001, TrialCell.instrument(0, "BTCUSDT")), "grid", "grid", 1))
                .hasMessageContaining("at most 1000 instruments, but the data has 1001");
    }

    /** Hourly random walks, of about 1 % a step. */
    private static void writeCandles(Path to, int instruments, int hours) throws IOException {
        for (int i = 0; i < instruments; i++) {
            final Random random = new Random(i);
            final StringBuilder text = new StringBuilder("time,open,high,low,close,volume\n");
            long price = 10_000;
            for (int hour = 0; hour < hours; hour++) {
                final long close = price + random.nextInt(-150, 151);
                text.append(String.format(
                        Locale.ROOT,
                        "%d,%d,%d,%d,%d,1000.001%n",
                        1_704_067_200L + 3_600L * hour,
                        price,
                        Math.max(price, close) + 150,
                        Math.min(price, close) - 150,
                        close));
                price = close;
            }
            Files.writeString(to.resolve("C" + i + "USDT-1h.csv"), text);
        }
    }

    private static String backtest(String strategy, Path candles, String... options) {
        final StringWriter out = new StringWriter();
        final Stream<String> common = Stream.of(
                "--json", "--strategy", folder.resolve("manual.jar") + ":" + strategy, "--source", candles.toString());
        BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
        return out.toString();
    }
}
