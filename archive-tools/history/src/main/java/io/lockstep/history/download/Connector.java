package io.lockstep.history.download;

import io.lockstep.process.net.Proxy;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.nio.file.Path;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Opens HTTP connections with the proxy and certificates of {@code live.conf}. */
final class Connector {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int READ_TIMEOUT_MS = 30_000;

    private final @Nullable Proxy proxy;
    private final String certificates;
    /** One instance for all connections, because the JDK reuses a connection only for the same factory. */
    private javax.net.ssl.@Nullable SSLSocketFactory sockets;

    Connector(HistorySettings settings) {
        proxy = Proxy.parse(settings.config().getString("live.proxy"));
        certificates = settings.config().getString("live.certificates");
        if (proxy != null && !proxy.user().isEmpty()) {
            authenticateAt(proxy);
        }
    }

    /** The JDK takes SOCKS credentials only from the default authenticator, and disables Basic for tunnels by default. */
    private static void authenticateAt(Proxy proxy) {
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                final boolean isProxy =
                        proxy.host().equalsIgnoreCase(getRequestingHost()) && proxy.port() == getRequestingPort();
                return isProxy
                        ? new PasswordAuthentication(
                                proxy.user(), proxy.password().toCharArray())
                        : null;
            }
        });
    }

    HttpURLConnection open(URI uri) throws IOException {
        final HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(proxyFor(uri));
        if (connection instanceof HttpsURLConnection secure && !certificates.isEmpty()) {
            if (sockets == null) {
                sockets = Trust.only(Path.of(certificates)).context().getSocketFactory();
            }
            secure.setSSLSocketFactory(sockets);
        }
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setRequestProperty("User-Agent", "lockstep");
        connection.setRequestProperty("Accept", "*/*");
        return connection;
    }

    private java.net.Proxy proxyFor(URI uri) {
        if (proxy == null || Route.isHere(uri.getHost())) {
            return java.net.Proxy.NO_PROXY;
        }
        return new java.net.Proxy(
                proxy.kind() == Proxy.Kind.HTTP ? java.net.Proxy.Type.HTTP : java.net.Proxy.Type.SOCKS,
                new InetSocketAddress(proxy.host(), proxy.port()));
    }
}
