package io.lockstep.benchmarks.venue;

import com.sun.management.ThreadMXBean;
import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.venue.OutboxEntries.Market;
import io.lockstep.benchmarks.workload.AcceptingLog;
import io.lockstep.cell.ChildProcess;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayegress.account.AccountSettings;
import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.outbox.OutboxReader;
import io.lockstep.gatewayegress.outbox.SendJournal;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.NettyVenueWire;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.wire.WireRecording;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.Route;
import io.lockstep.services.Server;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;

/**
 * An order gateway as its process has it, but for the cluster: entries of the outbox come from here, as bytes, and reports
 * are taken as they come. The venue is a process of its own. An order is an IOC far from the market: accepted, expired.
 */
final class GatewayBench implements AutoCloseable {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long START_WITHIN_NS = 60 * SECOND_NS;
    private static final long RESPONSE_TIMEOUT_NS = 2 * SECOND_NS;
    private static final int RECOVERY_SECONDS = 20;
    private static final int IDLE_SECONDS = 2;
    private static final int WINDOW = 1 << 20;
    private static final int MAILBOX = 1 << 16;
    private static final long JOURNAL_BYTES = 1L << 28;

    /** As long as Binance's keys. */
    private static final String API_KEY = "bench-api-key-00".repeat(4);

