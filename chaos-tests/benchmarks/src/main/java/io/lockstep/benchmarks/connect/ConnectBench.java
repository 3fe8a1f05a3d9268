package io.lockstep.benchmarks.connect;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.cluster.BenchCluster;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.ConnectProcess;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Runs the connectors in this JVM, between a cluster of one member and real servers. */
final class ConnectBench {
    static final int EVENTS_PER_SECOND = 1_000;

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The events committed so far, with the clock and this process's CPU time. */
    private record Sample(long events, long timeNs, long cpuNs) {
        static Sample of(long events) {
            final Duration cpu =
                    ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
            return new Sample(events, System.nanoTime(), cpu.toNanos());
        }
    }

    /** It begins after the first full transaction, as the bare producer's does, which leaves out connecting. */
    private record CatchUp(Sample first, Sample last) {
        long events() {
            return last.events();
        }

        double perSecond() {
            return (last.events() - first.events()) * 1e9 / (last.timeNs() - first.timeNs());
        }

        double cpuMicrosPerEvent() {
            return (last.cpuNs() - first.cpuNs()) / 1e3 / (last.events() - first.events());
        }
    }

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
            System.err.println("writing " + orders + " filled orders to the log …");
            trade(cluster, flow -> flow.trade(orders, Double.MAX_VALUE));
            final long endMs = ProcessClock.epochMs();
            kafkaCatchUp(cluster, endMs, rounds);
            postgresCatchUp(cluster, endMs, rounds);
        }
    }

    private void kafkaCatchUp(BenchCluster cluster, long endMs, int rounds) throws Exception {
        final ConnectConfig warmUp = config(cluster, "round0", kafkaSetting());
        figures.add("connect.events", (double) catchUp(warmUp, endMs).events(), "events");
        final BareProducer producer = new BareProducer(Objects.requireNonNull(warmUp.kafkaEvents()));
        producer.measureRate();
        final double[] connector = new double[rounds];
        final double[] bare = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            final CatchUp result = catchUp(config(cluster, "round" + (round + 1), kafkaSetting()), endMs);
            settle();
            connector[round] = result.perSecond();
            bare[round] = producer.measureRate();
            report("Kafka", result, bare[round]);
        }
        addRates("connect.kafka", connector, bare);
    }

    private void postgresCatchUp(BenchCluster cluster, long endMs, int rounds) throws Exception {
        catchUp(config(cluster, "round0", postgresSetting()), endMs);
        final double[] connector = new double[rounds];
        final double[] bare = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            final String schema = "round" + (round + 1);
            final CatchUp result = catchUp(config(cluster, schema, postgresSetting()), endMs);
            settle();
            connector[round] = result.perSecond();
            bare[round] = result.events() / PostgresSide.bareSeconds(postgres.jdbcUrl(), schema);
            report("PostgreSQL", result, bare[round]);
        }
        addRates("connect.postgres", connector, bare);
    }

    /** Otherwise a measurement would pay for the garbage and the unwritten files of the previous one. */
    private static void settle() throws IOException {
        System.gc();
        Programs.run(List.of("sync", "--file-system", System.getProperty("java.io.tmpdir")), "");
    }

    private static void report(String server, CatchUp connector, double barePerSecond) {
        System.err.printf(
                Locale.ROOT,
                "%s: connector %,.0f events/s with %.1f µs of CPU time each, bare %,.0f events/s%n",
                server,
                connector.perSecond(),
                connector.cpuMicrosPerEvent(),
                barePerSecond);
    }

    private void addRates(String name, double[] connector, double[] bare) {
        final double ours = Median.of(connector);
        final double baseline = Median.of(bare);
        figures.add(name + ".catchUpPerSecond", ours, "events/s");
        figures.add(name + ".barePerSecond", baseline, "events/s");
        figures.add(name + ".ratio", ours / baseline, "ratio");
    }

    private static CatchUp catchUp(ConnectConfig config, long logEndMs) throws IOException {
        settle();
        try (ConnectProcess process = new ConnectProcess(config, false)) {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            Sample first = Sample.of(0);
            Sample last = first;
            while (true) {
                final long nowMs = ProcessClock.epochMs();
                final ConnectorStatus status = process.status().connectors().getFirst();
                if (status.failures() > 0) {
                    throw new IOException("the connector failed during the measurement: " + status);
                } else if (status.records() > last.events()) {
                    last = Sample.of(status.records());
                    first = first.events() < SinkConnector.MAX_BATCH ? last : first;
                }
                if (status.state() == ConnectorStatus.Phase.ACTIVE && nowMs - status.lagMillis() > logEndMs) {
                    return new CatchUp(first, last);
                } else if (System.nanoTime() > deadlineNs) {
                    throw new IOException("the connector did not catch up within 5 min: " + status);
                }
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    /** Both connectors run at once. A warm-up of half the time precedes the measurement. */
    void latency(int seconds) throws Exception {
        System.err.println("latency at " + EVENTS_PER_SECOND + " events a second …");
        final AtomicBoolean isRunning = new AtomicBoolean(true);
        final AtomicLong sinceNs = new AtomicLong(Long.MAX_VALUE);
        settle();
        try (BenchCluster cluster = cluster("latency");
                ExecutorService readers = Executors.newCachedThreadPool()) {
            final ConnectConfig config = config(cluster, "latency", kafkaSetting(), postgresSetting());
            try (ConnectProcess process = new ConnectProcess(config, false)) {
                awaitConnectors(process);
                final Future<Histogram> fromKafka = readers.submit(() -> KafkaSide.latenciesNs(
                        Objects.requireNonNull(config.kafkaEvents()), sinceNs::get, isRunning::get));
                final Future<Histogram> fromPostgres = readers.submit(
                        () -> PostgresSide.latenciesNs(postgres.jdbcUrl(), "latency", sinceNs::get, isRunning::get));
                final double ordersPerSecond = (double) EVENTS_PER_SECOND / OrderFlow.EVENTS_PER_ORDER;
                trade(cluster, flow -> {
                    flow.trade((int) (seconds * ordersPerSecond / 2), ordersPerSecond);
                    sinceNs.set(ProcessClock.epochNs());
                    flow.trade((int) (seconds * ordersPerSecond), ordersPerSecond);
                });
                awaitConnectors(process);
                isRunning.set(false);
                figures.add(
                        "connect.latency.eventsPerSecond",
                        (double) fromKafka.get().getTotalCount() / seconds,
                        "events/s");
                addLatencies("connect.kafka", fromKafka.get());
                addLatencies("connect.postgres", fromPostgres.get());
            } finally {
                isRunning.set(false);
            }
        }
    }

    /** Waits until they have committed the log up to half a second from now, which leaves the readers time too. */
    private static void awaitConnectors(ConnectProcess process) throws Exception {
        final long endMs = ProcessClock.epochMs() + 500;
        Await.until(
                "the connectors",
                () -> process.status().connectors().stream()
                        .allMatch(each -> each.state() == ConnectorStatus.Phase.ACTIVE
                                && ProcessClock.epochMs() - each.lagMillis() > endMs));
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
