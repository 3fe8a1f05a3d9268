package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every request that a trading client may make is known with all of its parameters, or refused in the venue's words. The values
 * make no sense: what is looked at is that the venue gets as far as reading them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class DocumentedRequestsTest {
    private static final int UNREAD_PARAMETERS = -1104;
    private static final int UNSUPPORTED = -1020;

    private record Documented(boolean isRefused, String by, String name, List<String> parameters) {}

    @SuppressWarnings("NullAway.Init")
    private RunningVenue venue;

    @SuppressWarnings("NullAway.Init")
    private List<Documented> documented;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        venue = new RunningVenue(directory, "strangers=true", "latency.entry=0ms", "latency.response=0ms");
        documented = read();
    }

    @AfterAll
    void stop() throws Exception {
        venue.close();
    }

    private static List<Documented> read() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(DocumentedRequestsTest.class.getResourceAsStream("documented-requests.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(DocumentedRequestsTest::parse)
                    .toList();
        }
    }

    private static Documented parse(String line) {
        final boolean isRefused = line.startsWith("! ");
        final List<String> words = List.of((isRefused ? line.substring(2) : line).split(" "));
        return new Documented(isRefused, words.get(0), words.get(1), words.subList(2, words.size()));
    }

    private static int code(String body) {
        return body.startsWith("{") ? new JSONObject(body).optInt("code") : 0;
    }

    private static void judge(SoftAssertions softly, Documented request, String answer, int code) {
        if (request.isRefused) {
            softly.assertThat(code).as(request.name + ": " + answer).isEqualTo(UNSUPPORTED);
        } else {
            softly.assertThat(code).as(request.name + ": " + answer).isNotIn(UNSUPPORTED, UNREAD_PARAMETERS);
        }
    }

    @Test
    void shouldKnowThemOverRest() {
        final SoftAssertions softly = new SoftAssertions();
        for (final Documented request : documented) {
            if (request.name.startsWith("/")) {
                final StringBuilder uri = new StringBuilder(venue.http() + request.name + "?");
                request.parameters.stream()
                        .filter(name -> !name.equals("timestamp"))
                        .forEach(name -> uri.append(name).append("=1&"));
                final boolean isSigned = request.parameters.contains("recvWindow");
                if (isSigned) {
                    uri.append("timestamp=").append(System.currentTimeMillis() + 500); // the window is one millisecond
                }
                final String answer = venue.ask(HttpRequest.newBuilder(URI.create(uri.toString()))
                                .header("X-MBX-APIKEY", "tester")
                                .method(request.by, HttpRequest.BodyPublishers.noBody()))
                        .body();
                judge(softly, request, answer, code(answer));
            }
        }
        softly.assertAll();
    }

    @Test
    void shouldKnowThemOverWebSocket() throws Exception {
        final SoftAssertions softly = new SoftAssertions();
        for (final Map.Entry<String, String> api :
                Map.of("WS", "/ws-api/v3", "WSF", "/ws-fapi/v1").entrySet()) {
            final Answers answers = new Answers();
            final WebSocket socket = venue.openWebSocket(api.getValue(), answers);
            final List<Documented> wanted = documented.stream()
                    .filter(request -> request.by.equals(api.getKey()))
                    .toList();
            for (final Documented request : wanted) {
                final JSONObject parameters = new JSONObject();
                request.parameters.forEach(name -> parameters.put(name, "1"));
                if (request.parameters.contains("timestamp")) {
                    parameters.put("timestamp", System.currentTimeMillis() + 500);
                }
                socket.sendText(
                                new JSONObject()
                                        .put("id", request.name)
                                        .put("method", request.name)
                                        .put("params", parameters)
                                        .toString(),
                                true)
                        .get(10, TimeUnit.SECONDS);
            }
            venue.await("all answers", () -> answers.byId.size() == wanted.size());
            for (final Documented request : wanted) {
                final JSONObject answer = Objects.requireNonNull(answers.byId.get(request.name));
                final JSONObject error = answer.optJSONObject("error");
                judge(softly, request, answer.toString(), error == null ? 0 : error.getInt("code"));
            }
            socket.abort();
        }
        softly.assertAll();
    }

    /** Whoever does not want to see the limits is spared them. */
    @Test
    void shouldTellTheLimitsOnlyToWhomWantsThem() throws Exception {
        assertThat(List.of(limits("", ""), limits("", "false"), limits("?returnRateLimits=false", "")))
                .containsExactly(true, false, false);
        assertThat(limits("?returnRateLimits=false", "true")).isTrue();
    }

    private boolean limits(String query, String parameter) throws Exception {
        final Answers answers = new Answers();
        final WebSocket socket = venue.openWebSocket("/ws-api/v3" + query, answers);
        final String parameters = parameter.isEmpty() ? "{}" : "{\"returnRateLimits\":" + parameter + "}";
        socket.sendText("{\"id\":\"1\",\"method\":\"time\",\"params\":" + parameters + "}", true)
                .get(10, TimeUnit.SECONDS);
        venue.await("the answer", () -> answers.byId.containsKey("1"));
        socket.abort();
        return Objects.requireNonNull(answers.byId.get("1")).has("rateLimits");
    }

    private static final class Answers implements WebSocket.Listener {
        private final Map<String, JSONObject> byId = new ConcurrentHashMap<>();
        private final List<CharSequence> parts = new ArrayList<>();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            parts.add(data.toString());
            if (isLast) {
                final JSONObject answer = new JSONObject(String.join("", parts));
                parts.clear();
                byId.put(answer.getString("id"), answer);
            }
            socket.request(1);
            return java.util.concurrent.CompletableFuture.completedFuture(null);
        }
    }
}
