package io.lockstep.history.download;

import io.lockstep.process.net.Proxy;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens HTTP connections with the proxy and certificates of {@code live.conf}. */
final class Connector {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int READ_TIMEOUT_MS = 30_000;

    private final @Nullable Proxy proxy;
    private final String certificates;
    private @Nullable Trust trust;

    Connector(HistorySettings settings) {
        proxy = Proxy.parse(settings.proxy());
        certificates = settings.config().getString("live.certificates");
    }

    HttpURLConnection open(URI uri) throws IOException {
        if (trust == null && Route.usesTls(uri) && !certificates.isEmpty()) {
            trust = Trust.only(Path.of(certificates));
        }
        final HttpURLConnection connection = new Route(trust == null ? Trust.ofThisMachine() : trust, proxy).open(uri);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setRequestProperty("User-Agent", "lockstep");
        return connection;
    }
}
