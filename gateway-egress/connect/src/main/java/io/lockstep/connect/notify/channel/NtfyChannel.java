package io.lockstep.connect.notify.channel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.events.alerts.Severity;
import java.io.IOException;
import java.net.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/** Push notifications through ntfy. It publishes as JSON, which unlike headers carries any text. */
final class NtfyChannel implements Channel {
    /** Keeps the message below 4,096 bytes, beyond which ntfy makes it an attachment. */
    private static final int MAX_LENGTH = 1_300;

    private static final int LOW = 2;
    private static final int HIGH = 4;
    private static final int URGENT = 5;

    private final String url;
    private final CachedSecret topic;
    private final @Nullable CachedSecret token;
    private final HttpSender http;

    NtfyChannel(Section section) {
        url = section.url("url");
        topic = section.secret("topic", "[\\w-]{1,64}", "1 to 64 letters, digits, hyphens and underscores");
        token = section.text("token").isEmpty() ? null : section.secret("token", "\\w+", "an access token, tk_...");
        http = new HttpSender(section.trust());
    }

    @Override
    public void connect() throws IOException {
        http.connect(url);
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final ObjectNode body = HttpSender.JSON
                .createObjectNode()
                .put("topic", topic.read())
                .put("title", message.subject())
                .put("message", Message.truncate(message.body(), MAX_LENGTH))
                .put("priority", message.isQuiet() ? LOW : message.severity() == Severity.CRITICAL ? URGENT : HIGH);
        if (!message.link().isEmpty()) {
            body.put("click", message.link());
        }
        final HttpRequest.Builder request = HttpSender.postJson(url + "/", HttpSender.JSON.writeValueAsBytes(body));
        http.send(token == null ? request : request.header("Authorization", "Bearer " + token.read()));
    }
}
