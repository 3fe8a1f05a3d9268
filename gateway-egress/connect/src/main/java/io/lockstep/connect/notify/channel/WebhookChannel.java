package io.lockstep.connect.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.events.alerts.Notification;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** JSON for your own programs, signed as the Standard Webhooks specification describes. */
final class WebhookChannel implements Channel {
    private static final String PREFIX = "whsec_";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MIN_KEY_BYTES = 24;

    private record Payload(
            String type, Instant timestamp, String cell, VenueEnvironment mode, List<Notification> data) {}

    private final CachedSecret url;
    private final CachedSecret secret;
    private final HttpSender http;

    WebhookChannel(Section section) {
        url = section.secret("url", HttpSender::parseUrl);
        secret = section.secret("secret", WebhookChannel::key);
        http = new HttpSender(section.trust());
    }

    @Override
    public void connect() throws IOException {
        http.connect(url.read());
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final List<Notification> data = message.notifications();
        final byte[] body = HttpSender.JSON.writeValueAsBytes(
                new Payload("notifications", data.getLast().time(), message.cellName(), message.mode(), data));
        final long timestamp = Instant.now().getEpochSecond();
        http.send(HttpSender.postJson(url.read(), body)
                .header("webhook-id", message.id())
                .header("webhook-timestamp", Long.toString(timestamp))
                .header("webhook-signature", signature(secret.read(), message.id(), timestamp, body)));
    }

    static String signature(String secret, String id, long timestamp, byte[] body) {
        try {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key(secret), ALGORITHM));
            mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + ALGORITHM, e);
        }
    }

    private static byte[] key(String secret) {
        try {
            final byte[] key = Base64.getDecoder().decode(secret.replaceFirst("^" + PREFIX, ""));
            if (key.length >= MIN_KEY_BYTES) {
                return key;
            }
        } catch (IllegalArgumentException _) {
            // its message quotes a character of the secret
        }
        throw new IllegalArgumentException(
                "must be at least " + MIN_KEY_BYTES + " random bytes in Base64, optionally after " + PREFIX
                        + ": create it with \"openssl rand -base64 32\"");
    }
}
