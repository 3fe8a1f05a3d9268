package io.lockstep.gatewayingress.feed.protocol;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.FrameSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns raw frames of a family of venues into market data: bytes and times in, normalised calls out. Nothing that a
 * venue sends makes it throw: a frame is used, or dropped whole and counted by its {@link DropReason}.
 *
 * <p>Used by one thread. All times are of one clock, the one that the frames were received by: the computer's, or the
 * recorder's when a recording is played.
 *
 * @param <C> how this family's depth becomes a book
 */
public abstract class FeedProtocol<C extends DepthChain> {
    private final Map<Venue, Connection<C>> connections = new EnumMap<>(Venue.class);
    private final FeedCounters strangers = new FeedCounters();

    private final UnknownFields unknownFields;

    /** @param unknownFields where they are counted; those of the instruments' rules may be in it already */
    protected FeedProtocol(UnknownFields unknownFields) {
        this.unknownFields = unknownFields;
    }

    /** To be called for each venue of the family, by the constructor. */
    protected final void add(Venue venue, List<InstrumentFeed<C>> feeds, FeedSettings settings) {
        connections.put(venue, new Connection<>(List.copyOf(feeds), settings));
    }

    /** A frame of a web socket, of a connection that is up. @return what became of it, which the callee counts */
    protected abstract DropReason onStreamFrame(Connection<C> connection, byte[] bytes, int length, long nowNs);

    /** The body of a REST depth snapshot, on a connection that is up. @return what became of it, which the callee counts */
    protected abstract DropReason onDepthSnapshot(
            Connection<C> connection, String symbol, byte[] bytes, int length, long nowNs);

    /** All of the venue's lines are up and their streams are subscribed to. */
    public final void onConnected(Venue venue, long nowNs) {
        lines(venue).forEach(line -> line.onConnected(nowNs));
    }

    public final void onDisconnected(Venue venue, long nowNs) {
        lines(venue).forEach(line -> line.onDisconnected(nowNs));
    }

    /** One of the venue's lines is up. */
    public final void onConnected(Venue venue, int line, long nowNs) {
        lines(venue).get(line).onConnected(nowNs);
    }

    public final void onDisconnected(Venue venue, int line, long nowNs) {
        lines(venue).get(line).onDisconnected(nowNs);
    }

    /** The venue pinged over a line, or answered a ping. */
    public final void onPulse(Venue venue, int line, long nowNs) {
        lines(venue).get(line).onPulse(nowNs);
    }

    private List<Line<C>> lines(Venue venue) {
        final Connection<C> connection = connections.get(venue);
        return connection == null ? List.of() : connection.lines();
    }

    /** The instruments that each line of a venue brings; none where the venue has no instruments. */
    public final List<List<FeedInstrument>> instrumentsByLine(Venue venue) {
        return lines(venue).stream()
                .map(line ->
                        line.feeds().stream().map(InstrumentFeed::instrument).toList())
                .filter(instruments -> !instruments.isEmpty())
                .toList();
    }

    /** The venue's instruments. */
    public final List<FeedInstrument> instrumentsOf(Venue venue) {
        return instrumentsByLine(venue).stream().flatMap(List::stream).toList();
    }

    private @Nullable InstrumentFeed<C> find(int instrumentId) {
        for (final Connection<C> connection : connections.values()) {
            for (final InstrumentFeed<C> feed : connection.feeds()) {
                if (feed.instrument().instrumentId() == instrumentId) {
                    return feed;
                }
            }
        }
        return null;
    }

    /** How often an instrument was heard of. */
    public final long heard(int instrumentId) {
        final InstrumentFeed<C> feed = find(instrumentId);
        return feed == null ? 0 : feed.heard();
    }

    /** Whoever is told of an instrument's book has lost it: it is told once more from the beginning. */
    public final void beginAnew(int instrumentId, long nowNs) {
        final InstrumentFeed<C> feed = find(instrumentId);
        if (feed != null) {
            feed.beginAnew(nowNs);
        }
    }

    /** To be called several times per second: notices silence, repeats what is well, asks again for snapshots. */
    public final void onTimer(long nowNs) {
        for (final Connection<C> connection : connections.values()) {
            connection.onTimer(nowNs);
        }
    }

    /** Takes the frame that the source stands at. */
    public final void onFrame(FrameSource source) {
        onFrame(source.kind(), source.venue(), source.symbol(), source.bytes(), source.length(), source.timeNs());
    }

    /**
     * @param symbol what a {@link FrameKind#DEPTH_SNAPSHOT} is of; not looked at otherwise
     * @param bytes from 0 to {@code length}; good until this returns
     * @return {@link DropReason#NONE} where it was used
     */
    public final DropReason onFrame(
            FrameKind kind, Venue venue, String symbol, byte[] bytes, int length, long receiveTimeNs) {
        final Connection<C> connection = connections.get(venue);
        if (connection == null) {
            return drop(strangers, DropReason.UNKNOWN_VENUE);
        }
        if (kind == FrameKind.EXCHANGE_INFO) {
            return drop(connection.counters, DropReason.NOT_MARKET_DATA);
        }
        if (!connection.isUp()) {
            return drop(connection.counters, DropReason.NOT_CONNECTED);
        }
        return kind == FrameKind.DEPTH_SNAPSHOT
                ? onDepthSnapshot(connection, symbol, bytes, length, receiveTimeNs)
                : onStreamFrame(connection, bytes, length, receiveTimeNs);
    }

    /** Counts a frame that is not used. */
    protected static DropReason drop(FeedCounters counters, DropReason reason) {
        counters.countDrop(reason);
        return reason;
    }

    /** The family's venues: those that it was given. */
    public final List<Venue> venues() {
        return List.copyOf(connections.keySet());
    }

    /** Whether any of the venue's lines is up but delivers nothing. */
    public final boolean isSilent(Venue venue) {
        return lines(venue).stream().anyMatch(Line::isSilent);
    }

    /** Whether a line is up but delivers nothing: a shell should make a new connection. */
    public final boolean isSilent(Venue venue, int line) {
        return lines(venue).get(line).isSilent();
    }

    /** What became of the venue's frames. */
    public final FeedCounters counters(Venue venue) {
        final Connection<C> connection = connections.get(venue);
        return connection == null ? strangers : connection.counters;
    }

    /** What the venues said that no document has. */
    public final UnknownFields unknownFields() {
        return unknownFields;
    }

    /** One per instrument, in the order given, venue by venue. */
    public final List<BookStatus> status() {
        final List<BookStatus> statuses = new ArrayList<>();
        for (final Connection<C> connection : connections.values()) {
            for (final InstrumentFeed<C> feed : connection.feeds()) {
                statuses.add(feed.status());
            }
        }
        return statuses;
    }

    /** @return null if there is no such instrument */
    public final @Nullable BookStatus status(int instrumentId) {
        for (final BookStatus status : status()) {
            if (status.instrument().instrumentId() == instrumentId) {
                return status;
            }
        }
        return null;
    }

    /** Whether at least one connection to the venue is open. */
    public final boolean isConnected(Venue venue) {
        final Connection<C> connection = connections.get(venue);
        return connection != null && connection.isUp();
    }
}
