package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.process.driver.PacketCheck;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** What members say to each other of terms and votes, in the packets that carry it. */
final class ConsensusMessages implements PacketCheck {
    /** Makes Aeron ignore a leader's message. It must be below -1, the term of a member that has just started. */
    static final long NO_TERM = Long.MIN_VALUE;

    private static final int CONSENSUS = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    private final OldTails oldTails;
    private final KeptVotes votes;
    private final OutdatedLeader outdated;
    private final ElectionClaims claims;
    private final OwnLog ownLog = new OwnLog();
    private final UninformedLeader uninformed = new UninformedLeader(ownLog);
    private final ElectionPhase phase;
    private final UnrecordedTerm unrecorded = new UnrecordedTerm();
    private final LeaderStream stream = new LeaderStream();
    private final Listener entries = unrecorded::onEntry;
    private final Listener arrivals = this::onArrival;
    private final Listener departures = this::onDeparture;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    ConsensusMessages(OldTails oldTails, KeptVotes votes, ElectionPhase phase) {
        this.oldTails = oldTails;
        this.votes = votes;
        this.phase = phase;
        outdated = new OutdatedLeader(phase);
        claims = new ElectionClaims(phase, ownLog);
    }

    LeaderStream stream() {
        return stream;
    }

    @FunctionalInterface
    private interface Listener {
        void on(UnsafeBuffer packet, int offset, MessageHeaderDecoder header);
    }

    @Override
    public void check(UnsafeBuffer packet, int length) {
        stream.onPacket(packet, length);
        each(packet, length, CONSENSUS, arrivals);
        if (phase.get() != ElectionState.CLOSED) {
            each(packet, length, LOG, entries);
        }
    }

    @Override
    public void leaves(UnsafeBuffer packet, int length) {
        each(packet, length, CONSENSUS, departures);
    }

    /** All messages of a packet are of one stream. */
    private void each(UnsafeBuffer packet, int length, int streamId, Listener listener) {
        if (length <= DataHeaderFlyweight.HEADER_LENGTH
                || packet.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        != HeaderFlyweight.HDR_TYPE_DATA
                || DataHeaderFlyweight.streamId(packet, 0) != streamId) {
            return;
        }
        int offset = 0;
        while (offset + DataHeaderFlyweight.HEADER_LENGTH < length) {
            final int frameLength = packet.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            if (frameLength <= DataHeaderFlyweight.HEADER_LENGTH) {
                return;
            }
            header.wrap(packet, offset + DataHeaderFlyweight.HEADER_LENGTH);
            final int flags = packet.getByte(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET);
            if ((flags & DataHeaderFlyweight.BEGIN_FLAG) != 0 && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID) {
                listener.on(packet, offset + DataHeaderFlyweight.HEADER_LENGTH, header);
            }
            offset += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private void onArrival(UnsafeBuffer packet, int offset, MessageHeaderDecoder message) {
        switch (message.templateId()) {
            case CanvassPositionDecoder.TEMPLATE_ID -> {
                oldTails.onSearch(packet, offset, message);
                claims.onCanvass(packet, offset, message);
            }
            case VoteDecoder.TEMPLATE_ID -> {
                oldTails.onVote(packet, offset, message);
                claims.onVote(packet, offset, message);
            }
            case RequestVoteDecoder.TEMPLATE_ID -> outdated.onCandidate(packet, offset, message);
            case NewLeadershipTermDecoder.TEMPLATE_ID -> {
                outdated.onLeader(packet, offset, message);
                votes.onLeader(packet, offset, message);
                if (message.templateId() == NewLeadershipTermDecoder.TEMPLATE_ID) { // KeptVotes may have replaced it
                    uninformed.onLeader(packet, offset, message);
                }
            }
            case CommitPositionDecoder.TEMPLATE_ID -> {
                stream.onCommit(packet, offset, message);
                outdated.onCommit(packet, offset, message);
                votes.onCommit(packet, offset, message);
                uninformed.onCommit(packet, offset, message);
            }
            default -> {} // says nothing of either
        }
    }

    private void onDeparture(UnsafeBuffer packet, int offset, MessageHeaderDecoder message) {
        switch (message.templateId()) {
            case CanvassPositionDecoder.TEMPLATE_ID -> ownLog.onCanvass(packet, offset, message);
            case AppendPositionDecoder.TEMPLATE_ID -> {
                votes.onAcknowledgement(packet, offset, message);
                unrecorded.onAcknowledgement(packet, offset, message);
            }
            case VoteDecoder.TEMPLATE_ID -> {
                ownLog.onVote(packet, offset, message);
                votes.onVote(packet, offset, message);
            }
            case RequestVoteDecoder.TEMPLATE_ID -> {
                ownLog.onVoteRequest(packet, offset, message);
                votes.onCandidacy(packet, offset, message);
            }
            case NewLeadershipTermDecoder.TEMPLATE_ID -> outdated.onLeading(packet, offset, message);
            default -> {} // needs no check
        }
    }
}
