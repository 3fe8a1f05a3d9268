package io.lockstep.connect.traces;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.endpoint.HttpSender;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends spans with OTLP over HTTP, in the binary protobuf encoding. */
final class OtlpExporter {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpExporter.class);

    /** The default batch size of the OpenTelemetry SDKs, which collectors are sized for. */
    static final int MAX_SPANS_PER_REQUEST = 512;

    private static final long MAX_PAUSE_SECONDS = 600;

    private final TraceSettings settings;
    private final HttpSender http;
    private long retryAtNs = System.nanoTime();

    OtlpExporter(TraceSettings settings) {
        this.settings = settings;
        http = new HttpSender(settings.trust());
    }

    /**
     * Sends no request for an empty list.
     *
     * @return the error of a request whose content the collector refused, so that a retry is pointless; null if there was none
     * @throws IOException if the spans must be sent again
     */
    @Nullable
    String export(String cell, List<Span> spans) throws IOException, InterruptedException {
        String refusal = null;
        for (int from = 0; from < spans.size(); from += MAX_SPANS_PER_REQUEST) {
            if (System.nanoTime() - retryAtNs < 0) {
                throw new IOException("the collector is overloaded, and has requested a pause with Retry-After");
            }
            try {
                send(cell, spans.subList(from, Math.min(spans.size(), from + MAX_SPANS_PER_REQUEST)));
            } catch (IOException e) {
                final DeliveryException failure =
                        DeliveryException.redacted(e, settings.headers().values());
                if (failure.status() != 400 && failure.status() != 413) {
                    retryAtNs = System.nanoTime()
                            + TimeUnit.SECONDS.toNanos(Math.min(
                                    MAX_PAUSE_SECONDS, failure.retryAfter().toSeconds()));
                    throw failure;
                }
                refusal = failure.getMessage();
            }
        }
        return refusal;
    }

    private void send(String cell, List<Span> spans) throws IOException, InterruptedException {
        final ResourceSpans.Builder resource = ResourceSpans.newBuilder();
        resource.getResourceBuilder()
                .addAttributes(OpenSpan.attribute("service.name", settings.serviceName()))
                .addAttributes(OpenSpan.attribute("lockstep.cell", cell));
        resource.addScopeSpansBuilder().addAllSpans(spans).getScopeBuilder().setName("io.lockstep.connect");
        final byte[] body = ExportTraceServiceRequest.newBuilder()
                .addResourceSpans(resource)
                .build()
                .toByteArray();
        final HttpRequest.Builder request = HttpRequest.newBuilder(settings.endpoint())
                .header("Content-Type", "application/x-protobuf")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        for (final Map.Entry<String, CachedSecret> header : settings.headers().entrySet()) {
            request.header(header.getKey(), header.getValue().read());
        }
        logPartialSuccess(http.send(request));
    }

    /** OTLP forbids a retry of the spans that a partial success rejects. */
    private void logPartialSuccess(byte[] response) {
        try {
            final ExportTracePartialSuccess partial =
                    ExportTraceServiceResponse.parseFrom(response).getPartialSuccess();
            if (partial.getRejectedSpans() > 0) {
                LOG.warn(
                        "the collector rejected {} spans: {}",
                        partial.getRejectedSpans(),
                        CachedSecret.printable(
                                partial.getErrorMessage(), settings.headers().values()));
            }
        } catch (InvalidProtocolBufferException _) {
            // some receivers acknowledge with JSON or text
        }
    }
}
