package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.edge.http.PerMessageDeflate;
import io.lockstep.edge.people.Credential;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.stream.StreamHub;
import io.lockstep.edge.view.Members;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Readers of the stream that make trouble. */
final class StreamHubTest {
    private static final Person GUEST = new Person("guest", Set.of(Role.VIEWER), null, null);

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private PlayCell cell;
    private boolean isBroken;
    private @Nullable EngineHost unread;
    private Members members;
    private StreamHub hub;

    @BeforeEach
    void open() throws IOException {
        cell = new PlayCell(1_700_000_000_000_000_000L, 5);
        final Replica replica = new Replica() {
            @Override
            public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
                if (isBroken) {
                    throw new IllegalStateException("on purpose");
                }
                return unread == null ? cell.ask(question) : question.apply(unread);
            }
        };
        members = new Members(new ClusterAddress(List.of("127.0.0.1:1"), "127.0.0.1"));
        hub = new StreamHub(replica, cell.history(), new Sections(cell.history(), members, "PAPER"), clock.eventLoop());
    }

    @AfterEach
    void close() {
        members.close();
    }

    private EmbeddedChannel reader() {
        return reader(false);
    }

    private EmbeddedChannel reader(boolean isCompressed) {
        final EmbeddedChannel reader = new EmbeddedChannel(
                hub.connection(() -> new Session(GUEST, GUEST.scopes(), Credential.ofSession("")), isCompressed));
        reader.writeInbound(new TextWebSocketFrame("{\"subscribe\": \"quotes\"}"));
        reader.releaseOutbound();
        return reader;
    }

    private void pass(int millis) {
        clock.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        clock.runScheduledPendingTasks();
    }

    @Test
    void shouldCutOffWhomItCannotTellAndServeTheOthers() {
        final EmbeddedChannel first = reader();
        isBroken = true;
        pass(1_000);
        assertThat(first.isOpen()).isFalse();
        isBroken = false;
        final EmbeddedChannel second = reader();
        pass(1_000);
        assertThat(second.outboundMessages()).isNotEmpty();
        second.finishAndReleaseAll();
    }

    private static String latest(EmbeddedChannel reader, String channel) {
        String latest = "";
        for (TextWebSocketFrame told = reader.readOutbound(); told != null; told = reader.readOutbound()) {
            latest = told.text().startsWith("{\"channel\":\"" + channel) ? told.text() : latest;
            told.release();
        }
        return latest;
    }

    /** A browser that comes back at once when the edge was started anew, which has read nothing yet. */
    @Test
    void shouldTellOfAMarketAsSoonAsItIsKnown() {
        unread = new EngineHost(Strategies::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
        final EmbeddedChannel reader = reader();
        reader.writeInbound(new TextWebSocketFrame("{\"subscribe\": \"book/0\"}"));
        assertThat(latest(reader, "book/0")).endsWith("\"data\":null}");
        unread = null;
        pass(1_000);
        assertThat(latest(reader, "book/0")).contains("BTCUSDT.spot");
        reader.finishAndReleaseAll();
    }

    @Test
    void shouldNotListenToWhomeverDoesNotRead() {
        final EmbeddedChannel reader = reader();
        reader.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        reader.runPendingTasks();
        assertThat(reader.config().isAutoRead()).isFalse();
        reader.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        reader.runPendingTasks();
        assertThat(reader.config().isAutoRead()).isTrue();
        reader.finishAndReleaseAll();
    }

    /** And it may say packed what it wants. */
    @Test
    void shouldPackForWhomeverTakesIt() {
        final EmbeddedChannel reader = reader(true);
        final byte[] wish =
                new PerMessageDeflate().compress("{\"subscribe\": \"summary\"}".getBytes(StandardCharsets.UTF_8));
        reader.writeInbound(new TextWebSocketFrame(true, PerMessageDeflate.COMPRESSED, Unpooled.wrappedBuffer(wish)));
        final TextWebSocketFrame told = reader.readOutbound();
        assertThat(told.rsv()).isEqualTo(PerMessageDeflate.COMPRESSED);
        assertThat(new String(PerMessageDeflate.decompress(told.content(), 100_000), StandardCharsets.UTF_8))
                .startsWith("{\"channel\":\"summary\",\"position\":")
                .endsWith("}");
        told.release();
        reader.finishAndReleaseAll();
    }

    /** Nothing is kept for it: it gets all events later, each once. */
    @Test
    void shouldKeepNothingForWhomeverDoesNotRead() {
        final EmbeddedChannel reader = reader();
        reader.writeInbound(new TextWebSocketFrame("{\"subscribe\": \"orders\", \"after\": \"0.0\"}"));
        reader.releaseOutbound();
        reader.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        for (int i = 0; i < 500; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
            pass(20);
        }
        assertThat(reader.outboundMessages()).isEmpty();
        reader.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        reader.runPendingTasks();
        assertThat(reader.outboundMessages()).hasSizeGreaterThan(2);
        reader.finishAndReleaseAll();
    }

    @Test
    void shouldSendASnapshotForACursorOfAnotherHistory() {
        cell.tick(cell.nowNs() + 50_000_000);
        assertThat(resume("1.0")).contains("\"events\":[").doesNotContain("hasMissed");

        final UnsafeBuffer report = new UnsafeBuffer(new byte[64]);
        final LogWriter.Ingress member = cell.open("MEMBER:member-0", (_, _) -> {});
        new LogLossReportEncoder().wrapAndApplyHeader(report, 0, new MessageHeaderEncoder());
        member.offer(report, 0, report.capacity());
        final long historyId = cell.history().historyId();
        assertThat(historyId).isPositive();
        assertThat(resume("1.0")).contains("." + historyId + "\",\"hasMissed\":true");
        assertThat(resume("1.0." + historyId)).contains("LOG_LOSS").doesNotContain("hasMissed");
        assertThat(resume("1.0." + (historyId + 1)))
                .as("this edge may be behind")
                .isEmpty();

        cell.tick(ProcessClock.epochNs() + TimeUnit.HOURS.toNanos(1));
        assertThat(resume("1.0." + (historyId + 1))).contains("\"hasMissed\":true");
        assertThat(resume("999999999.0." + historyId)).contains("\"hasMissed\":true");
    }

    private String resume(String after) {
        pass(200);
        final EmbeddedChannel reader = reader();
        reader.writeInbound(new TextWebSocketFrame("{\"subscribe\": \"events\", \"after\": \"" + after + "\"}"));
        final String text = reader.outboundMessages().stream()
                .map(frame -> ((TextWebSocketFrame) frame).text())
                .collect(Collectors.joining());
        reader.finishAndReleaseAll();
        return text;
    }
}
