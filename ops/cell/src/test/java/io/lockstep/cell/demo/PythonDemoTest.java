package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.PythonService;
import io.lockstep.cell.TradingCell;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.python.Python;
import io.lockstep.services.JarBuilder;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the examples of the manual in the demo. The scenarios bot and worker of {@code lockstep chaos} add the faults. */
@Tag("slow")
final class PythonDemoTest {
    private static final String BOTS = "strategies/python-live.md";
    private static final String MODELS = "strategies/python-models.md";

    @TempDir
    Path folder;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    private static String block(String page, String language) throws IOException {
        return Files.readString(Path.of("../docs", page))
                .split("```" + language + "\n", -1)[1]
                .split("```", -1)[0];
    }

    /** The arguments of each example of a subcommand, with the paths of the files in {@link #folder}. */
    private List<List<String>> examples(String page, String subcommand) throws IOException {
        return Pattern.compile("(?m)^    lockstep " + subcommand + " (.*)")
                .matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .map(line -> Stream.of(line.group(1).split(" "))
                        .map(word -> word.matches(".*\\.(py|jar)")
                                ? folder.resolve(word).toString()
                                : word)
                        .toList())
                .toList();
    }

    @BeforeEach
    void saveExamples() throws IOException {
        Files.writeString(folder.resolve("dips.py"), block(BOTS, "python"));
        Files.writeString(folder.resolve("model.py"), block(MODELS, "python"));
    }

    private static String[] join(List<String> first, Object... more) {
        return Stream.concat(first.stream(), Stream.of(more).map(Object::toString))
                .toArray(String[]::new);
    }

    private DemoOptions options(String page, String... more) throws IOException {
        final List<String> arguments = new ArrayList<>(examples(page, "demo").getFirst());
        arguments.addAll(List.of(more));
        final CommandLine command = DemoMain.commandLine();
        command.parseArgs(join(
                arguments,
                "--headless",
                "--for",
                "1h",
                "--gateways",
                1,
                "--data-dir",
                folder.resolve("data"),
                "--cache",
                folder.resolve("cache")));
        return command.<DemoMain>getCommand().options();
    }

    private static String succeed(CommandLine command, String... arguments) {
        final StringWriter text = new StringWriter();
        final int exitCode = command.setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments);
        assertThat(exitCode).as(text.toString()).isZero();
        return text.toString();
    }

    @Test
    void shouldRefuseWrongOptionsBeforeStartingACell() {
        assertThatThrownBy(() -> options(BOTS, "--set", "wieght=1"))
                .hasMessageStartingWith("dips has no parameter wieght: use one of [weight, capital");
        assertThatThrownBy(() -> options(BOTS, "--worker", "model.py")).hasMessage("--worker needs --strategy-jar");
    }

    @Test
    void shouldKeepExitsAndStateBetweenRunsAndExplainItsOrders() throws IOException {
        try (DemoRun run = new DemoRun(options(BOTS))) {
            final TradingCell trading = run.trading();
            trading.await("a position with two exits and a backstop", () -> {
                run.poll();
                return trading.observer().ask(PythonDemoTest::isProtected);
            });

            run.stopPython();
            trading.await(
                    "the release of the lease",
                    () -> trading.observer().ask(host -> !bot(host).lease().isOnline()));
            assertThat(trading.observer().<Boolean>ask(PythonDemoTest::isProtected))
                    .isTrue();

            runAgainAndExit(trading);
            final CellReport report = run.finish();
            assertThat(report.isGood()).as(report.summary()).isTrue();
        }

        assertThat(succeed(
                        ArchiveMain.commandLine(),
                        "why",
                        "--data-dir",
                        folder.resolve("data").toString(),
                        "1"))
                .contains("dips", "average");
    }

    @Test
    @Tag("long")
    void shouldCancelTheBackstopWhenTheDemoEndsDuringAKill() throws IOException {
        try (DemoRun run = new DemoRun(options(BOTS))) {
            final TradingCell trading = run.trading();
            trading.await(
                    "a position with its backstop", () -> trading.observer().ask(PythonDemoTest::isProtected));
            succeed(
                    new CommandLine(new CommandMain()),
                    "--config=" + folder.resolve("data/operator.conf"),
                    "--set=timeout=2m",
                    "kill");

            final CellReport report = run.finish();
            assertThat(report.isGood()).as(report.summary()).isTrue();
        }
    }

    private void runAgainAndExit(TradingCell trading) throws IOException {
        final List<String> example = examples(BOTS, "bot run").getFirst();
        final List<String> options = List.of(join(
                example.subList(1, example.size()),
                "--timeframe",
                "2s",
                "--offline",
                "--cache",
                folder.resolve("cache")));
        final List<String> output = new ArrayList<>();
        try (PythonService bot = PythonService.bot(
                PythonService.Target.of(trading.cell()), "again", Path.of(example.getFirst()), options, output::add)) {
            trading.await("the second run", () -> {
                bot.poll();
                return bot.hasFailed() || output.stream().anyMatch(line -> line.contains("running as"));
            });
            assertThat(output).anyMatch(line -> line.contains("with its state from log position"));

            assertThat(examples(BOTS, "(?:command|strategy)"))
                    .hasSize(3)
                    .allSatisfy(command -> assertThat(succeed(
                                    new CommandLine(new CommandMain()),
                                    join(
                                            List.of(
                                                    "--config",
                                                    folder.resolve("data/operator.conf")
                                                            .toString(),
                                                    "--set",
                                                    "timeout=2m"),
                                            command.toArray())))
                            .contains("dips"));
            trading.await(
                    "the end of the position",
                    () -> trading.observer().ask(host -> leg(host).side() == 0));
        }
    }

    /** So that the test need not wait for a trend, the bars last a second, and each result reverses the decision. */
    @Test
    @Tag("long")
    void shouldTradeOnTheResultsOfAModel() throws IOException {
        final String source = block(MODELS, "java")
                .replace("\"1h\"", "\"1s\"")
                .replace("ofMillis(500)", "ofSeconds(5)")
                .replace("result.get() > 0", "result.instrument().position() == 0");
        Files.move(JarBuilder.build("Slope", source, folder.resolve("build")), folder.resolve("slope.jar"));
        final List<String> calc = examples(MODELS, "calc").getFirst();

        try (DemoRun run = new DemoRun(options(MODELS))) {
            final TradingCell trading = run.trading();
            trading.await("an order", () -> trading.ledger().orders() > 0);

            run.stopPython();
            try (PythonService pool = PythonService.calc(
                    PythonService.Target.of(trading.cell()),
                    Path.of(calc.get(1)),
                    calc.subList(2, calc.size()),
                    _ -> {})) {
                trading.await("four workers", () -> pool.process().children().size() == 4);
                final long orders = trading.ledger().orders();
                trading.await(
                        "an order from the second pool", () -> trading.ledger().orders() > orders);
            }
        }
    }

    private static boolean isProtected(EngineHost host) {
        return leg(host).side() > 0
                && host.state().orders().openCount() == 2
                && host.state().orders().backstopCount() == 1;
    }

    private static BotStrategy bot(EngineHost host) {
        return Objects.requireNonNull(BotStrategy.of(host.state().strategies().find(100)));
    }

    private static PortfolioLeg leg(EngineHost host) {
        return bot(host).portfolio().legs()[0];
    }
}
