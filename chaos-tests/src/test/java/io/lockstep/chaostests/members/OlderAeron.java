package io.lockstep.chaostests.members;

import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.process.driver.PacketCheck;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the messages that a member receives into those of a winner on Aeron 1.49 or older. Its announcement has no commit position,
 * and its commit positions carry its previous term until it has replicated and replayed its log.
 */
final class OlderAeron {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    /** Null while messages stay as they are. */
    private volatile @Nullable Long previousTerm;

    void rewriteTo(long term) {
        previousTerm = term;
    }

    void stopRewriting() {
        previousTerm = null;
    }

    PacketCheck around(PacketCheck guards) {
        return new PacketCheck() {
            @Override
            public void check(UnsafeBuffer packet, int length) {
                final Long term = previousTerm;
                if (term != null && DataHeaderFlyweight.streamId(packet, 0) == FaultyNetwork.CONSENSUS) {
                    rewrite(packet, length, term);
                }
                guards.check(packet, length);
            }

            @Override
            public void leaves(UnsafeBuffer packet, int length) {
                guards.leaves(packet, length);
            }
        };
    }

    private static void rewrite(UnsafeBuffer packet, int length, long term) {
        int frame = 0;
        while (frame + HEADER < length && packet.getInt(frame) > HEADER) {
            final int template =
                    new MessageHeaderDecoder().wrap(packet, frame + HEADER).templateId();
            final int body = frame + HEADER + MessageHeaderDecoder.ENCODED_LENGTH;
            if (template == CommitPositionDecoder.TEMPLATE_ID) {
                new CommitPositionEncoder().wrap(packet, body).leadershipTermId(term);
            } else if (template == NewLeadershipTermDecoder.TEMPLATE_ID) {
                new NewLeadershipTermEncoder()
                        .wrap(packet, body)
                        .commitPosition(NewLeadershipTermEncoder.commitPositionNullValue());
            }
            frame += BitUtil.align(packet.getInt(frame), FrameDescriptor.FRAME_ALIGNMENT);
        }
    }
}
