package io.lockstep.benchmarks.cell;

import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.python.Python;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.SystemUtil;

/** One person's dry run, started with {@code init} and {@code up}. A separate paper venue is the exchange, and is not measured. Needs Linux. */
public final class SmallCell implements AutoCloseable {
    private static final int PAIRS = 20;
    private static final int EXCHANGE_PORT = 190;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String RUNNING = "running as strategy";
    private static final String CURRENT = "a current bar";

    private static final String ON_BAR = """
                    self.state[bar.symbol] = float(pandas.Series(self.history(bar.symbol, 20).close).mean())
                    if time.time() - bar.time.timestamp() < 1:
                        print("%s")
            """.formatted(CURRENT);

    private final Path directory;
    private final List<Process> started = new ArrayList<>();

    public SmallCell(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    public static boolean canRun() {
        return SystemUtil.isLinux() && Python.isAvailable("pandas");
    }

    /** On a market as still as that of {@code cell.idle.cores}. */
    static void measureFootprint(Path directory, int warmUpSeconds, int seconds, Figures figures) throws IOException {
        try (SmallCell cell = new SmallCell(directory)) {
            final Deployment deployment = cell.start("127.0.0.1", "5m", "0.001", "");
            await("the bot", () -> !runnersWith(deployment, RUNNING).isEmpty());
            pause(warmUpSeconds);
            final List<ProcessHandle> all = cell.processes();
            final long startNs = System.nanoTime();
            final long cpuNs = cpuNs(all);
            pause(seconds);
            figures.add("cell.small.idleCores", (cpuNs(all) - cpuNs) / (double) (System.nanoTime() - startNs), "cores");
            figures.add("cell.small.megabytes", cell.megabytes(), "MB");
        }
    }

    /** The machines are loopback addresses. The bot's is frozen, so that its peers see only silence, until a successor handles a current bar. */
    static void measureFailover(Path directory, Figures figures) throws IOException {
        try (SmallCell cell = new SmallCell(directory)) {
            final Deployment deployment =
                    cell.start("127.0.0.1,127.0.0.2,127.0.0.3", "1s", "0.05", "deployment.compact = false");
            await(
                    "two standbys",
                    () -> runnersWith(deployment, "standing by").size() == 2
                            && runnersWith(deployment, CURRENT).size() == 1);
            final String host = runnersWith(deployment, CURRENT).getFirst().host();
            final List<ProcessHandle> victims = new ArrayList<>();
            for (final DeployedProcess process : deployment.processes()) {
                if (process.host().equals(host) && process.kind() != ProcessKind.VENUE) {
                    final PidFile pid = PidFile.of(deployment, process);
                    Files.writeString(pid.stopMarker(), "");
                    victims.add(pid.running().orElseThrow());
                    victims.addAll(victims.getLast().descendants().toList());
                }
            }
            try {
                final long startNs = System.nanoTime();
                Shell.withTimeout(TIMEOUT)
                        .require(List.of(
                                "sh",
                                "-c",
                                victims.stream()
                                        .map(each -> " " + each.pid())
                                        .collect(Collectors.joining("", "kill -STOP", ""))));
                await("the successor", () -> runnersWith(deployment, CURRENT).size() > 1);
                figures.add("cell.botFailoverSeconds", (System.nanoTime() - startNs) / 1e9, "s");
            } finally {
                victims.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private Deployment start(String hosts, String timeframe, String speed, String settings) throws IOException {
        final Deployment deployment = init(hosts, timeframe, ON_BAR, speed, settings);
        up();
        return deployment;
    }

    /**
     * Starts the exchange, and writes the deployment.
     *
     * @param onBar the body of the bot's method of that name
     */
    public Deployment init(String hosts, String timeframe, String onBar, String speed, String settings)
            throws IOException {
        final int base = FreePorts.findForCells(1);
        final String symbols = IntStream.rangeClosed(1, PAIRS)
                .mapToObj(number -> "C" + number + "USDT")
                .collect(Collectors.joining(","));
        final Path bot = Files.writeString(directory.resolve("average.py"), """
    import time
    import pandas
    from lockstep import Bot

    class Average(Bot):
        symbols = "%s".split(",")
        timeframe = "%s"

        def on_bar(self, bar):
    """.formatted(symbols, timeframe) + onBar);
        launch(
                "venue-simulator",
                "--config=/dev/null",
                "--port=" + (base + EXCHANGE_PORT),
                "--set=http-port=0",
                "--source=synthetic:" + symbols,
                "--speed=" + speed);
        Shell.withTimeout(TIMEOUT)
                .require(Launcher.lockstep(List.of(
                        "init",
                        directory.toString(),
                        "--bot=" + bot,
                        "--hosts=" + hosts,
                        "--base-port=" + base,
                        "--exchange=" + VenueRegistry.DEFAULT.name() + ":http://127.0.0.1:" + (base + EXCHANGE_PORT))));
        final Path file = Files.writeString(
                directory.resolve("lockstep.conf"),
                "runner.offline = true\ndeployment.announce = false\n" + settings,
                StandardOpenOption.APPEND);
        return Deployment.load(file);
    }

    public void up() throws IOException {
        launch("up", "--config=" + directory.resolve("lockstep.conf"));
    }

    /** Ends the latest {@link #up}. */
    public void down() {
        stop(started.removeLast());
    }

    /** The output of the latest {@link #up}. */
    public String output() {
        return read(directory.resolve("up.log"));
    }

    /** The proportional set size of all its processes. */
    public double megabytes() {
        return processes().stream().mapToLong(SmallCell::pssBytes).sum() / 1e6;
    }

    private List<ProcessHandle> processes() {
        final ProcessHandle up = started.getLast().toHandle();
        return Stream.concat(Stream.of(up), up.descendants()).toList();
    }

    /** Starts a command, which runs until this is closed. */
    public void launch(String... arguments) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(Launcher.lockstep(List.of(arguments)))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(arguments[0] + ".log").toFile());
        builder.environment().putAll(Map.of("LOCKSTEP_COMPACT", "1", "LOCKSTEP_NO_BUILD", "1"));
        started.add(builder.start());
    }

    private static List<DeployedProcess> runnersWith(Deployment deployment, String logged) {
        return deployment.all(ProcessKind.RUNNER).stream()
                .filter(runner -> read(deployment.dataDirOf(runner).resolve("bots/average/bot.log"))
                        .contains(logged))
                .toList();
    }

    private static long cpuNs(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(each -> each.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    private static long pssBytes(ProcessHandle process) {
        return read(Path.of("/proc", Long.toString(process.pid()), "smaps_rollup"))
                .lines()
                .filter(line -> line.startsWith("Pss:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void pause(int seconds) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, seconds, TimeUnit.SECONDS)
                .join();
    }

    public static void await(String subject, BooleanSupplier condition) throws IOException {
        await(subject, TIMEOUT, condition);
    }

    public static void await(String subject, Duration timeout, BooleanSupplier condition) throws IOException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("timed out after " + timeout.toSeconds() + " s, waiting for " + subject);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    @Override
    public void close() {
        started.reversed().forEach(SmallCell::stop);
    }

    private static void stop(Process process) {
        process.destroy();
        process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
