package io.lockstep.benchmarks.cell;

import io.lockstep.archivetools.wire.WireEntry;
import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/**
 * Where the time of orders goes, hop by hop: from the committed log, the gateway's wire journal and the venue's ledger. Their
 * clocks are one machine's, read once by each process: good to some microseconds.
 */
final class OrderHops implements EventListener {
    private static final Pattern NAME = Pattern.compile("\"newClientOrderId\":\"([^\"]+)\"");
    private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(1);

    /** The pieces of an order's way. */
    enum Hop {
        /** From the feed's receipt of the quote until the leader has it in the log. */
        FEED,
        /** Until the gateway has the order: replication, engine, outbox. */
        CLUSTER,
        /** Until it is at the venue: last check, send journal, signature, sockets. */
        GATEWAY,
        /** Until the venue has taken it. */
        VENUE
    }

    private record Decision(long causeNs, long committedNs) {}

    private final Map<String, Decision> decisions = new ConcurrentHashMap<>();

    @Override
    public Set<EventKind> kinds() {
        return Set.of(EventKind.ATTEMPT_SENT);
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof AttemptSent sent && sent.causeTime() != null) {
            decisions.put(
                    sent.clientOrderId(TradingCell.CELL),
                    new Decision(EpochNanos.of(sent.causeTime()), EpochNanos.of(sent.committedTime())));
        }
    }

    /**
     * Reads what a cell that has stopped wrote down.
     *
     * @param fromNs orders that came to the venue before do not count; in nanoseconds since the epoch
     * @return microseconds; nothing where no order came
     */
    Map<Hop, Histogram> read(Cell cell, long fromNs, long untilNs) throws IOException {
        final Map<Hop, Histogram> hops = new EnumMap<>(Hop.class);
        for (final Hop hop : Hop.values()) {
            hops.put(hop, new Histogram(MAX_MICROS, 3));
        }
        final Map<String, Long> received = received(cell.directory().resolve("gateway-1"));
        final Map<Long, Long> arrived = new HashMap<>();
        for (final VenueLedgerFile.Line line : VenueLedgerFile.read(cell.ledger())) {
            if (line.isAccepted() && arrived.containsKey(line.orderId())) {
                record(hops, Hop.VENUE, arrived.get(line.orderId()), line.timeNs());
            } else if (line.isOrder() && line.timeNs() >= fromNs && line.timeNs() < untilNs) {
                final Decision decision = decisions.get(line.clientOrderId());
                final Long gatewayNs = received.get(line.clientOrderId());
                if (decision != null && gatewayNs != null) {
                    arrived.put(line.orderId(), line.timeNs());
                    record(hops, Hop.FEED, decision.causeNs, decision.committedNs);
                    record(hops, Hop.CLUSTER, decision.committedNs, gatewayNs);
                    record(hops, Hop.GATEWAY, gatewayNs, line.timeNs());
                }
            }
        }
        return hops;
    }

    private static void record(Map<Hop, Histogram> hops, Hop hop, long fromNs, long toNs) {
        final Histogram micros = hops.get(hop);
        if (micros != null) {
            micros.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(toNs - fromNs), 0, MAX_MICROS));
        }
    }

    /** When the gateway heard of each order that it sent: its journal gives everything the time of what led to it. */
    private static Map<String, Long> received(Path gateway) throws IOException {
        final Map<String, Long> times = new HashMap<>();
        WireReader.read(gateway, entry -> addSent(times, entry));
        return times;
    }

    private static void addSent(Map<String, Long> times, WireEntry entry) {
        if (entry.kind() == WireKind.SENT) {
            final Matcher name = NAME.matcher(entry.text());
            if (name.find()) {
                times.put(name.group(1), entry.timeNs());
            }
        }
    }
}
