package io.lockstep.edge.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Set;

/** Rejects cross-origin requests and DNS rebinding. */
final class OriginCheck {
    private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

    private final boolean isSecure;

    OriginCheck(boolean isSecure) {
        this.isSecure = isSecure;
    }

    /** @throws Problem if the Host or Origin header is foreign */
    void check(HttpHeaders headers) {
        final String host = headers.get(HttpHeaderNames.HOST, "");
        // Without TLS a foreign name could be made to lead here; with it the certificate would not fit.
        if (!isSecure && !THIS_MACHINE.contains(host.replaceFirst(":[0-9]{1,5}$", ""))) {
            throw new Problem(ProblemType.FOREIGN_PAGE, "without TLS the Host header must be localhost or 127.0.0.1");
        }
        final String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origin != null && !origin.equals((isSecure ? "https://" : "http://") + host)) {
            throw new Problem(ProblemType.FOREIGN_PAGE, "the Origin header does not match the edge's address");
        }
    }
}
