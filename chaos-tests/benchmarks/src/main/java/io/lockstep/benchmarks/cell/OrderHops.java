package io.lockstep.benchmarks.cell;

import io.lockstep.archivetools.wire.WireEntry;
import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;

/**
 * Where the time of orders goes, hop by hop: from the committed log, the gateway's wire journal and the venue's ledger. Their
 * clocks are one machine's, read once by each process: good to some microseconds.
 */
final class OrderHops implements Observer.Follower {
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
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            place.wrapAndApplyHeader(buffer, offset, header);
            if (place.causeTimeNs() != 0) {
                final ClientOrderId id =
                        new ClientOrderId(TradingCell.CELL, place.shardId(), place.orderId(), place.attempt());
                decisions.put(id.text(), new Decision(place.causeTimeNs(), place.committedTimeNs()));
            }
        }
    }

    @Override
    public void onCaughtUp(EngineHost host) {}

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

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
