package io.lockstep.chaostests.members;

import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.net.InetSocketAddress;
import java.util.Random;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** What becomes of the packets that arrive at one socket. Used by its driver's thread alone. */
final class Arrivals {
    private static final int THOUSAND = 1_000;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    /** What to do with a packet of data. */
    enum Fate {
        ARRIVES,
        LOST,
        TWICE,
        /** Behind the next one. */
        LATE
    }

    private final FaultyNetwork network;
    private final int place;
    private final Random random;

    Arrivals(FaultyNetwork network, int place, Random random) {
        this.network = network;
        this.place = place;
        this.random = random;
    }

    boolean passes(InetSocketAddress from, int stream, FaultyNetwork.Kind kind) {
        final int sender = network.owner(from.getPort());
        return network.passes(sender, place, stream, kind)
                && (kind == FaultyNetwork.Kind.DATA || random.nextInt(THOUSAND) >= lost(sender));
    }

    Fate fate(InetSocketAddress from, DataHeaderFlyweight header, FaultyNetwork.Kind kind) {
        final int sender = network.owner(from.getPort());
        final int stream = header.streamId();
        final long position = (Integer.toUnsignedLong(header.termId()) << Integer.SIZE) + header.termOffset();
        if (!network.passes(sender, place, stream, kind)
                || (kind == FaultyNetwork.Kind.DATA && network.fallsIntoGap(sender, place, stream, position))) {
            return Fate.LOST;
        }
        final FaultyNetwork.Weather weather = network.weather();
        if (sender == place || weather.equals(FaultyNetwork.Weather.FAIR)) {
            return Fate.ARRIVES;
        }
        final int drawn = random.nextInt(THOUSAND);
        if (drawn < weather.lost()) {
            return Fate.LOST;
        }
        if (drawn < weather.lost() + weather.twice()) {
            return Fate.TWICE;
        }
        return drawn < weather.lost() + weather.twice() + weather.late() ? Fate.LATE : Fate.ARRIVES;
    }

    /** Reports the messages of a packet that the driver has accepted. */
    void onConsensusPacket(InetSocketAddress from, UnsafeBuffer packet, int length) {
        int frame = 0;
        while (frame + HEADER < length && packet.getInt(frame) > HEADER) {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(packet, frame + HEADER);
            if (header.templateId() != VoteDecoder.TEMPLATE_ID
                    || new VoteDecoder()
                                    .wrapAndApplyHeader(packet, frame + HEADER, header)
                                    .vote()
                            == BooleanType.TRUE) {
                network.onDelivered(network.owner(from.getPort()), place, header.templateId());
            }
            frame += BitUtil.align(packet.getInt(frame), FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private int lost(int sender) {
        return sender == place ? 0 : network.weather().lost();
    }
}
