package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.services.Await;
import io.lockstep.services.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A package's installation, and a cell that its {@code init --hosts} has created and its {@code up} runs. */
final class PackagedCell implements AutoCloseable {
    static final Path ROOT =
            Path.of(System.getProperty("lockstep.root", "../..")).toAbsolutePath();

    private static final Shell SHELL = Shell.withTimeout(Duration.ofMinutes(10));

    /** One market maker, and timeouts for a busy machine. */
    private static final String SETTINGS = """
        deployment.edge = ""
        venue.speed = "0.2"
        node { idle = sleep, session-timeout = 8s, election-timeout = 2s, leader-heartbeat-timeout = 4s, startup-canvass-timeout = 8s }
        gateway.absence-margin = 1s
        operator.timeout = 60s
        cell {
          btc { stale-after = 60s, place-within = 5s }
          instruments = [{ id = 0, venue = BINANCE_SPOT, symbol = BTCUSDT }, { id = 1, venue = BINANCE_USDM, symbol = BTCUSDT }]
          shards = [{ id = 0, account = 0, instrument = 0, limits = ${cell.btc} }, { id = 1, account = 1, instrument = 1, limits = ${cell.btc} }]
          strategies = [{ id = 1, name = maker-btc-spot, kind = market-maker, shard = 0, parameters = ${cell.maker-btc}, start = true }]
        }
        """;

    private final Path directory;
    private final List<ChildProcess> background = new ArrayList<>();
    private final List<ProcessHandle> successors = new ArrayList<>();

    PackagedCell(Path directory) {
        this.directory = directory;
    }

    /** A loopback address of this JVM alone, so that the cell can use the ports that the runbooks name. */
    static String host(int machine) {
        final long pid = ProcessHandle.current().pid();
        return "127." + (100 + (pid >> 8) % 150) + "." + pid % 256 + "." + machine;
    }

    /** Runs only the function of a built tree's package script that lays out the archive's contents. */
    void install(Path tree, String name) throws IOException {
        run("cd '" + tree + "'; eval \"$(sed -e '/^cd /d' -e '/^if .*--image/,$d' ops/package/build)\"; stage '"
                + directory.resolve(name) + "'");
    }

    void start(Path tree, int machines) throws Exception {
        install(tree, "installed");
        start(machines, "");
    }

    /** Starts the installation in the directory {@code installed}. */
    void start(int machines, String settings) throws Exception {
        Programs.require("curl");
        run("ln -s installed/bin/lockstep .");
        run("lockstep init --hosts "
                + IntStream.rangeClosed(1, machines)
                        .mapToObj(PackagedCell::host)
                        .collect(Collectors.joining(",")));
        configure(SETTINGS + settings);
        spawn("up", "lockstep up");
        run("lockstep status --wait 4m");
        awaitTrading();
    }

    void configure(String text) throws IOException {
        Files.writeString(directory.resolve("lockstep.conf"), text + "\n", StandardOpenOption.APPEND);
    }

    private List<String> bash(String line) {
        return List.of(
                "env",
                "-u",
                "LOCKSTEP_CONFIG",
                "-C",
                directory.toString(),
                "PATH=" + directory + ":" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "LOCKSTEP_JAVA_OPTIONS=-Xmx512m -XX:TieredStopAtLevel=1",
                "no_proxy=*",
                "bash",
                "-ec",
                "set -o pipefail; exec 2>&1; " + line);
    }

    Shell.Result attempt(String line) throws IOException {
        final Shell.Result result = SHELL.run(bash(line));
        System.out.println("$ " + line + "\n" + result.output());
        Pattern.compile("in the background as process (\\d+)")
                .matcher(result.output())
                .results()
                .forEach(match ->
                        ProcessHandle.of(Long.parseLong(match.group(1))).ifPresent(successors::add));
        return result;
    }

    String run(String line) throws IOException {
        return run(line, 0);
    }

