package io.lockstep.benchmarks.cell;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.benchmarks.cell.OrderHops.Hop;
import io.lockstep.benchmarks.measure.CpuUsage;
import io.lockstep.benchmarks.measure.ResourceUsage;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.TickToOrder;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** The demo's cell from start to stop, and what was measured of it. */
final class CellRun {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int STATUS_TIMEOUT_MS = 30_000;
    private static final double NS_PER_SECOND = 1e9;

    /** How much the market says. */
    enum Pace {
        /** As in the demo. */
        USUAL("1"),
        /** Next to nothing: what a cell takes that has nothing to do. */
        STILL("0.001");

        private final String speed;

        Pace(String speed) {
            this.speed = speed;
        }
    }

    /**
     * What was measured, after the warm-up.
     *
     * @param startSeconds until the first order was at the venue
     * @param processes what each has used, by what it is
     * @param residentBytes memory at the end, by process
     * @param log the part of the log that was written
     * @param conflated market data updates that the feed merged into newer ones
     * @param threads what each has used, by process and name
     */
    record Outcome(
            double startSeconds,
            double seconds,
            long inputs,
            TickToOrder.Percentiles tickToOrder,
            Map<Hop, Histogram> hops,
            Map<String, CpuUsage> processes,
            Map<String, CpuUsage> threads,
            Map<String, Long> residentBytes,
            LogRange log,
            long conflated,
            double hedgeMillis,
            CellReport report) {
        /** Of one core, how much all processes used. */
        double cores() {
            return processes.values().stream().mapToLong(CpuUsage::processorNs).sum() / NS_PER_SECOND / seconds;
        }
    }

    private CellRun() {}

    /**
     * Runs it.
     *
     * @param directory must not exist; it stays
     * @param warmUp seconds from the first order until it is measured
     * @param length seconds
     */
    static Outcome run(Pace pace, Harness harness, Path directory, int warmUp, int length) throws IOException {
        final Cell.Plan plan = new Cell.Plan(new Cell.Market("synthetic", pace.speed, 1), null, 1).with(harness);
        return run(new Cell(directory, plan), pace == Pace.USUAL, warmUp, length, pace == Pace.USUAL);
    }

    /** @param mustTrade whether the warm-up waits for the first order */
    static Outcome run(Cell cell, boolean mustTrade, int warmUp, int length) throws IOException {
        return run(cell, mustTrade, warmUp, length, false);
    }

    /** @param hedges whether a hedged position trades afterwards: for its own warm-up, and then half as long */
    private static Outcome run(Cell cell, boolean mustTrade, int warmUp, int length, boolean hedges)
            throws IOException {
        final long startNs = System.nanoTime();
        final OrderHops hops = new OrderHops();
        final Consumer<String> progress = System.err::println;
        try (TradingCell trading = new TradingCell(cell, progress, mustTrade, hops, (observer, aeronDirectory) -> {})) {
            final double startSeconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
            pass(trading, warmUp);
            trading.ledger().measureAnew();
            final long conflatedBefore = conflated(cell);
            final long position = trading.observer().view().position();
            final long inputs = trading.observer().view().inputs();
            final ResourceUsage before = ResourceUsage.now();
            final long fromNs = ProcessClock.epochNs();
            pass(trading, length);
            final long untilNs = ProcessClock.epochNs();
            final ResourceUsage after = ResourceUsage.now();
            final long told = trading.observer().view().inputs() - inputs;
            final LogRange log =
                    new LogRange(position, trading.observer().view().position());
            final long conflated = conflated(cell) - conflatedBefore;
            final TickToOrder.Percentiles tickToOrder = trading.ledger().tickToOrder();
            if (hedges) {
                HedgeLatency.trade(trading, warmUp + Math.ceilDiv(length, 2));
            }
            final CellReport report = trading.finish();
            return new Outcome(
                    startSeconds,
                    (untilNs - fromNs) / NS_PER_SECOND,
                    told,
                    tickToOrder,
                    hops.read(cell, fromNs, untilNs),
                    after.processesSince(before),
                    after.threadsSince(before),
                    after.residentBytes(),
                    log,
                    conflated,
                    hedges ? HedgeLatency.medianMillis(cell, untilNs + TimeUnit.SECONDS.toNanos(warmUp)) : Double.NaN,
                    report);
        }
    }

    private static long conflated(Cell cell) throws IOException {
        final URI feed = Objects.requireNonNull(cell.statusPages().get("feed"));
        final URLConnection status = feed.resolve("status").toURL().openConnection();
        status.setConnectTimeout(STATUS_TIMEOUT_MS);
        status.setReadTimeout(STATUS_TIMEOUT_MS);
        try (InputStream body = status.getInputStream()) {
            return new ObjectMapper().readTree(body).required("conflated").asLong();
        }
    }

    static void pass(TradingCell trading, int seconds) throws IOException {
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() < untilNs) {
            trading.poll();
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
