package io.lockstep.chaostests.members;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.PortManager;
import io.lockstep.process.driver.PacketCheck;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Between the members, and between them and the clients. Everything is done where a packet is received: what is cut is
 * dropped there, in one direction, so that a sender knows no more than it would in truth.
 */
final class FaultyNetwork {
    /** Any stream. */
    static final int ANY = 0;

    /** Of the cluster's log. */
    static final int LOG = 100;

    /** Of what the consensus modules say to each other. */
    static final int CONSENSUS = 108;

    /** What the packets of a stream are. */
    enum Kind {
        /** From the sender to the receiver. */
        DATA,
        /** From a sender that has nothing to send, or may not: how far it is. */
        HEARTBEAT,
        /** From the receiver back: what it has, and what it misses. */
        CONTROL
    }

    private record Cut(int from, int to, int stream, Set<Kind> kinds) {
        private boolean drops(int packetFrom, int packetTo, int packetStream, Kind kind) {
            return from == packetFrom
                    && to == packetTo
                    && (stream == ANY || stream == packetStream)
                    && kinds.contains(kind);
        }
    }

    /** Of packets between members, each in a thousand. */
    record Weather(int lost, int twice, int late) {
        static final Weather FAIR = new Weather(0, 0, 0);
    }

    private record Delivery(int from, int to, int templateId) {}

    private final Set<Delivery> deliveries = ConcurrentHashMap.newKeySet();
    private final Ports ports;
    private final long seed;
    private final List<Cut> cuts = new CopyOnWriteArrayList<>();
    private final List<Gap> gaps = new CopyOnWriteArrayList<>();
    private volatile Weather weather = Weather.FAIR;

    FaultyNetwork(Ports ports, long seed) {
        this.ports = ports;
        this.seed = seed;
    }

    /** Lets a driver receive through this network, which checks what arrives. */
    MediaDriver.Context connect(MediaDriver.Context driver, PacketCheck check, int place) {
        final Random random = new Random(seed * Ports.PLACES + place);
        final PortManager own = ports.manager(place);
        return driver.receiverPortManager(own)
                .senderPortManager(own)
                .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> new FaultyReceiver(
                        channel, dispatcher, status, context, check, new Arrivals(this, place, random)))
                .sendChannelEndpointSupplier((channel, status, context) ->
                        new FaultySender(channel, status, context, check, new Arrivals(this, place, random)));
    }

    boolean passes(int from, int to, int stream, Kind kind) {
        if (from == to) {
            return true;
        }
        for (Cut cut : cuts) {
            if (cut.drops(from, to, stream, kind)) {
                return false;
            }
        }
        return true;
    }

    /** @param position of a data packet in its stream */
    boolean fallsIntoGap(int from, int to, int stream, long position) {
        return gaps.stream().anyMatch(gap -> gap.drops(from, to, stream, position));
    }

    void onDelivered(int from, int to, int templateId) {
        deliveries.add(new Delivery(from, to, templateId));
    }

    /** Whether such a consensus message has arrived since {@link #forgetDeliveries}. Refused votes do not count. */
    boolean hasDelivered(int from, int to, int templateId) {
        return deliveries.contains(new Delivery(from, to, templateId));
    }

    void forgetDeliveries() {
        deliveries.clear();
    }

    Gap openGap(int from, int to, int stream) {
        final Gap gap = new Gap(from, to, stream);
        gaps.add(gap);
        return gap;
    }

    void fill(Gap gap) {
        gaps.remove(gap);
    }

    void fillGaps() {
        gaps.clear();
    }

    int owner(int port) {
        return ports.owner(port);
    }

    Weather weather() {
        return weather;
    }

    void weather(Weather newWeather) {
        weather = newWeather;
    }

    /** Nothing arrives, in one direction. */
    void cut(int from, int to) {
        cuts.add(new Cut(from, to, ANY, EnumSet.allOf(Kind.class)));
    }

    /** What one sends on a stream does not arrive; what its receivers answer does. */
    void cutStream(int from, int to, int stream) {
        cuts.add(new Cut(from, to, stream, EnumSet.of(Kind.DATA, Kind.HEARTBEAT)));
    }

    /** Only the heartbeats of a stream do not arrive. */
    void cutHeartbeats(int from, int to, int stream) {
        cuts.add(new Cut(from, to, stream, EnumSet.of(Kind.HEARTBEAT)));
    }

    /** Hears nobody. */
    void deafen(int place) {
        for (int other = 0; other < Ports.PLACES; other++) {
            cut(other, place);
        }
    }

    /** Is heard by nobody. */
    void mute(int place) {
        for (int other = 0; other < Ports.PLACES; other++) {
            cut(place, other);
        }
    }

    void isolate(int place) {
        deafen(place);
        mute(place);
    }

    /** Nothing passes between two. */
    void part(int one, int other) {
        cut(one, other);
        cut(other, one);
    }

    /** What was cut between two is whole again. */
    void join(int one, int other) {
        cuts.removeIf(cut -> (cut.from == one && cut.to == other) || (cut.from == other && cut.to == one));
    }

    /** All that was cut from or to a place is whole again. */
    void heal(int place) {
        cuts.removeIf(cut -> cut.from == place || cut.to == place);
    }

    void heal() {
        cuts.clear();
        gaps.clear();
        weather = Weather.FAIR;
    }
}
