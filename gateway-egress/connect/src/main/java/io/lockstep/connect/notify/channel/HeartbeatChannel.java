package io.lockstep.connect.notify.channel;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;

/** Requests a monitoring service's URL, whatever the message. */
final class HeartbeatChannel implements Channel {
    private final CachedSecret url;
    private final HttpSender http;

    HeartbeatChannel(Section section) {
        url = section.secret("url", HttpSender::parseUrl);
        http = new HttpSender(section.trust());
    }

    @Override
    public void connect() throws IOException {
        http.connect(url.read());
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        http.send(HttpRequest.newBuilder(URI.create(url.read())));
    }
}
