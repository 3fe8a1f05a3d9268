package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.view.Channel;
import java.io.IOException;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A reader of the stream that is cut off again and again. */
final class StreamTest {
    private static final long START_NS = 1_700_000_000_000_000_000L;
    private static final Pattern EVENT = Pattern.compile("\"at\":\"([0-9.]+)\",\"before\":\"([0-9.]+)\"");

    /** Puts messages together and keeps them. */
    private static final class Reader implements WebSocket.Listener {
        private final LinkedBlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final StringBuilder part = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            part.append(data);
            if (isLast) {
                messages.add(part.toString());
                part.setLength(0);
            }
            socket.request(1);
            return null;
        }

        /** The next message of a channel. */
        String next(String channel) throws InterruptedException {
            while (true) {
                final String message = messages.poll(20, TimeUnit.SECONDS);
                assertThat(message).as("a message of " + channel).isNotNull();
                ApiSchemas.validateStreamMessage(message);
                if (message.startsWith("{\"channel\":\"" + channel + '"')) {
                    return message;
                }
            }
        }
    }

    @Test
    void shouldLoseAndRepeatNothingWhenItIsCutOff() throws IOException, InterruptedException {
        final PlayCell cell = new PlayCell(START_NS, 3);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            String after = "0.0";
            final List<String> places = new ArrayList<>(List.of(after));
            for (int cut = 0; cut < 30; cut++) {
                final Reader reader = new Reader();
                final WebSocket socket = browser.client()
                        .newWebSocketBuilder()
                        .buildAsync(browser.stream(), reader)
                        .join();
                socket.sendText("{\"subscribe\": \"orders\", \"after\": \"" + after + "\"}", true)
                        .join();
                for (int i = 0; i < 10; i++) {
                    cell.tick(cell.nowNs() + 50_000_000);
                }
                for (final MatchResult event :
                        EVENT.matcher(reader.next("orders")).results().toList()) {
                    assertThat(event.group(2)).isEqualTo(places.getLast());
                    places.add(event.group(1));
                }
                after = places.getLast();
                socket.abort();
            }
            assertThat(places).hasSizeGreaterThan(100).doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldSendMessagesThatMatchTheirSchemasOnEveryChannel() throws IOException, InterruptedException {
        final PlayCell cell = new PlayCell(START_NS, 4);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("operator"))) {
            browser.send("POST", "/v1/orders", "{\"shard\": 0, \"side\": \"BUY\", \"quantity\": 3}");
            for (int i = 0; i < 100; i++) {
                cell.tick(cell.nowNs() + 50_000_000);
            }
            final Reader reader = new Reader();
            final WebSocket socket = browser.client()
                    .newWebSocketBuilder()
                    .buildAsync(browser.stream(), reader)
                    .join();
            final List<String> channels = new ArrayList<>(ApiSchemas.channels());
            assertThat(channels.remove("heartbeat")).isTrue();
            assertThat(channels).contains("summary", "report", "journal");
            channels.addAll(List.of("book/1", "book/99"));
            for (final String channel : channels) {
                socket.sendText("{\"subscribe\": \"" + channel + "\"}", true).join();
                assertThat(reader.next(channel)).contains("\"position\"");
                if (Channel.find(channel) != null) {
                    socket.sendText("{\"subscribe\": \"" + channel + "\", \"after\": \"0.0\"}", true)
                            .join();
                    assertThat(reader.next(channel)).contains("\"events\":[{");
                }
                socket.sendText("{\"unsubscribe\": \"" + channel + "\"}", true).join();
            }
            socket.abort();
        }
    }

    @Test
    void shouldServeAnInstrumentThatIsAddedWhileTheEdgeRuns() throws IOException, InterruptedException {
        final PlayCell cell = new PlayCell(START_NS, 5);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("operator"))) {
            cell.tick(cell.nowNs() + 50_000_000);
            assertThat(browser.get("/v1/bars/SOLUSDT.spot").statusCode()).isEqualTo(404);
            final Reader reader = new Reader();
            final WebSocket socket = browser.client()
                    .newWebSocketBuilder()
                    .buildAsync(browser.stream(), reader)
                    .join();
            socket.sendText("{\"subscribe\": \"book/4\"}", true).join();
            assertThat(reader.next("book/4")).doesNotContain("SOLUSDT");

            cell.addInstrument();
            for (int i = 0; i < 40; i++) {
                cell.tick(cell.nowNs() + 50_000_000);
            }
            assertThat(browser.get("/v1/quotes").body()).contains("SOLUSDT.spot");
            assertThat(browser.get("/v1/positions").body()).contains("SOLUSDT.spot#0");
            assertThat(browser.get("/v1/bars/SOLUSDT.spot?length=1s").body()).contains("\"data\":[[");
            assertThat(browser.send(
                                    "POST",
                                    "/v1/orders",
                                    "{\"shard\": \"SOLUSDT.spot#0\", \"side\": \"BUY\", \"quantity\": 0.05}")
                            .body())
                    .doesNotContain("/problems/");
            assertThat(browser.get("/v1/fills?shard=4").body()).contains("SOLUSDT.spot#0");
            String book = reader.next("book/4");
            for (int i = 0; i < 100 && !book.contains("SOLUSDT"); i++) {
                book = reader.next("book/4");
            }
            assertThat(book).contains("SOLUSDT.spot");
            socket.abort();
        }
    }

    @Test
    void shouldFollowFiguresAndSayWhatIsWrong() throws IOException, InterruptedException {
        final PlayCell cell = new PlayCell(START_NS, 4);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            final Reader reader = new Reader();
            final WebSocket socket = browser.client()
                    .newWebSocketBuilder()
                    .buildAsync(browser.stream(), reader)
                    .join();
            socket.sendText("{\"subscribe\": \"summary\", \"everyMillis\": 100}", true)
                    .join();
            assertThat(reader.next("summary")).contains("\"mode\":\"PAPER\"");
            socket.sendText("{\"subscribe\": \"book/1\"}", true).join();
            assertThat(reader.next("book/1")).contains("BTCUSDT.usdm");
            assertThat(reader.next("heartbeat")).contains("\"position\"");
            for (final String wrong :
                    List.of("{", "{\"subscribe\": \"x\"}", "{\"subscribe\": \"fills\", \"after\": \"x\"}")) {
                socket.sendText(wrong, true).join();
                String message = reader.messages.poll(20, TimeUnit.SECONDS);
                while (message != null && message.startsWith("{\"channel\"")) {
                    message = reader.messages.poll(20, TimeUnit.SECONDS);
                }
                assertThat(message).contains("/problems/");
                ApiSchemas.validateStreamMessage(message);
            }
            socket.abort();
        }
    }
}
