package io.lockstep.process.net;

import java.net.http.HttpClient;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Creates the HTTP clients for a cell's own processes. Other servers are reached over a {@link Route}. */
public final class HttpClients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private HttpClients() {}

    public static HttpClient direct() {
        return builder().build();
    }

    /** For status ports, which have no TLS. Loading its providers and the trust store would take longer than a command's requests. */
    public static HttpClient withoutTls() {
        return builder()
                .sslContext(new SSLContext(null, null, "none") {})
                .sslParameters(new SSLParameters())
                .build();
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .proxy(HttpClient.Builder.NO_PROXY);
    }
}
