package io.lockstep.process.status;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.process.FreeSpace;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.prometheus.client.hotspot.DefaultExports;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a process shows of itself over HTTP: {@code /metrics} for Prometheus, {@code /status} as JSON for tools,
 * {@code /health} (is it ready?) and {@code /health/live} (does it work at all?) with 200 or 503.
 * It has a thread of its own and never waits for the process's work.
 */
public final class StatusServer implements AutoCloseable {
    private static final int PLENTY = 64;

    private final HttpServer server;
    private final CollectorRegistry registry;
    private volatile Supplier<String> warning = () -> "";
    private volatile BooleanSupplier isAlive = () -> true;
    private final ExecutorService executor;

    /** Text that depends on what is asked for. */
    @FunctionalInterface
    public interface Page {
        /** @param rest of the path, behind that of the route */
        String text(String rest) throws IOException;
    }

    /**
     * Starts it.
     *
     * @param port 0 is any free one
     * @param status supplies the record for /status; it is called on the server's thread
     * @param isHealthy decides on /health
     */
    public StatusServer(
            String host, int port, CollectorRegistry registry, Supplier<?> status, Supplier<Boolean> isHealthy)
            throws IOException {
        this.registry = registry;
        DefaultExports.register(registry);
        server = listen(host, port);
        executor = Executors.newSingleThreadExecutor(work -> {
            final Thread thread = new Thread(work, "status-server");
            thread.setDaemon(true);
            return thread;
        });
        server.setExecutor(executor);
        server.createContext(
                "/metrics", exchange -> answer(exchange, 200, TextFormat.CONTENT_TYPE_004, text(registry)));
        server.createContext(
                "/status", exchange -> answer(exchange, 200, "application/json", StatusJson.write(status.get())));
        server.createContext(
                ProcessInfo.ROUTE,
                exchange -> answer(exchange, 200, "application/json", StatusJson.write(ProcessInfo.now())));
        server.createContext(
                ProcessInfo.STORED_ROUTE,
                exchange -> answer(exchange, 200, "application/json", StatusJson.write(ProcessInfo.stored())));
        server.createContext("/health", exchange -> {
            final boolean healthy = isAlive.getAsBoolean() && isHealthy.get();
            final String more = warning.get();
            answer(
                    exchange,
                    healthy ? 200 : 503,
                    "text/plain",
                    (healthy ? "ok\n" : "not healthy\n") + (more.isEmpty() ? "" : more + "\n"));
        });
        server.createContext("/health/live", exchange -> {
            final boolean alive = isAlive.getAsBoolean();
            answer(exchange, alive ? 200 : 503, "text/plain", alive ? "ok\n" : "stands still\n");
        });
        server.start();
        executor.execute(
                () -> StatusJson.write(Map.of())); // loads Jackson now, so that the first request does not time out
    }

    private static HttpServer listen(String host, int port) throws IOException {
        try {
            return HttpServer.create(new InetSocketAddress(host, port), PLENTY);
        } catch (SocketException e) {
            throw new IOException(
                    "cannot open TCP port " + port + " at " + host + ": " + e.getMessage()
                            + ". Another process may be using it, or the address belongs to another machine (settings"
                            + " http-host, http-port)",
                    e);
        }
    }

    /** From now on it also shows how much room there is. A process whose disk is nearly full is healthy, and says so. */
    public void watch(FreeSpace space) {
        registry.register(space);
        warnOf(space::warning);
    }

    /** Adds a line to {@code /health} whenever the text is not empty. It does not change the status code. */
    public void warnOf(Supplier<String> text) {
        final Supplier<String> earlier = warning;
        warning = () -> (earlier.get() + "\n" + text.get()).strip();
    }

    /** Decides on {@code /health/live}: no where a restart would help, yes also while the process waits for others. */
    public void livesWhile(BooleanSupplier condition) {
        isAlive = condition;
    }

    /** A {@link #route} that answers with text. */
    public void show(String path, Page page) {
        route(
                path,
                exchange -> answer(
                        exchange,
                        200,
                        "text/plain",
                        page.text(exchange.getRequestURI().getPath().substring(path.length()))));
    }

    /** Something else that is asked for at a path, and at all that begins with it; answered on the server's thread. */
    public void route(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private static String text(CollectorRegistry registry) throws IOException {
        final StringWriter writer = new StringWriter();
        TextFormat.write004(writer, registry.metricFamilySamples());
        return writer.toString();
    }

    public static void answer(HttpExchange exchange, int code, String type, String body) throws IOException {
        try (exchange) {
            final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** When it returns, nothing is being answered any more: what the answers read may go. */
    @Override
    public void close() {
        server.stop(0);
        executor.close();
    }
}
