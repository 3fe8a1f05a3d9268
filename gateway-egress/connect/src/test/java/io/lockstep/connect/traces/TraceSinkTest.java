package io.lockstep.connect.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SampleLog;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.services.Await;
import io.lockstep.services.OtlpReceiver;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The connector, between a log in memory and an OTLP receiver. */
@Tag("slow")
final class TraceSinkTest {
    private static final String TOKEN = "Bearer a-token-that-is-secret";

    private final OtlpReceiver receiver = new OtlpReceiver();
    private final OrderScript script = new OrderScript();
    private final SampleLog log = new SampleLog();

    @TempDir
    private Path directory;

    TraceSinkTest() throws IOException {}

    @AfterEach
    void close() {
        receiver.close();
    }

    private ConnectorThread start() throws IOException {
        final Path token = Files.writeString(directory.resolve("token"), TOKEN + "\n");
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
        final ConnectConfig config = ConnectConfig.load(
                null,
                List.of(
                        "traces.endpoint=" + receiver.url(),
                        "traces.sample-rate=1",
                        "traces.headers.Authorization=file:" + token,
                        "data-dir=" + directory));
        return new ConnectorThread(TraceSink.connector(Objects.requireNonNull(config.traces()), log));
    }

    private void append(OrderScript grown) {
        log.append(grown.events().subList(log.events().size(), grown.events().size()));
    }

    private List<Span> spansOfWholeLog() {
        return new OrderTracer(1, Map.of()).apply(log.events());
    }

    private static String awaitError(ConnectorThread connector, String text) throws Exception {
        final AtomicReference<String> error = new AtomicReference<>("");
        Await.until(text, () -> {
            error.set(String.valueOf(connector.status().error()));
            return String.valueOf(error.get()).contains(text);
        });
        return String.valueOf(error.get());
    }

    @Test
    void shouldCompleteATraceAfterARestartWithoutRepeatingASpan() throws Exception {
        append(script.at(2).place(1, 1));
        try (ConnectorThread connector = start()) {
            log.awaitCopy(connector);
        }
        assertThat(receiver.spans()).extracting(Span::getName).containsExactly("market data");
        append(script.at(9).fill());
        try (ConnectorThread connector = start()) {
            log.awaitCopy(connector);
        }
        assertThat(receiver.spans()).hasSize(5).isEqualTo(spansOfWholeLog());
        assertThat(receiver.authorization()).isEqualTo(TOKEN);
        assertThat(OtlpReceiver.attributes(receiver.requests()
                        .getFirst()
                        .getResourceSpans(0)
                        .getResource()
                        .getAttributesList()))
                .isEqualTo(Map.of("service.name", "lockstep", "lockstep.cell", SampleEvents.CELL));
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 503})
    void shouldLoseNoSpanWhileTheCollectorFails(int status) throws Exception {
        for (int id = 1; id <= 300; id++) {
            script.order(id).place(1, null).fill();
        }
        append(script);
        receiver.respondWith(status);
        try (ConnectorThread connector = start()) {
            assertThat(awaitError(connector, "responded with HTTP " + status)).endsWith("refused ***");
            receiver.respondWith(200);
            log.awaitCopy(connector);
        }
        assertThat(receiver.spans()).isEqualTo(spansOfWholeLog());
        assertThat(receiver.requests())
                .allMatch(
                        request -> request.getResourceSpans(0).getScopeSpans(0).getSpansCount()
                                <= OtlpExporter.MAX_SPANS_PER_REQUEST);
    }

    @Test
    void shouldDropSpansThatTheCollectorRefusesAndContinue() throws Exception {
        append(script.decision(Proposal.Kind.SUBMIT, RejectReason.HALTED));
        receiver.respondWith(400);
        try (ConnectorThread connector = start()) {
            Await.until("the refusal", () -> connector.status().failures() > 0);
            receiver.respondWith(200);
            append(script.order(8).place(1, null).fill());
            log.awaitCopy(connector);
        }
        assertThat(receiver.spans())
                .hasSize(4)
                .extracting(Span::getTraceId)
                .containsOnly(TraceIds.trace(SampleEvents.CELL, 8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "{\"cursor\": {\"cell\": \"00000000000000c2\", \"position\": 9000, \"index\": 0}, \"openSpans\": {}}"
            })
    void shouldStartAgainWithADamagedStateFileOrThatOfAnotherCell(String content) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("traces")).resolve("state.json"), content);
        append(script.place(1, null).fill());
        try (ConnectorThread connector = start()) {
            log.awaitCopy(connector);
        }
        assertThat(receiver.spans()).isEqualTo(spansOfWholeLog());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        traces.endpoint=collector:4318             | traces.endpoint must be a URL
        traces.endpoint=http://me:hunter2@otel     | without user and password
        traces.sample-rate=1%                      | traces.sample-rate must be a number from 0 to 1, such as 0.01 for 1 %, but is "1%"
        traces.sample-rate=5                       | but is "5"
        traces.sample-rate=-0.1                    | but is "-0.1"
        traces.sample-rate=NaN                     | but is "NaN"
        traces.service-name=                       | traces.service-name must be one line
        traces.headers.Host=hunter2                | traces.headers cannot set "Host"
        traces.headers.Authorization=hunter2\u00e9 | traces.headers.Authorization must be one line of ASCII text
        """)
    void shouldNameAnInvalidSettingButNoSecret(String setting, String message) {
        assertThatThrownBy(() -> ConnectConfig.load(null, List.of("traces.endpoint=" + receiver.url(), setting)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }
}
