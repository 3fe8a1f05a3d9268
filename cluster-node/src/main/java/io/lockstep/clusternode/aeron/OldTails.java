package io.lockstep.clusternode.aeron;

import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import java.io.File;
import java.nio.ByteOrder;
import java.util.Comparator;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Aeron's <a href="https://github.com/aeron-io/aeron/pull/2147">#2147</a> from losing what was committed. A member that comes
 * back, or votes, says how long its log is, and of which term. A leader counts that towards a majority, although the end of that log may be
 * something that an earlier leader told nobody else. So what a member says it has is cut to where the next term began: until
 * there it has what all have. Followers say in which term they read, not of which their log is: what they report stays as it is.
 */
final class OldTails {
    private static final long NO_END = Long.MAX_VALUE;

    private final File clusterDir;
    private final CanvassPositionDecoder looking = new CanvassPositionDecoder();
    private final VoteDecoder voting = new VoteDecoder();
    private volatile @Nullable AtomicCounter term;
    private long askedTerm;
    private long askedIn;
    private long end = NO_END;

    /** @param clusterDir where the member keeps what it knows of each term */
    OldTails(File clusterDir) {
        this.clusterDir = clusterDir;
    }

    /** @param newTerm in which the member is; without it nothing is checked */
    void watch(AtomicCounter newTerm) {
        term = newTerm;
    }

    /** Another member looks for a leader. */
    void onSearch(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        looking.wrap(packet, body, header.blockLength(), header.version());
        settle(
                packet,
                body + CanvassPositionDecoder.logPositionEncodingOffset(),
                looking.logLeadershipTermId(),
                looking.logPosition());
    }

    /** Another member votes. */
    void onVote(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        voting.wrap(packet, body, header.blockLength(), header.version());
        settle(
                packet,
                body + VoteDecoder.logPositionEncodingOffset(),
                voting.logLeadershipTermId(),
                voting.logPosition());
    }

    private void settle(UnsafeBuffer packet, int offset, long ofTerm, long position) {
        final long most = end(ofTerm);
        if (position > most) {
            packet.putLong(offset, most, ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Where the log of a term ends for all, as far as this member knows. */
    private long end(long ofTerm) {
        final AtomicCounter current = term;
        if (current == null || current.isClosed() || ofTerm >= current.get()) {
            return NO_END;
        }
        if (end == NO_END || askedTerm != ofTerm || askedIn != current.get()) {
            askedTerm = ofTerm;
            askedIn = current.get();
            try (RecordingLog log = new RecordingLog(clusterDir, false)) {
                end = log.entries().stream()
                        .filter(entry -> entry.isValid
                                && entry.type == RecordingLog.ENTRY_TYPE_TERM
                                && entry.leadershipTermId > ofTerm)
                        .min(Comparator.comparingLong(entry -> entry.leadershipTermId))
                        .map(entry -> entry.termBaseLogPosition)
                        .orElse(NO_END);
            }
        }
        return end;
    }
}
