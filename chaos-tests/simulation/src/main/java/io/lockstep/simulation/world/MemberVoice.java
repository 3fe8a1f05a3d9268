package io.lockstep.simulation.world;

import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.process.log.ClusterLink;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A session in which a member tells the log of itself. Nothing answers, so what the log does not know yet is said again. */
final class MemberVoice implements Voice, ClusterLink.Listener {
    private static final long AGAIN_NS = 500 * VirtualTime.MS;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final VirtualTime time;
    private final ModelledSession session;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
    private long saidNs;

    MemberVoice(ModelledCluster cluster, VirtualTime time, int member) {
        this.time = time;
        session = cluster.newSession(Node.member(member), "MEMBER:member-" + member);
    }

    void poll() {
        session.poll(this);
    }

    /** Whether what was said last has had time to come into the log. */
    boolean isDue() {
        return time.nowNs() - saidNs > AGAIN_NS;
    }

    /** There is something new to say. */
    void hurry() {
        saidNs = 0;
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        new MessageHeaderEncoder()
                .wrap(message, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(message, HEADER);
        return encoder;
    }

    @Override
    public void say(MessageEncoderFlyweight encoder) {
        if (session.offer(message, 0, HEADER + encoder.encodedLength())) {
            saidNs = time.nowNs();
        }
    }

    @Override
    public void onSessionOpened() {}

    @Override
    public void onSessionLost() {}

    @Override
    public void onNewLeader(int memberId) {}

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {}
}
