package io.lockstep.connect.notify.channel;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.util.List;

/** One recipient on one channel. Each has its own queue, rate limit and retries. */
public final class Destination {
    private final String channelName;
    private final String type;
    private final String recipient;
    private final int maxPerMinute;
    private final Channel channel;
    private final List<CachedSecret> secrets;

    /** @param section has just been used to create the channel */
    Destination(String channelName, String type, String recipient, Channel channel, Section section) {
        this.channelName = channelName;
        this.type = type;
        this.recipient = recipient;
        this.channel = channel;
        maxPerMinute = section.config().hasPath("max-per-minute") ? section.number("max-per-minute", 1, 600) : 1;
        secrets = section.takeSecrets();
    }

    /** The name by which rules select it. */
    public String channelName() {
        return channelName;
    }

    public boolean isSms() {
        return type.equals("sms");
    }

    /** Unique, and free of secrets: {@code slack}, or {@code email:ops@example.com}. */
    public String id() {
        return recipient.isEmpty() ? channelName : channelName + ":" + recipient;
    }

    public int maxPerMinute() {
        return maxPerMinute;
    }

    /** Reads the secrets and loads libraries. It does not contact the service. */
    public void warmUp() throws IOException {
        for (final CachedSecret secret : secrets) {
            secret.read();
        }
        channel.warmUp();
    }

    public void send(Message message) throws DeliveryException, InterruptedException {
        try {
            channel.send(message);
        } catch (IOException | RuntimeException e) {
            throw DeliveryException.redacted(e, secrets);
        }
    }
}
