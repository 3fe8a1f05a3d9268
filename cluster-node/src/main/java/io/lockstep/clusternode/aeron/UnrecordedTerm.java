package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a member that catches up from acknowledging inputs of a term that it has not recorded. Aeron records the term only when its
 * first entry is committed. Until then the member would vote with its old term, elect a follower with a shorter log, and truncate what
 * it has acknowledged. So it acknowledges only that first entry, which is no input, and the rest a round trip later.
 */
final class UnrecordedTerm {
    private final NewLeadershipTermEventDecoder firstEntry = new NewLeadershipTermEventDecoder();
    private final AppendPositionDecoder acknowledgement = new AppendPositionDecoder();
    private final AppendPositionEncoder capped = new AppendPositionEncoder();
    private long term = Aeron.NULL_VALUE;
    private long firstEntryEnd;

    /** An entry of the log arrives during an election. */
    void onEntry(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        if (header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
            firstEntry.wrapAndApplyHeader(packet, offset, header);
            if (firstEntry.leadershipTermId() > term) {
                term = firstEntry.leadershipTermId();
                firstEntryEnd = firstEntry.logPosition();
            }
        }
    }

    /** This member acknowledges entries. While it catches up, it reports the term that it has recorded. */
    void onAcknowledgement(UnsafeBuffer packet, int offset, MessageHeaderDecoder header) {
        acknowledgement.wrapAndApplyHeader(packet, offset, header);
        if (acknowledgement.leadershipTermId() < term && acknowledgement.logPosition() > firstEntryEnd) {
            capped.wrap(packet, offset + MessageHeaderDecoder.ENCODED_LENGTH).logPosition(firstEntryEnd);
        }
    }
}
