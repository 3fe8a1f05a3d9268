package io.lockstep.gatewayegress.conformance;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.wire.WireChannel;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A conformance run as JSON lines: its plan, and then the session's wire journal, which has no secrets. */
public final class Traffic implements WireJournal, AutoCloseable {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** @param scheme of the key, because a session may log on differently with each */
    record Header(String release, TestPlan plan, RequestSigner.Scheme scheme) {}

    record Entry(long timeNs, WireKind kind, WireChannel channel, long requestId, VenueWire.RestAnswer message) {}

    private final Path file;
    private final PrintWriter out;

    /** @throws IOException if the file cannot be created, or exists */
    public Traffic(Path file, TestPlan plan, VenueKey key) throws IOException {
        this.file = file;
        out = new PrintWriter(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW), true);
        out.println(JSON.valueToTree(new Header(Release.NAME, plan, key.signer().scheme()))
                .toString());
    }

    /** A write error must not interrupt the cleanup, so {@link #close} reports it. */
    @Override
    public void write(long timeNs, WireKind kind, WireChannel channel, long requestId, VenueWire.RestAnswer answer) {
        out.println(JSON.valueToTree(new Entry(timeNs, kind, channel, requestId, answer))
                .toString());
    }

    @Override
    public void close() throws IOException {
        out.close();
        if (out.checkError()) {
            throw new IOException("cannot write all traffic to " + file);
        }
    }

    /** Repeats a run against its recorded responses, without a network or a key. */
    public static Findings replay(Path file) throws IOException {
        try (JsonParser lines = JSON.createParser(file.toFile())) {
            final Header header = lines.readValueAs(Header.class);
            final Deque<Entry> entries = new ArrayDeque<>();
            while (lines.nextToken() != null) {
                entries.add(lines.readValueAs(Entry.class));
            }
            final RequestSigner signer = header.scheme == RequestSigner.Scheme.ED25519
                    ? RequestSigner.of(KeyPairGenerator.getInstance("Ed25519")
                            .generateKeyPair()
                            .getPrivate())
                    : RequestSigner.unsigned();
            return Conformance.run(
                    header.plan,
                    VenueAdapter.of(header.plan.shard().venue()),
                    new VenueKey("replay", signer),
                    new Playback(entries),
                    WireJournal.NONE);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no Ed25519", e);
        }
    }

    private static final class Playback implements Environment, VenueWire {
        private final Deque<Entry> entries;
        private @Nullable Listener session;

        Playback(Deque<Entry> entries) {
            this.entries = entries;
        }

        @Override
        public void advanceTo(long timeNs) {
            while (session != null && !entries.isEmpty() && entries.getFirst().timeNs <= timeNs) {
                final Entry entry = entries.removeFirst();
                final Channel channel = entry.channel == WireChannel.USER ? Channel.USER : Channel.ORDERS;
                switch (entry.kind) {
                    case OPENED -> session.onOpened(timeNs, channel);
                    case CLOSED -> session.onClosed(timeNs, channel);
                    case PINGED -> session.onPinged(timeNs, channel);
                    case RECEIVED -> session.onText(timeNs, channel, entry.message.body());
                    case ANSWERED -> session.onRest(timeNs, entry.requestId, entry.message);
                    default -> {} // the session's own actions
                }
            }
        }

        @Override
        public VenueWire open(Listener listener) {
            session = listener;
            return this;
        }

        @Override
        public void open(Channel channel, String path) {}

        @Override
        public void send(Channel channel, CharSequence text) {}

        @Override
        public void close(Channel channel) {}

        @Override
        public void get(long requestId, String pathAndQuery, Map<String, String> headers) {}

        @Override
        public void post(long requestId, String pathAndQuery, Map<String, String> headers, String body) {}
    }
}
