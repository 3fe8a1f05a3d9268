package io.lockstep.simulation.world;

import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.process.log.ClusterLink;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Sends inputs that have no source number, as a bot does. It repeats nothing, and ignores the responses. */
public final class UnsequencedClient implements Voice, ClusterLink.Listener {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[8_192]);
    private final ModelledSession session;

    public UnsequencedClient(ModelledCluster cluster) {
        this(cluster, "OPERATOR:bot");
    }

    /** @param principal a role and a name */
    public UnsequencedClient(ModelledCluster cluster, String principal) {
        session = cluster.newSession(Node.OPERATOR, principal);
    }

    public void poll() {
        session.poll(this);
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return encoder;
    }

    @Override
    public void say(MessageEncoderFlyweight encoder) {
        session.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    @Override
    public void onSessionOpened() {}

    @Override
    public void onSessionLost() {}

    @Override
    public void onNewLeader(int memberId) {}

    @Override
    public void onMessage(DirectBuffer message, int offset, int length) {}
}
