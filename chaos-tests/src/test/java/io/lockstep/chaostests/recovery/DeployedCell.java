package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.project.StrategyMain;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.status.StatusMain;
import io.lockstep.cli.LockstepMain;
import io.lockstep.codecs.FreePorts;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.services.Await;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A cell that {@code init} has created and {@code up} runs, operated through the commands of the manual. */
final class DeployedCell implements AutoCloseable {
    /** Holds its size with a distant stop. The parameter {@code megabytes} allocates up to just below the budget. */
    private static final String HOLD = """
        import io.lockstep.strategyapi.*;
        public final class Hold implements PortfolioStrategy {
            private final Param size, megabytes;
            private final Variable target;
            public Hold(Portfolio portfolio) {
                size = portfolio.param("size", 0.01, 0.0, 1.0);
                megabytes = portfolio.param("megabytes", 0, 0, 63);
                target = portfolio.variable("target", 0);
            }
            public void onQuote(Instrument coin) {
                if (megabytes.getInt() > 0) { coin.because("bytes", new byte[megabytes.getInt() << 20].length); }
                if (target.get() != size.get()) {
                    target.set(size.get());
                    coin.targetPosition(size.get());
                    coin.stopLoss(coin.price() / 2);
                }
            }
        }
        """;

    private final Path directory;
    private final String heap;
    private final Deployment deployment;
    private final List<ChildProcess> children = new ArrayList<>();

    /**
     * @param heap of every process
     * @param settings for the deployment file, by the base port. The ports up to 180 above it are free
     */
    DeployedCell(Path directory, String heap, IntFunction<String> settings) throws IOException {
        this.directory = directory;
        this.heap = heap;
        final int basePort = FreePorts.find(IntStream.rangeClosed(0, 180).toArray());
        execute(new InitMain(), directory.toString(), "--base-port=" + basePort).succeeded();
        append(Harness.RECOVERY_DRILL.text());
        append("""
            venue.speed = "0.1"
            node.strategies = "%s/data/uploads"
            cell {
              instruments = [{ id = 0, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 1, venue = BINANCE_USDM, symbol = ETHUSDT }]
              shards = [{ id = 0, account = 1, instrument = 0, limits = ${cell.btc} }, { id = 1, account = 1, instrument = 1, limits = ${cell.btc} }]
              strategies = []
            }
            """.formatted(directory) + settings.apply(basePort));
        deployment = Deployment.load(file());
    }

    record Result(int exitCode, String output) {
        String succeeded() {
            assertThat(exitCode).as(output).isZero();
            return output;
        }
    }

    static Result execute(Object command, String... arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        return new Result(
                (command instanceof CommandLine line ? line : new CommandLine(command))
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments),
                text.toString());
    }

    /** Runs a command in this JVM, with the deployment file. */
    Result run(Object command, String words) {
        return execute(command, ("--config=" + file() + " " + words).split(" "));
    }

    String command(String words) {
        return run(new CommandMain(), words).succeeded();
    }

    /** Starts a command in a process of its own. */
    ChildProcess start(String name, List<String> environment, String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "AWS_EC2_METADATA_DISABLED=true",
                "_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -Dlockstep.root=" + System.getProperty("lockstep.root") + " "
                        + heap));
        command.addAll(environment);
        command.addAll(ChildProcess.command(heap, LockstepMain.class.getName(), List.of(arguments)));
        children.add(new ChildProcess(name, directory, command));
        children.getLast().start();
        return children.getLast();
    }

    void up() throws IOException {
        start("up", List.of(), "up", "--config=" + file());
    }

    void awaitReady() {
        run(new StatusMain(), "--wait 200s").succeeded();
    }

    /** Only the members receive the jar. The strategies trade on the shards in the order of their names. */
    void deployHold(String... names) throws IOException {
        for (int shard = 0; shard < names.length; shard++) {
            append("cell.strategies += { id = %d, name = %s, kind = hold, shards = [%d], parameters {}, start = true }"
                    .formatted(shard + 1, names[shard], shard));
        }
        final Path jar = JarBuilder.build("Hold", HOLD, Files.createDirectory(directory.resolve("project")));
        execute(
                        StrategyMain.commandLine(),
                        "deploy",
                        jar.toString(),
                        "--offline",
                        "--config=" + file(),
                        "--cell=" + file())
                .succeeded();
        Files.delete(jar);
    }

    /** Waits until {@code command show} has a match of each regular expression. */
    void awaitShown(String... patterns) throws Exception {
        final StringBuilder shown = new StringBuilder();
        try {
            Await.until(List.of(patterns).toString(), Duration.ofSeconds(1), () -> {
                shown.replace(0, shown.length(), run(new CommandMain(), "show").output());
                return Stream.of(patterns)
                        .allMatch(pattern ->
                                Pattern.compile(pattern).matcher(shown).find());
            });
        } catch (TimeoutException e) {
            throw new AssertionError(shown.toString(), e);
        }
    }

    void resume() {
        command("--set principal=operator-2 approve "
                + find("approve (\\d+)", run(new CommandMain(), "unkill").output()));
    }

    /** The first group of the first match. */
    static String find(String regex, String text) {
        final Matcher match = Pattern.compile(regex).matcher(text);
        assertThat(match.find()).as("%s in %s", regex, text).isTrue();
        return match.group(1);
    }

    /** The fields of the fills in the venue's own ledger. */
    List<Map<String, String>> venueFills() throws IOException {
        return VenueLedgerFile.read(directory.resolve("data/venue/venue-ledger.jsonl")).stream()
                .filter(VenueLedgerFile.Line::isFill)
                .map(VenueLedgerFile.Line::fields)
                .toList();
    }

    /** The filled quantity of each order at the venue. */
    List<String> filledOrders() throws IOException {
        return venueFills().stream()
                .collect(Collectors.toMap(
                        fill -> fill.get("orderId"), fill -> new BigDecimal(fill.get("quantity")), BigDecimal::add))
                .values()
                .stream()
                .map(BigDecimal::toPlainString)
                .toList();
    }

    DeployedProcess first(ProcessKind kind) {
        return deployment.all(kind).getFirst();
    }

    String log(String process) throws IOException {
        return Files.readString(directory.resolve("data/logs/" + process + ".log"));
    }

    Path file() {
        return directory.resolve("lockstep.conf");
    }

    private void append(String text) throws IOException {
        Files.writeString(file(), text + "\n", StandardOpenOption.APPEND);
    }

    /** Kills every process except the venue. */
    void kill() throws IOException {
        final List<ProcessHandle> all = new ArrayList<>();
        for (final ChildProcess child : children) {
            child.children()
                    .forEach(each -> all.addAll(
                            Stream.concat(Stream.of(each), each.descendants()).toList()));
            child.kill();
        }
        children.clear();
        venue().ifPresent(all::remove);
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each -> each.onExit().orTimeout(1, TimeUnit.MINUTES).join());
    }

    private Optional<ProcessHandle> venue() throws IOException {
        return PidFile.of(deployment, first(ProcessKind.VENUE)).running();
    }

    void killWithVenue() throws IOException {
        kill();
        venue().filter(ProcessHandle::destroyForcibly)
                .ifPresent(each -> each.onExit().orTimeout(1, TimeUnit.MINUTES).join());
    }

    @Override
    public void close() throws IOException {
        killWithVenue();
    }
}
