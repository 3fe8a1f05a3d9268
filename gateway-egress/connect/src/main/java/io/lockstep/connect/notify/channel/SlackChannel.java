package io.lockstep.connect.notify.channel;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.util.Map;

/** An incoming webhook of Slack. */
final class SlackChannel implements Channel {
    private static final int MAX_LENGTH = 4_000;

    private final CachedSecret url;
    private final HttpSender http;

    SlackChannel(Section section) {
        url = section.secret("url", HttpSender::parseUrl);
        http = new HttpSender(section.trust());
    }

    @Override
    public void connect() throws IOException {
        http.connect(url.read());
    }

    /** Slack reads angle brackets as links and mentions, also without mrkdwn. */
    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final String text = message.text(MAX_LENGTH)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        http.send(HttpSender.postJson(
                url.read(), HttpSender.JSON.writeValueAsBytes(Map.of("text", text, "mrkdwn", false))));
    }
}
