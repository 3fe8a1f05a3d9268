package io.lockstep.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A stand-in for an OpenTelemetry collector. It parses OTLP over HTTP with the official protobuf classes, and keeps the requests. */
public final class OtlpReceiver implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<ExportTraceServiceRequest> requests = new CopyOnWriteArrayList<>();
    private volatile String authorization = "";
    private volatile int status = 200;

    public OtlpReceiver() throws IOException {
        server.createContext("/v1/traces", this::respond);
        server.start();
    }

    /** Its address, without the path {@code /v1/traces}. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** With another status than 200 it keeps nothing, and quotes the Authorization header in its response. */
    public void respondWith(int newStatus) {
        status = newStatus;
    }

    /** The header of the last request. */
    public String authorization() {
        return authorization;
    }

    public List<ExportTraceServiceRequest> requests() {
        return List.copyOf(requests);
    }

    public List<Span> spans() {
        return requests.stream()
                .flatMap(request -> request.getResourceSpansList().stream())
                .flatMap(resource -> resource.getScopeSpansList().stream())
                .flatMap(scope -> scope.getSpansList().stream())
                .toList();
    }

    public static Map<String, String> attributes(List<KeyValue> attributes) {
        return attributes.stream()
                .collect(Collectors.toMap(
                        KeyValue::getKey, each -> each.getValue().getStringValue()));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            final ExportTraceServiceRequest request = ExportTraceServiceRequest.parseFrom(exchange.getRequestBody());
            authorization =
                    Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
            final boolean isProtobuf =
                    "application/x-protobuf".equals(exchange.getRequestHeaders().getFirst("Content-Type"));
            final int code = !exchange.getRequestMethod().equals("POST") ? 405 : isProtobuf ? status : 415;
            if (code == 200) {
                requests.add(request);
                exchange.getResponseHeaders().set("Content-Type", "application/x-protobuf");
                exchange.sendResponseHeaders(code, -1);
            } else {
                final byte[] body = ("refused\n" + authorization).getBytes(UTF_8);
                exchange.sendResponseHeaders(code, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
