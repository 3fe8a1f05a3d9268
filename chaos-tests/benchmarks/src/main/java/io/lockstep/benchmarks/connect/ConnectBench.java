package io.lockstep.benchmarks.connect;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.cluster.BenchCluster;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.ConnectProcess;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Runs the connectors in this JVM, between a cluster of one member and real servers. */
final class ConnectBench {
    static final int EVENTS_PER_SECOND = 1_000;

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** @param perSecond from the first commit to the last, which leaves out connecting */
    private record CatchUp(long events, double perSecond) {}

    private final Path directory;
    private final KafkaServer kafka;
    private final PostgresServer postgres;
    private final Figures figures;

    ConnectBench(Path directory, KafkaServer kafka, PostgresServer postgres, Figures figures) {
        this.directory = directory;
        this.kafka = kafka;
        this.postgres = postgres;
        this.figures = figures;
    }

    /** Round 0 warms up the JVMs, and is not counted. */
    void catchUp(int orders, int rounds) throws Exception {
        try (BenchCluster cluster = cluster("catch-up")) {
            trade(cluster, flow -> flow.trade(orders, Double.MAX_VALUE));
            final long endMs = ProcessClock.epochMs();
            final double[][] rates = new double[4][rounds + 1];
            long events = 0;
            for (int round = 0; round <= rounds; round++) {
                System.err.println(round == 0 ? "warming up …" : "catch-up round " + round + " of " + rounds + " …");
                final ConnectConfig toKafka = config(cluster, "round" + round, kafkaSetting());
                rates[0][round] = catchUp(toKafka, endMs).perSecond();
                rates[1][round] = KafkaSide.bareRate(Objects.requireNonNull(toKafka.kafkaEvents()));
                final CatchUp toPostgres = catchUp(config(cluster, "round" + round, postgresSetting()), endMs);
                events = toPostgres.events();
                rates[2][round] = toPostgres.perSecond();
                rates[3][round] = events / PostgresSide.bareSeconds(postgres.jdbcUrl(), "round" + round);
            }
            figures.add("connect.events", (double) events, "events");
            addRates("connect.kafka", rates[0], rates[1]);
            addRates("connect.postgres", rates[2], rates[3]);
        }
    }

    private void addRates(String name, double[] connector, double[] bare) {
        final double ours = Median.of(Arrays.copyOfRange(connector, 1, connector.length));
        final double baseline = Median.of(Arrays.copyOfRange(bare, 1, bare.length));
        figures.add(name + ".catchUpPerSecond", ours, "events/s");
        figures.add(name + ".barePerSecond", baseline, "events/s");
        figures.add(name + ".ratio", ours / baseline, "ratio");
    }

    private static CatchUp catchUp(ConnectConfig config, long logEndMs) throws IOException {
        try (ConnectProcess process = new ConnectProcess(config, false)) {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            long firstCount = 0;
            long firstNs = 0;
            long lastCount = 0;
            long lastNs = 0;
            while (true) {
                final long nowMs = ProcessClock.epochMs();
                final ConnectorStatus status = process.status().connectors().getFirst();
                if (status.records() > lastCount) {
                    lastCount = status.records();
                    lastNs = System.nanoTime();
                    firstNs = firstCount == 0 ? lastNs : firstNs;
                    firstCount = firstCount == 0 ? lastCount : firstCount;
                }
                if (status.state() == ConnectorStatus.Phase.ACTIVE && nowMs - status.lagMillis() > logEndMs) {
                    return new CatchUp(lastCount, (lastCount - firstCount) * 1e9 / (lastNs - firstNs));
                } else if (System.nanoTime() > deadlineNs) {
                    throw new IOException("the connector did not catch up within 5 min: " + status);
                }
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    /** Both connectors run at once. The first fifth of the time is not measured. */
    void latency(int seconds) throws Exception {
        System.err.println("latency at " + EVENTS_PER_SECOND + " events a second …");
        final AtomicBoolean isRunning = new AtomicBoolean(true);
        try (BenchCluster cluster = cluster("latency");
                ExecutorService readers = Executors.newCachedThreadPool()) {
            final ConnectConfig config = config(cluster, "latency", kafkaSetting(), postgresSetting());
            try (ConnectProcess process = new ConnectProcess(config, false)) {
                Await.until(
                        "the connectors",
                        () -> process.status().connectors().stream().allMatch(each -> each.position() > 0));
                final long sinceNs = ProcessClock.epochNs() + TimeUnit.SECONDS.toNanos(seconds) / 5;
                final Future<Histogram> fromKafka = readers.submit(() ->
                        KafkaSide.latenciesNs(Objects.requireNonNull(config.kafkaEvents()), sinceNs, isRunning::get));
                final Future<Histogram> fromPostgres = readers.submit(
                        () -> PostgresSide.latenciesNs(postgres.jdbcUrl(), "latency", sinceNs, isRunning::get));
                final double ordersPerSecond = (double) EVENTS_PER_SECOND / OrderFlow.EVENTS_PER_ORDER;
                trade(cluster, flow -> flow.trade((int) (seconds * ordersPerSecond), ordersPerSecond));
                final long endMs = ProcessClock.epochMs();
                Await.until(
                        "the last event",
                        () -> process.status().connectors().stream()
                                .allMatch(each -> each.state() == ConnectorStatus.Phase.ACTIVE
                                        && ProcessClock.epochMs() - each.lagMillis() > endMs + 500));
                isRunning.set(false);
                figures.add(
                        "connect.latency.eventsPerSecond",
                        (double) process.status().connectors().getFirst().records() / seconds,
                        "events/s");
                addLatencies("connect.kafka", fromKafka.get());
                addLatencies("connect.postgres", fromPostgres.get());
            } finally {
                isRunning.set(false);
            }
        }
    }

    private void addLatencies(String name, Histogram nanos) throws IOException {
        if (nanos.getTotalCount() == 0) {
            throw new IOException(name + ": no event became visible");
        }
        figures.add(name + ".visible.p50Millis", nanos.getValueAtPercentile(50) / 1e6, "ms");
        figures.add(name + ".visible.p99Millis", nanos.getValueAtPercentile(99) / 1e6, "ms");
    }

    private BenchCluster cluster(String name) throws IOException {
        return new BenchCluster(directory.resolve(name), 1, NodeMain.class.getName(), List.of());
    }

    @FunctionalInterface
    private interface Workload {
        void run(OrderFlow flow) throws IOException;
    }

    private static void trade(BenchCluster cluster, Workload workload) throws IOException {
        try (RuntimeDirectory runtime = new RuntimeDirectory("bench");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                OrderFlow flow = new OrderFlow(cluster, driver.aeronDirectoryName())) {
            workload.run(flow);
        }
    }

    private String kafkaSetting() {
        return "kafka.bootstrap-servers=" + kafka.bootstrapServers();
    }

    private String postgresSetting() {
        return "postgres.url=" + postgres.jdbcUrl();
    }

    private ConnectConfig config(BenchCluster cluster, String name, String... servers) {
        final List<String> settings = new ArrayList<>(List.of(
                "members=[\"" + cluster.address().members().getFirst() + "\"]",
                "principals=" + cluster.principals(),
                "data-dir=" + directory.resolve("connect"),
                "http-port=0",
                "kafka.topic-prefix=" + name + ".",
                "postgres.schema=" + name));
        settings.addAll(List.of(servers));
        return ConnectConfig.load(null, settings);
    }
}
