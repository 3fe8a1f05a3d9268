package io.lockstep.backtest.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.backtest.TestData;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The templates and the manual's examples spend all their cash on real candles, without a halt or an overdrawn wallet. */
@Tag("slow")
@Tag("long")
final class FullyInvestedTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", "../.."));
    private static final String CANDLES = "candles/spot";
    private static final Pattern BLOCK = Pattern.compile("```(?:java|python)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern CLASS =
            Pattern.compile("(?m)^(?:public final )?class (\\w+)(?: implements|\\(.*Bot\\))");
    private static final String IMPORTS =
            "import io.lockstep.strategyapi.*; import io.lockstep.strategyapi.indicators.*;";

    /** Less than the grids bid. */
    private static final int CAPITAL = 600;

    @TempDir
    private Path folder;

    @BeforeEach
    void requireData() {
        TestData.file(CANDLES);
    }

    static List<Arguments> examples() throws IOException {
        final List<String> sources = new ArrayList<>();
        sources.add(
                Files.readString(ROOT.resolve("ops/bots/src/main/resources/io/lockstep/bots/supervisor/bot.py.txt")));
        sources.addAll(blocks(ROOT.resolve("README.md")));
        try (Stream<Path> pages = Files.walk(ROOT.resolve("ops/docs"))) {
            for (final Path page : pages.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                sources.addAll(blocks(page));
            }
        }
        return sources.stream()
                .flatMap(source ->
                        CLASS.matcher(source).results().limit(1).map(name -> Arguments.of(name.group(1), source)))
                .toList();
    }

    private static List<String> blocks(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void shouldRunAnExample(String name, String source) throws IOException {
        if (source.contains("public final class")) {
            final boolean isTickStrategy = source.contains("import io.lockstep.statemachine.engine.strategy.*;");
            checkJava(name, isTickStrategy ? source : IMPORTS + source, name.equals("Pair"));
        } else {
            check(
                    false,
                    "--bot="
                            + Files.writeString(
                                    folder.resolve("bot.py"),
                                    source.replaceAll("(?m)^(\\w+ = lockstep\\.|print\\().*", "")
                                            .replace("[\"weight\"] = ", "[\"weight\"] = 5 * ")
                                            .replaceAll("target_weight\\([\\w.]+, ", "$0 5 * ")));
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Template.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = "HEDGED_MAKER") // it needs two markets of one coin
    void shouldRunATemplate(Template template) throws IOException {
        final Path project = folder.resolve("project");
        Project.named("example", template).write(project);
        try (Stream<Path> files = Files.walk(project.resolve("src/main/java"))) {
            checkJava(
                    "Example",
                    Files.readString(
                            files.filter(Files::isRegularFile).findFirst().orElseThrow()),
                    template == Template.PAIRS);
        }
    }

    /** Spot weights are multiplied, so that the strategy wants more than it can pay for. */
    private void checkJava(String name, String source, boolean isPair) throws IOException {
        final Path sources = Files.createDirectories(folder.resolve("src"));
        Files.writeString(
                sources.resolve(name + ".java"),
                isPair ? source : source.replaceAll("targetWeight\\((.*)\\);", "targetWeight(5 * ($1));"));
        JarBuilder.compile(sources, folder.resolve("classes"), List.of());
        JarBuilder.pack(folder.resolve("classes"), folder.resolve("example.jar"));
        final String strategy = "--strategy=" + folder.resolve("example.jar");
        if (source.contains(".calculation(")) {
            final String model = blocks(ROOT.resolve("ops/docs/strategies/python-models.md"))
                            .getFirst() + "\ndef fairTicks(quote):\n    return 2 * quote[1]\n";
            check(
                    false,
                    strategy,
                    "--symbol=BTCUSDT,ETHUSDT",
                    "--worker=" + Files.writeString(folder.resolve("model.py"), model));
        } else if (source.contains("PortfolioStrategy")) {
            check(isPair, strategy, isPair ? "--symbol=ETHUSDT,BTCUSDT" : "--symbol=BTCUSDT,ETHUSDT,SOLUSDT,ADAUSDT");
        } else {
            check(false, strategy, "--symbol=BTCUSDT", "--set=averageNs=12h"); // its default is shorter than a candle
        }
    }

    private static void check(boolean isPair, String... options) throws IOException {
        final List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(
                "--json", "--source=" + TestData.file(CANDLES), isPair ? "--market=linear" : "--capital=" + CAPITAL));
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitCode = new CommandLine(new BacktestMain())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words.toArray(String[]::new));
        assertThat(exitCode).as(err.toString()).isZero();
        final JsonNode result = new ObjectMapper().readTree(out.toString());
        assertThat(result.required("notes") + " " + result.required("whyNot"))
                .doesNotContainIgnoringCase("halt", "stopped sending");
        assertThat(result.required("fillList")).isNotEmpty();
        if (isPair) {
            return;
        }
        double cash = CAPITAL;
        for (final JsonNode fill : result.required("fillList")) {
            final double value =
                    fill.get("quantity").asDouble() * fill.get("price").asDouble();
            cash += (fill.get("side").asText().equals("buy") ? -value : value)
                    - fill.get("fee").asDouble();
            assertThat(cash).as("cash after %s", fill).isGreaterThan(-0.0001);
            assertThat(fill.get("position").asDouble()).isNotNegative();
        }
    }
}
