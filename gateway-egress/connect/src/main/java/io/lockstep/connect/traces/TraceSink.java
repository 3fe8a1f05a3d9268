package io.lockstep.connect.traces;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.EventSink;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.EventJson;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports spans at least once. A collector cannot store a cursor, so that is in a local file, together with the open spans. There is no
 * election: every instance exports the same spans with the same ids.
 */
public final class TraceSink implements EventSink {
    private static final Logger LOG = LoggerFactory.getLogger(TraceSink.class);
    private static final ObjectMapper JSON = EventJson.newMapper();

    /** A crash repeats the spans of this period. */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);

    /** The content of the state file. */
    record State(StoredCursor cursor, Map<String, OpenSpan> openSpans) {
        static final State INITIAL = new State(new StoredCursor("", 0, 0, 0), Map.of());

        State {
            Objects.requireNonNull(cursor, "cursor");
            openSpans = Map.copyOf(openSpans);
        }
    }

    private final Path file;
    private final OtlpExporter exporter;
    private final OrderTracer tracer;
    private State exported;
    private State saved;
    private long saveAtNs = System.nanoTime();

    private TraceSink(TraceSettings settings, OtlpExporter exporter) throws IOException {
        this.exporter = exporter;
        file = settings.stateFile();
        saved = load(file);
        exported = saved;
        tracer = new OrderTracer(settings.sampleRate(), saved.openSpans());
    }

    /** Its reader has no name, so that a dead collector never holds back the members' retention. */
    public static Connector connector(TraceSettings settings, EventSource source) {
        final OtlpExporter exporter = new OtlpExporter(settings);
        return new SinkConnector("traces", null, OrderTracer.KINDS, source, () -> new TraceSink(settings, exporter));
    }

    private static State load(Path file) throws IOException {
        try {
            return Files.exists(file)
                    ? Objects.requireNonNullElse(JSON.readValue(file.toFile(), State.class), State.INITIAL)
                    : State.INITIAL;
        } catch (JsonProcessingException e) {
            LOG.warn("{} is damaged, so tracing restarts at the latest snapshot: {}", file, e.getOriginalMessage());
            return State.INITIAL;
        }
    }

    @Override
    public StreamStart acquire() {
        return saved.cursor().resumeOr(StreamStart.LATEST_SNAPSHOT);
    }

    @Override
    public Transaction prepare(EventPoller.Batch batch) {
        final List<Span> spans = tracer.apply(batch.events());
        final State next = new State(StoredCursor.of(batch), tracer.openSpans());
        return () -> commit(spans, next);
    }

    private void commit(List<Span> spans, State next) throws IOException, InterruptedException {
        final String refusal = exporter.export(next.cursor().cell(), spans);
        exported = next;
        if (refusal != null) {
            throw new IOException("spans were dropped, because " + refusal);
        }
        if (System.nanoTime() - saveAtNs >= 0) {
            save();
        }
    }

    private void save() throws IOException {
        saveAtNs = System.nanoTime() + SAVE_INTERVAL.toNanos();
        if (!exported.equals(saved)) {
            try {
                DurableFiles.replacePrivate(file, JSON.writeValueAsBytes(exported));
            } catch (IOException e) {
                throw new IOException("cannot save " + file + "; data-dir must be a writable directory", e);
            }
            saved = exported;
        }
    }

    @Override
    public void onUnusableCursor() {
        exported = State.INITIAL;
    }

    @Override
    public void close() {
        try {
            save();
        } catch (IOException e) {
            LOG.warn("{}", e.getMessage());
        }
    }
}
