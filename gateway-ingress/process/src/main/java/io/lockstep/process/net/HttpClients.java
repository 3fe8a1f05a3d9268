package io.lockstep.process.net;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Configures every client of the JDK's HTTP library. Venue connections use Netty instead. */
public final class HttpClients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private HttpClients() {}

    /** For a cell's own processes, which are never reached through a proxy. */
    public static HttpClient direct() {
        return builder().proxy(HttpClient.Builder.NO_PROXY).build();
    }

    public static HttpClient trusting(Trust trust) {
        return builder().sslContext(trust.context()).build();
    }

    /** @param caFile the only certificates to trust; null for those of the JDK */
    public static HttpClient withCaFile(@Nullable Path caFile) throws IOException {
        return caFile == null ? builder().build() : trusting(Trust.only(caFile));
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
    }
}
