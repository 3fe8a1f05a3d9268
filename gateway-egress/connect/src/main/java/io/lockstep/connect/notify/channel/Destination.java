package io.lockstep.connect.notify.channel;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** One recipient on one channel. Each has its own queue, rate limit and retries. */
public final class Destination {
    private static final int NTFY_FREE_QUOTA = 250;

    private final String channelName;
    private final String type;
    private final String recipient;
    private final int maxPerMinute;
    private final int dailyQuota;
    /** The server whose quota it uses; empty if the channel has none. */
    private final String quotaHost;

    private final Channel channel;
    private final List<CachedSecret> secrets;

    /** @param section has just been used to create the channel */
    Destination(String channelName, String type, String recipient, Channel channel, Section section) {
        this.channelName = channelName;
        this.type = type;
        this.recipient = recipient;
        this.channel = channel;
        maxPerMinute = section.config().hasPath("max-per-minute") ? section.number("max-per-minute", 1, 600) : 1;
        quotaHost = section.config().hasPath("max-per-day")
                ? URI.create(section.url("url")).getHost()
                : "";
        if (quotaHost.isEmpty() || section.text("max-per-day").equals("auto")) {
            dailyQuota = quotaHost.equalsIgnoreCase("ntfy.sh") ? NTFY_FREE_QUOTA : Integer.MAX_VALUE;
        } else {
            dailyQuota = section.number("max-per-day", 8, 1_000_000);
        }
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

    /** Returns its share of the daily quota, which a server counts over all its destinations. */
    public int maxPerDay(List<Destination> all) {
        return dailyQuota
                / (int) all.stream()
                        .filter(each -> each.quotaHost.equals(quotaHost))
                        .count();
    }

    /** Reads the secrets and loads libraries. It does not contact the service. */
    public void warmUp() throws IOException {
        readSecrets();
        channel.warmUp();
    }

    private void readSecrets() throws IOException {
        for (final CachedSecret secret : secrets) {
            secret.read();
        }
    }

    /** Reads the secrets and connects to the service, which receives no message. Thread-safe. */
    public void check() throws DeliveryException, InterruptedException {
        try {
            readSecrets();
            channel.connect();
        } catch (IOException | RuntimeException e) {
            throw DeliveryException.redacted(e, secrets);
        }
    }

    public void send(Message message) throws DeliveryException, InterruptedException {
        try {
            channel.send(message);
        } catch (IOException | RuntimeException e) {
            throw DeliveryException.redacted(e, secrets);
        }
    }
}
