package io.lockstep.clusternode.maintenance;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** How far each named reader has processed the log. Retention keeps what they still need, up to a limit. */
public final class ReaderPositions {
    /** {@code PUT /readers/NAME/POSITION}. */
    public static final String ROUTE = "/readers/";

    private final Map<String, Long> positions = new ConcurrentHashMap<>();
    private final long maxLagBytes;

    /** Until a reader has reported to this process, it is assumed to need the whole log. */
    ReaderPositions(List<String> names, long maxLagBytes) {
        this.maxLagBytes = maxLagBytes;
        names.forEach(name -> positions.put(name, 0L));
    }

    /** The lowest position that a reader must be able to resume from; {@link Long#MAX_VALUE} without readers. */
    long needed(long commitPosition) {
        final long slowest = positions.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        return Math.max(slowest, commitPosition - maxLagBytes);
    }

    public void handle(HttpExchange exchange) throws IOException {
        final String[] path =
                exchange.getRequestURI().getPath().substring(ROUTE.length()).split("/", -1);
        if (!exchange.getRequestMethod().equals("PUT")) {
            exchange.getResponseHeaders().set("Allow", "PUT");
            respond(exchange, 405, "use PUT /readers/NAME/POSITION");
        } else if (path.length != 2 || !path[1].matches("[0-9]{1,18}")) {
            respond(exchange, 400, "the path must be /readers/NAME/POSITION, with a log position in digits");
        } else if (positions.replace(path[0], Long.parseLong(path[1])) == null) {
            respond(exchange, 404, "unknown reader: add its name to the setting retain.readers");
        } else {
            respond(exchange, 200, "ok");
        }
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            final byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
