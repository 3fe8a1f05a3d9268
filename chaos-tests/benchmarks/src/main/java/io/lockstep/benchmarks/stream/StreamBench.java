package io.lockstep.benchmarks.stream;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.cluster.BenchCluster;
import io.lockstep.benchmarks.connect.OrderFlow;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.ResourceUsage;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/** Trades on a one-member cluster while clients follow its edge's stream. */
final class StreamBench {
    /** Decoding at every client would take more CPU than the cell. These include the first and the last connection. */
    private static final int SAMPLED_CLIENTS = 3;

    /** The first orders show how many events an order causes. */
    private static final int CALIBRATION_ORDERS = 50;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    record Settings(int clients, int eventsPerSecond, int warmUpSeconds, int seconds, boolean isCompressed) {}

    private final Settings settings;
    private final Histogram latenciesNs = new SynchronizedHistogram(3);
    private final List<StreamClient> clients = new ArrayList<>();
    private final List<EventSample> samples = new ArrayList<>();
    private long orders;

    StreamBench(Settings settings) {
        this.settings = settings;
    }

    void run(Path directory, Figures figures) throws IOException, InterruptedException {
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (BenchCluster cluster = new BenchCluster(directory, 1, NodeMain.class.getName(), List.of());
                BenchEdge edge = new BenchEdge(directory, cluster);
                RuntimeDirectory runtime = new RuntimeDirectory("bench");
                MediaDriver driver = EmbeddedDriver.launch(runtime)) {
            connect(group, edge.signIn());
            await("the channels' snapshots", () -> clients.stream().allMatch(StreamClient::isSubscribed), () -> {});
            try (OrderFlow flow = new OrderFlow(cluster, driver.aeronDirectoryName())) {
                trade(flow, CALIBRATION_ORDERS, CALIBRATION_ORDERS);
                final double ordersPerSecond = (double) settings.eventsPerSecond()
                        * CALIBRATION_ORDERS
                        / samples.getFirst().events();
                trade(flow, (int) (ordersPerSecond * settings.warmUpSeconds()), ordersPerSecond);
                measure(flow, ordersPerSecond, figures);
            }
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        }
    }

    private void connect(EventLoopGroup group, BenchEdge.Session session) {
        for (int i = 0; i < settings.clients(); i++) {
            final boolean isSampled = i >= samples.size() * (settings.clients() - 1) / (SAMPLED_CLIENTS - 1);
            if (isSampled) {
                samples.add(new EventSample(latenciesNs));
            }
            clients.add(
                    new StreamClient(group, session, settings.isCompressed(), isSampled ? samples.getLast() : null));
        }
    }

    private void measure(OrderFlow flow, double ordersPerSecond, Figures figures) throws IOException {
        final ResourceUsage before = ResourceUsage.now();
        final long eventsBefore = samples.getLast().events();
        final long bytesBefore = clients.getLast().bytes();
        latenciesNs.reset();
        final long startNs = System.nanoTime();
        trade(flow, (int) (ordersPerSecond * settings.seconds()), ordersPerSecond);
        final double elapsedNs = (double) (System.nanoTime() - startNs);
        figures.add("stream.clients", clients.size(), "clients");
        figures.add(
                "stream.eventsPerSecond", (samples.getLast().events() - eventsBefore) * 1e9 / elapsedNs, "events/s");
        figures.add("stream.bytesPerSecond", (clients.getLast().bytes() - bytesBefore) * 1e9 / elapsedNs, "bytes/s");
        figures.add("stream.p50Millis", latenciesNs.getValueAtPercentile(50) / 1e6, "ms");
        figures.add("stream.p99Millis", latenciesNs.getValueAtPercentile(99) / 1e6, "ms");
        figures.add("stream.maxMillis", latenciesNs.getMaxValue() / 1e6, "ms");
        ResourceUsage.now()
                .processesSince(before)
                .forEach((name, used) ->
                        figures.add("stream." + name + ".cores", used.processorNs() / elapsedNs, "cores"));
    }

    /** Returns when the sampled clients have every fill. */
    private void trade(OrderFlow flow, int count, double perSecond) throws IOException {
        flow.trade(count, perSecond);
        orders += count;
        await("the last fill", () -> samples.stream().allMatch(sample -> sample.fills() == orders), flow::poll);
    }

    private void await(String what, BooleanSupplier isDone, Runnable meanwhile) throws IOException {
        final long untilNs = System.nanoTime() + TIMEOUT_NS;
        do {
            for (final StreamClient client : clients) {
                client.requireHealthy();
            }
            if (System.nanoTime() > untilNs) {
                throw new IOException("the clients did not receive " + what + " within 60 s");
            }
            meanwhile.run();
            LockSupport.parkNanos(PAUSE_NS);
        } while (!isDone.getAsBoolean());
    }
}
