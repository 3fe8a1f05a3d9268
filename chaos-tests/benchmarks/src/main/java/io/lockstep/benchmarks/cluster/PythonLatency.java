package io.lockstep.benchmarks.cluster;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.PythonService;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.JarBuilder;
import io.lockstep.strategies.StrategyJars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The latencies of a live bot and of a model signal, against the round trip of a bare cluster at the same rate. */
public final class PythonLatency {
    private static final long RATE = 500;
    private static final int WARM_UP_WINDOW = 256;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int OPERATOR_SOURCE = 190;
    private static final String SAMPLE = "median_us ";

    /** Prints the median of the recorded microseconds once a second. */
    private static final String RECORDER = """
            import statistics, time

            samples, due = [], 0

            def record(micros):
                global due
                samples.append(micros)
                if time.monotonic() >= due:
                    print("median_us", statistics.median(samples))
                    samples.clear()
                    due = time.monotonic() + 1

            """;

    private static final String BOT = RECORDER + """
            from lockstep import Bot

            class Stopwatch(Bot):
                def on_quote(self, quote):
                    record(time.time_ns() / 1e3 - quote.time.timestamp() * 1e6)
            """;

    private static final String MODEL = RECORDER + """
            def echo(inputs):
                record(inputs[0])
                return 1.0
            """;

    /** Each request carries the round trip of the one before it, by the log's clock. */
    private static final String STRATEGY = """
            import io.lockstep.strategyapi.*;
            import java.time.*;

            public final class Asks implements PortfolioStrategy {
                private final Portfolio portfolio;
                private final Calculation echo;
                private final Variable askedMicros;
                private final Variable tookMicros;

                public Asks(Portfolio portfolio) {
                    this.portfolio = portfolio;
                    echo = portfolio.calculation("echo");
                    askedMicros = portfolio.variable("asked", 0);
                    tookMicros = portfolio.variable("took", 0);
                }

                private double nowMicros() {
                    return portfolio.now().getEpochSecond() * 1e6 + portfolio.now().getNano() / 1e3;
                }

                public void onQuote(Instrument instrument) {
                    if (echo.request(Duration.ofMillis(100), tookMicros.get())) {
                        askedMicros.set(nowMicros());
                    }
                }

                public void onCalculation(Calculation result) {
                    tookMicros.set(nowMicros() - askedMicros.get());
                }
            }
            """;

    private final Path directory;
    private final int seconds;
    private final List<String> memberSettings;
    private final List<Double> medians = new ArrayList<>();

    /** @param seconds of each measurement, after a warm-up that is as long */
    public PythonLatency(Path directory, int seconds, List<String> memberSettings) {
        this.directory = directory;
        this.seconds = seconds;
        this.memberSettings = memberSettings;
    }

    public void run(Figures figures) throws IOException {
        figures.say(
                "live",
                "Three members with running market makers, at " + RATE + " quotes a second; medians of " + seconds
                        + " s. Bare: the round trip of a"
                        + " cluster that only echoes. Bot: from the leader's timestamp of a quote, which precedes its commit, to on_quote."
                        + " Signal: from the log entry that requests a calculation to the entry of its result. Hung worker: the"
                        + " cluster's round trip while the only worker is paused, divided by that while it works.");
        final double bare = ClusterRun.run(
                        ClusterRun.Service.ECHO,
                        new ClusterRun.Load(RATE, seconds),
                        memberSettings,
                        directory.resolve("bare"))
                .micros(50);
        figures.add("python.bareRoundTrip.p50Micros", bare, "us");
        final Path jar = JarBuilder.build("Asks", STRATEGY, directory);
        final String kind = StrategyJars.of(jar).resolve("asks");
        final List<String> settings = new ArrayList<>(memberSettings);
        settings.add("strategies=" + jar);
        try (BenchCluster cluster = new BenchCluster(directory.resolve("cell"), 3, NodeMain.class.getName(), settings);
                RuntimeDirectory runtime = new RuntimeDirectory("bench");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                TradingLoad trading = new TradingLoad(cluster, driver.aeronDirectoryName());
                LoadClient client =
                        new LoadClient(cluster, driver.aeronDirectoryName(), TradingLoad.INSTRUMENTS, trading)) {
            final PythonService.Target target =
                    new PythonService.Target(cluster.address(), cluster.principals(), jar.toString(), directory);
            client.saturate(
                    WARM_UP_WINDOW, Math.ceilDiv(seconds, 3)); // the bare members were warmed up in this way too
            final Path bot = Files.writeString(directory.resolve("stopwatch.py"), BOT);
            try (PythonService service = PythonService.bot(target, "bot", bot, List.of("--offline"), this::onOutput)) {
                report(figures, "python.commitToCallback", measure(client, service), bare);
                whileTrading(client, service::close);
            }
            final OperatorConfig operator = new OperatorConfig(
                    cluster.address(), cluster.principals(), "operator", OPERATOR_SOURCE, TIMEOUT_NS);
            whileTrading(client, () -> startStrategy(operator, driver.aeronDirectoryName(), kind));
            final Path model = Files.writeString(directory.resolve("echo_model.py"), MODEL);
            try (PythonService service = PythonService.calc(
                    target, model, List.of("--workers", "1", "--set", "hang-timeout=1h"), this::onOutput)) {
                report(figures, "python.signalRoundTrip", measure(client, service), bare);
                figures.add("python.hungWorker.clusterRoundTripRatio", hungWorkerRatio(client, service), "ratio");
            }
        }
    }

    /** The load's sessions would time out while this thread waits. */
    private static void whileTrading(LoadClient client, Runnable step) throws IOException {
        final CompletableFuture<Void> done = CompletableFuture.runAsync(step);
        while (!done.isDone()) {
            client.roundTrips(RATE, 1);
        }
        done.join();
    }

    private static void startStrategy(OperatorConfig operator, String aeronDirectory, String kind) {
        try (OperatorDesk desk = new OperatorDesk(operator, aeronDirectory)) {
            final Commands commands = new Commands(desk, TIMEOUT_NS);
            commands.execute(new DefineStrategy("10", "asks", kind, "0,1,2,3", null));
            commands.tell("asks", StrategyAction.START);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onOutput(String line) {
        if (line.startsWith(SAMPLE)) {
            medians.add(Double.parseDouble(line.substring(SAMPLE.length())));
        }
    }

    private double measure(LoadClient client, PythonService service) throws IOException {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        medians.clear();
        while (medians.size() < 2 * seconds) {
            client.roundTrips(RATE, 1);
            service.poll();
            if (service.hasFailed() || System.nanoTime() - deadlineNs > TimeUnit.SECONDS.toNanos(2L * seconds)) {
                throw new IOException(service.process().name() + " does not report latencies: "
                        + Files.readString(Path.of(service.process().log())));
            }
        }
        return Median.of(
                medians.stream().skip(seconds).mapToDouble(Double::doubleValue).toArray());
    }

    private double hungWorkerRatio(LoadClient client, PythonService calc) throws IOException {
        final double working = (double) client.roundTrips(RATE, seconds).getValueAtPercentile(50);
        for (final ProcessHandle worker : calc.process().children()) {
            ChildProcess.signal(worker.pid(), "STOP");
        }
        return client.roundTrips(RATE, seconds).getValueAtPercentile(50) / working;
    }

    private static void report(Figures figures, String name, double micros, double bareMicros) {
        figures.add(name + ".p50Micros", micros, "us");
        figures.add(name + ".bareRoundTrips", micros / bareMicros, "ratio");
    }
}