    private static final GateLimits NO_LIMITS =
            new GateLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, 125);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Path directory = Files.createTempDirectory("lockstep-bench-");
    private final RuntimeDirectory runtime = new RuntimeDirectory("bench-gateway");
    private final MediaDriver driver = EmbeddedDriver.launch(runtime);
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Mailbox mailbox = new Mailbox(MAILBOX);
    private final WireRecording recording =
            new WireRecording(runtime, driver.aeronDirectoryName(), directory, JOURNAL_BYTES, FreeSpace.of(directory));
    private final SendJournal journal = new SendJournal(directory, 1);
    private final GatewayStatistics statistics = new GatewayStatistics();
    private final AcceptingLog log = new AcceptingLog();
    private final LogWriter.Ingress ingress = (buffer, offset, _) -> log.take(buffer, offset);
    private final LogWriter writer = new LogWriter(AcceptingLog.SOURCE, 1, WINDOW);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OutboxEntries entries;
    private final Histogram orders = new SynchronizedHistogram(SECOND_NS * 60, 3);
    private final Histogram handovers = new SynchronizedHistogram(SECOND_NS * 60, 3);
    private final Histogram calls = new Histogram(SECOND_NS * 60, 3);
    private final ChildProcess venue;
    private final AccountGateway gateway;
    private final OutboxReader outbox;
    private long renewedNs;

    private GatewayBench(Market market) throws IOException, GeneralSecurityException {
        entries = new OutboxEntries(market);
        final int port = Server.freePort();
        venue = new ChildProcess(
                "venue",
                directory,
                "io.lockstep.venue.VenueMain",
                "-Xmx512m",
                List.of("--port", Integer.toString(port), "--data-dir", directory + "/venue", "--set", "http-port=0"));
        venue.start();
        final VenueKey key =
                new VenueKey(API_KEY, RequestSigner.hmac("bench".getBytes(StandardCharsets.US_ASCII)), "bench");
        final VenueHosts hosts = VenueHosts.at(URI.create("http://127.0.0.1:" + port));
        gateway = new AccountGateway(
                0,
                1,
                new AccountSettings(1, 10 * SECOND_NS, 60 * SECOND_NS, 30 * SECOND_NS, false),
                journal,
                new AssetRiskGate(new KillFiles(directory.resolve("kill"), 0), NO_LIMITS),
                writer,
                statistics,
                listener -> VenueAdapter.of(market.venue)
                        .openSession(
                                new SessionSettings(market.venue, 1, RESPONSE_TIMEOUT_NS, SECOND_NS, false, false),
                                key,
                                session -> new NettyVenueWire(group, hosts, Route.direct(), mailbox, session),
                                recording.of(0),
                                listener));
        outbox = new OutboxReader(0, 1, VenueEnvironment.PAPER, Election.ALWAYS, writer, gateway);
    }

    /** Comes back when orders can be sent. */
    static GatewayBench start(Market market) throws IOException, GeneralSecurityException {
        final GatewayBench bench = new GatewayBench(market);
        bench.poll(); // it must know the time
        bench.writer.onSessionOpened(ProcessClock.epochNs());
        bench.outbox.onSessionOpened(ProcessClock.epochNs());
        bench.entries.grant(bench::tell);
        final long untilNs = System.nanoTime() + START_WITHIN_NS;
        while (!bench.gateway.isTrading()) {
            bench.poll();
            Thread.onSpinWait();
            if (System.nanoTime() > untilNs) {
                bench.close();
                throw new IOException("the gateway did not start trading; the venue's log is in " + bench.venue.log());
            }
        }
        return bench;
    }

    private void tell(DirectBuffer buffer) {
        header.wrap(buffer, 0);
        outbox.onMessage(ProcessClock.epochNs(), header, buffer, 0);
    }

    private void poll() {
        final long nowNs = ProcessClock.epochNs();
        mailbox.drain(256);
        writer.poll(nowNs, ingress);
        log.acknowledge(writer, nowNs);
        if (nowNs - renewedNs > SECOND_NS / 2) {
            renewedNs = nowNs;
            entries.renew(this::tell);
        }
        outbox.onTimer(nowNs);
        gateway.poll(nowNs);
    }

    /** @param isStrict whether an overloaded venue fails the run */
    void run(Figures figures, int rate, int warmUpSeconds, int seconds, boolean isStrict) {
        // A venue that has not compiled its code yet would be overloaded by the full rate.
        for (int second = 1; second < warmUpSeconds / 2; second++) {
            series(Math.max(1, (int) (2L * rate * second / warmUpSeconds)), 1);
        }
        series(rate, warmUpSeconds - Math.max(0, warmUpSeconds / 2 - 1));
        awaitResponses();
        final long settledDoubts = statistics.doubts() - gateway.inDoubt();
        final long acceptedBefore = log.accepted();
        orders.reset();
        handovers.reset();
        calls.reset();
        final long sentBefore = statistics.ordersSent();
        final long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
        final long onTheWay = series(rate, seconds);
        awaitResponses();
        final double sent = statistics.ordersSent() - sentBefore;
        final double inAll = THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
        if (sent < (double) rate * seconds || log.accepted() < sent) {
            throw new IllegalStateException("of " + rate * seconds + " orders " + sent + " were sent, and "
                    + log.accepted() + " ever accepted");
        }
        final long doubts = statistics.doubts() - settledDoubts;
        if (isStrict && (doubts > 0 || log.accepted() - acceptedBefore < sent)) {
            throw new IllegalStateException(String.format(
                    "the paper venue was overloaded, so the figures would be invalid: %d of %.0f orders were in doubt"
                            + " (%s). Use an idle machine, or a --rate below %d",
                    doubts, sent, awaitRecovery(), rate));
        }
        figures.add("gateway.ordersPerSecond", sent / seconds, "orders/s");
        tell(figures, "gateway.order", orders);
        tell(figures, "gateway.handover", handovers);
        tell(figures, "gateway.ownThread", calls);
        figures.add("gateway.bytesUntilSent", onTheWay / sent, "bytes");
        figures.add("gateway.bytesInAll", inAll / sent, "bytes");
        measureIdle(figures, Math.min(seconds, IDLE_SECONDS));
    }

    /** Without orders, the gateway still renews its lease, looks for kill files and reconciles with the venue. */
    private void measureIdle(Figures figures, int seconds) {
        final long untilNs = System.nanoTime() + seconds * SECOND_NS;
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        long polls = 0;
        for (; System.nanoTime() < untilNs; polls++) {
            poll();
        }
        final double allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        figures.add("gateway.idle.bytesPerPoll", allocated / polls, "bytes");
        figures.add("gateway.idle.bytesPerSecond", allocated / seconds, "bytes/s");
    }

    private static void tell(Figures figures, String name, Histogram histogram) {
        figures.add(name + ".p50", histogram.getValueAtPercentile(50) / 1e3, "us");
        figures.add(name + ".p99", histogram.getValueAtPercentile(99) / 1e3, "us");
        figures.add(name + ".p999", histogram.getValueAtPercentile(99.9) / 1e3, "us");
    }

    /**
     * An order and, half way to the next, a task without one, each when it is due. Both end on the thread that has the socket,
     * an order behind the write: what is queued there goes one behind the other.
     *
     * @return bytes allocated by this thread until orders were handed over
     */
    private long series(int rate, int seconds) {
        final long everyNs = SECOND_NS / rate / 2;
        final long steps = 2L * rate * seconds;
        long dueNs = System.nanoTime();
        long allocated = 0;
        for (long step = 0; step < steps; step++) {
            dueNs += everyNs;
            while (System.nanoTime() < dueNs) {
                poll();
            }
            if (step % 2 == 0) {
                entries.place();
                final long before = THREADS.getCurrentThreadAllocatedBytes();
                final long startNs = System.nanoTime();
                tell(entries.buffer());
                final long callNs = System.nanoTime() - startNs;
                allocated += THREADS.getCurrentThreadAllocatedBytes() - before;
                group.execute(() -> orders.recordValue(System.nanoTime() - startNs));
                calls.recordValue(callNs);
            } else {
                final long startNs = System.nanoTime();
                group.execute(() -> handovers.recordValue(System.nanoTime() - startNs));
            }
        }
        return allocated;
    }

    /** Describes whether the gateway settles its orders in doubt. */
    private String awaitRecovery() {
        final long startNs = System.nanoTime();
        while (gateway.inDoubt() > 0 && System.nanoTime() - startNs < RECOVERY_SECONDS * SECOND_NS) {
            poll();
        }
        return gateway.inDoubt() == 0
                ? String.format("all settled %.1f s after the run", (System.nanoTime() - startNs) / 1e9)
                : gateway.inDoubt() + " not settled " + RECOVERY_SECONDS + " s after the run";
    }

    /** After the response timeout, every order is answered or in doubt. */
    private void awaitResponses() {
        final long untilNs = System.nanoTime() + RESPONSE_TIMEOUT_NS + SECOND_NS / 10;
        while (System.nanoTime() < untilNs) {
            poll();
        }
    }

    @Override
    public void close() throws IOException {
        venue.stop();
        CloseHelper.quietCloseAll(gateway, recording, driver, runtime, journal);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        IoUtil.delete(directory.toFile(), true);
    }
}
