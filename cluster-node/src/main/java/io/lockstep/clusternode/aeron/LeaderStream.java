package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/** The current leader, and the end of the log stream as received. The media driver's thread writes it, and any thread reads it. */
final class LeaderStream {
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    /** The id is {@link Aeron#NULL_VALUE} until a leader has announced a commit position. */
    record Leader(int id, long term) {}

    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final AtomicLong packets = new AtomicLong();

    /** The term id in the upper half, and the offset in that term in the lower half. */
    private final AtomicLong end = new AtomicLong();

    private volatile Leader leader = new Leader(Aeron.NULL_VALUE, Aeron.NULL_VALUE);
    private volatile int sessionId;
    private volatile boolean hasEnded;

    void onCommit(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        commit.wrapAndApplyHeader(packet, offset, header);
        if (commit.leadershipTermId() > leader.term) {
            leader = new Leader(commit.leaderMemberId(), commit.leadershipTermId());
        }
    }

    /** Takes every received packet, and ignores those of other streams. */
    void onPacket(UnsafeBuffer packet, int length) {
        if (length < DataHeaderFlyweight.HEADER_LENGTH || DataHeaderFlyweight.streamId(packet, 0) != LOG) {
            return;
        }
        final boolean isHeartbeat = DataHeaderFlyweight.isHeartbeat(packet, length);
        final int session = DataHeaderFlyweight.sessionId(packet, 0);
        final int termOffset = packet.getInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final long packetEnd = ((long) DataHeaderFlyweight.termId(packet, 0) << Integer.SIZE)
                + termOffset
                + (isHeartbeat ? 0 : length);
        if (session != sessionId || packets.get() == 0) {
            sessionId = session;
            end.lazySet(packetEnd);
        } else if (packetEnd - end.get() > 0) {
            end.lazySet(packetEnd);
        }
        final boolean isEnd = isHeartbeat && DataHeaderFlyweight.isEndOfStream(packet);
        if (isEnd != hasEnded) {
            hasEnded = isEnd;
        }
        packets.lazySet(packets.get() + 1);
    }

    Leader leader() {
        return leader;
    }

    /** Number of log packets received, including heartbeats. */
    long packets() {
        return packets.get();
    }

    /** Whether the last log packet was an end-of-stream notice. */
    boolean hasEnded() {
        return hasEnded;
    }

    /** The notice that the leader's driver would send if its stream ended after the last byte received. */
    byte[] endOfStream() {
        final long position = end.get();
        final DataHeaderFlyweight notice = heartbeat();
        notice.sessionId(sessionId)
                .streamId(LOG)
                .termId((int) (position >> Integer.SIZE))
                .termOffset((int) position)
                .flags(DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS);
        return notice.byteArray();
    }

    /** A heartbeat of stream 0, which a media driver discards. */
    static DataHeaderFlyweight heartbeat() {
        final DataHeaderFlyweight frame =
                new DataHeaderFlyweight(new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]));
        frame.version(HeaderFlyweight.CURRENT_VERSION)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA);
        return frame;
    }
}
