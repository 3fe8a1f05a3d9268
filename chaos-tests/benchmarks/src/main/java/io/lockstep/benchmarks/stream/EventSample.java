package io.lockstep.benchmarks.stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.process.ProcessClock;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.HdrHistogram.Histogram;

/** Decodes one client's messages: it counts the events, checks that none is missing, and records their age. */
final class EventSample {
    private static final JsonFactory JSON = new JsonFactory();

    /** The end of every compressed message, which RFC 7692 leaves out. */
    private static final byte[] TAIL = {0, 0, -1, -1};

    private final Histogram latenciesNs;
    private final Inflater inflater = new Inflater(true);
    private final Map<String, String> cursors = new HashMap<>();
    private byte[] plain = new byte[1 << 16];
    private String channel = "";
    private String cursor = "";
    private String timeText = "";
    private long timeNs;
    private long events;
    private long fills;

    EventSample(Histogram latenciesNs) {
        this.latenciesNs = latenciesNs;
    }

    synchronized long events() {
        return events;
    }

    synchronized long fills() {
        return fills;
    }

    /** @throws IOException if the message is an error, or events are missing */
    synchronized void onMessage(TextWebSocketFrame frame) throws IOException {
        final long receivedNs = ProcessClock.epochNs();
        final byte[] payload = ByteBufUtil.getBytes(frame.content());
        final int length = frame.rsv() == 0 ? payload.length : inflate(payload);
        try (JsonParser json = JSON.createParser(frame.rsv() == 0 ? payload : plain, 0, length)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.FIELD_NAME) {
                    onField(json, receivedNs);
                }
            }
        }
    }

    private void onField(JsonParser json, long receivedNs) throws IOException {
        switch (json.currentName()) {
            case "channel" -> channel = json.nextTextValue();
            case "at" -> cursor = json.nextTextValue();
            case "before" -> onEvent(json.nextTextValue());
            case "hasMissed" -> onSnapshot(json.nextToken() == JsonToken.VALUE_TRUE);
            case "time", "changed" -> {
                // Snapshots and heartbeats have times too, but not inside a list of events.
                if (json.getParsingContext().getNestingDepth() > 3) {
                    latenciesNs.recordValue(Math.max(0, receivedNs - epochNs(json.nextTextValue())));
                }
            }
            case "detail" -> throw new IOException("the edge rejected a request: " + json.nextTextValue());
            default -> {}
        }
    }

    private void onSnapshot(boolean hasMissed) throws IOException {
        if (hasMissed) {
            throw new IOException("it fell behind the events that the edge retains; lower --rate or --clients");
        }
        cursors.put(channel, cursor);
    }

    private void onEvent(String before) throws IOException {
        final String last = cursors.put(channel, cursor);
        if (!before.equals(last)) {
            throw new IOException("the events of " + channel + " between " + last + " and " + before + " are missing");
        }
        events++;
        fills += channel.equals("fills") ? 1 : 0;
    }

    private long epochNs(String time) {
        if (!time.equals(timeText)) {
            timeText = time;
            timeNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(time));
        }
        return timeNs;
    }

    private int inflate(byte[] payload) throws IOException {
        final byte[] whole = Arrays.copyOf(payload, payload.length + TAIL.length);
        System.arraycopy(TAIL, 0, whole, payload.length, TAIL.length);
        inflater.reset();
        inflater.setInput(whole);
        try {
            int length = inflater.inflate(plain);
            while (length == plain.length) {
                plain = Arrays.copyOf(plain, 2 * length);
                length += inflater.inflate(plain, length, length);
            }
            return length;
        } catch (DataFormatException e) {
            throw new IOException("a message cannot be decompressed", e);
        }
    }
}
