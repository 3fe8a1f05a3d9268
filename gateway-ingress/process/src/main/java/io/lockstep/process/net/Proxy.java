package io.lockstep.process.net;

import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A proxy for outgoing connections.
 *
 * @param user empty without authentication
 */
public record Proxy(Kind kind, String host, int port, String user, String password) {
    /** The proxy's protocol. */
    public enum Kind {
        HTTP(8080),
        SOCKS5(1080);

        private final int port;

        Kind(int port) {
            this.port = port;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(Proxy.class);
    private static final int CONNECT_MILLIS = 5_000;

    /**
     * Reads an address as people and other programs write it: {@code http://[user:password@]host:port}, the same with
     * {@code socks5}, or only {@code host:port}.
     *
     * @return null where the text is empty
     * @throws IllegalArgumentException that says what is wrong
     */
    public static @Nullable Proxy parse(String text) {
        if (text.isBlank()) {
            return null;
        }
        final URI uri;
        try {
            uri = new URI(text.contains("://") ? text.strip() : "http://" + text.strip());
        } catch (URISyntaxException _) {
            throw failure();
        }
        final String host = uri.getHost();
        if (host == null) {
            throw failure();
        }
        final Kind kind = switch (String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT)) {
            case "http", "https" -> Kind.HTTP;
            case "socks", "socks5", "socks5h" -> Kind.SOCKS5;
            default -> throw failure();
        };
        final String[] login = String.valueOf(uri.getRawUserInfo() == null ? "" : uri.getRawUserInfo())
                .split(":", 2);
        if (uri.getScheme().equalsIgnoreCase("https") && !login[0].isEmpty()) {
            LOG.warn(
                    "The proxy URL begins with https://, but TLS to the proxy itself is not supported, so its password is sent"
                            + " unencrypted. To accept that, write http://USER:PASSWORD@HOST:PORT");
        }
        return new Proxy(
                kind,
                host,
                uri.getPort() < 0 ? kind.port : uri.getPort(),
                decoded(login[0]),
                login.length > 1 ? decoded(login[1]) : "");
    }

    /** Names no part of the text: there may be a password in it. */
    private static IllegalArgumentException failure() {
        return new IllegalArgumentException(
                "proxy must be http://HOST:PORT or socks5://HOST:PORT, optionally with USER:PASSWORD@ before HOST");
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** To be the first of a connection's handlers. */
    ProxyHandler handler(InetSocketAddress address) {
        final ProxyHandler handler = switch (kind) {
            case HTTP -> user.isEmpty() ? new HttpProxyHandler(address) : new HttpProxyHandler(address, user, password);
            case SOCKS5 ->
                user.isEmpty() ? new Socks5ProxyHandler(address) : new Socks5ProxyHandler(address, user, password);
        };
        handler.setConnectTimeoutMillis(CONNECT_MILLIS);
        return handler;
    }

    /** Converts it for the JDK's sockets, and registers its password there. */
    public java.net.Proxy forJdk() {
        if (!user.isEmpty()) {
            ProxyAuthenticator.register(this);
        }
        return new java.net.Proxy(
                kind == Kind.HTTP ? java.net.Proxy.Type.HTTP : java.net.Proxy.Type.SOCKS,
                InetSocketAddress.createUnresolved(host, port));
    }

    /** Without the password. */
    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "://" + host + ":" + port;
    }
}