    String run(String line, int exitCode) throws IOException {
        final Shell.Result result = attempt(line);
        assertThat(result.exitCode()).as("%s%n%s", line, result.output()).isEqualTo(exitCode);
        return result.output();
    }

    void spawn(String name, String line) throws IOException {
        background.add(new ChildProcess(name, directory, bash("exec " + line)));
        background.getLast().start();
    }

    /** Ends the processes that {@code upgrade} has left in the background. */
    void stopSuccessors() {
        successors.forEach(ProcessHandle::destroy);
        successors.forEach(each -> each.onExit()
                .completeOnTimeout(each, 1, TimeUnit.MINUTES)
                .join()
                .destroyForcibly());
        successors.clear();
    }

    /** The setting {@code members}, in HOCON. */
    String members() {
        return Deployment.load(directory.resolve("lockstep.conf")).all(ProcessKind.MEMBER).stream()
                .map(member -> "\"" + member.address() + "\"")
                .toList()
                .toString();
    }

    /** Repeats a command until its output matches. */
    void awaitOutput(String line, String regex) throws Exception {
        Await.until(
                regex + " from " + line,
                Duration.ofSeconds(1),
                () -> Pattern.compile(regex).matcher(attempt(line).output()).find());
    }

    /** Requests a change that needs four-eyes approval, and returns its number. */
    String request(String line) throws IOException {
        return find("approve (\\d+)", run(line, 1));
    }

    /** Halts, and closes every position. The market maker's may be too small for the venue, which the command must report. */
    void flatten() throws IOException {
        final Shell.Result result = attempt("lockstep kill --flatten");
        final boolean hasRemainder = result.output().contains("rejected: NOTIONAL_BELOW_MINIMUM");
        assertThat(result.exitCode()).as(result.output()).isEqualTo(hasRemainder ? 1 : 0);
    }

    /** The first group of the first match. */
    static String find(String regex, String text) {
        final Matcher match = Pattern.compile(regex).matcher(text);
        assertThat(match.find()).as("%s in %s", regex, text).isTrue();
        return match.group(1);
    }

    /** The lines of one kind in the venue's own ledger. */
    List<String> facts(String kind) {
        final String text =
                contentOf(CellReport.ledgerIn(directory.resolve("data")).toFile());
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.contains("\"fact\":\"" + kind + "\""))
                .toList();
    }

    void awaitTrading() throws Exception {
        final int wanted = facts("accepted").size() + 3;
        Await.until("new orders at the venue", () -> facts("accepted").size() >= wanted);
    }

    /** Places an order far below the market, and returns the venue's id of it. */
    long restOrder(int shard) throws Exception {
        final String price = Integer.toString(20_000 + facts("order").size());
        run("lockstep command submit --shard " + shard + " BUY 0.01 --price " + price);
        final Supplier<Optional<String>> line = () -> facts("order").stream()
                .filter(each -> each.contains("\"price\":\"" + price))
                .findFirst();
        Await.until("the order at the venue", () -> line.get().isPresent());
        final long id = VenueLedgerFile.parse(line.get().orElseThrow()).orderId();
        Await.until("its acceptance", () -> has("accepted", id));
        return id;
    }

    boolean has(String fact, long orderId) {
        return facts(fact).stream().anyMatch(line -> line.matches(".*\"orderId\":" + orderId + "\\b.*"));
    }

    /** Stops a halted cell, and compares the venue's ledger with the members' logs. */
    void audit() throws Exception {
        awaitOutput("curl -s http://" + host(1) + ":20006/status", "\"openOrders\":0");
        run("lockstep command snapshot");
        close();
        final CellReport report = CellReport.of(directory.resolve("data"), List.of(), List.of());
        System.out.println(report.summary());
        assertThat(report.isGood()).as(report.summary()).isTrue();
    }

    @Override
    public void close() {
        stopSuccessors();
        for (final ChildProcess process : background.reversed()) {
            final List<ProcessHandle> children = process.isAlive() ? process.children() : List.of();
            process.stop();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
