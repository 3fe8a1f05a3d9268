package io.lockstep.process.log;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the members say of themselves, outside of the log. */
public final class StatusPages {
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Duration PATIENCE_WITH_ONE = Duration.ofSeconds(10);
    private static final int NOT_FOUND = 404;

    private StatusPages() {}

    /** Asks all members. Those that do not answer are missing. */
    public static Map<Integer, String> ask(ClusterAddress cluster) {
        final Map<Integer, String> pages = new TreeMap<>();
        try (HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).build()) {
            for (int id = 0; id < cluster.members().size(); id++) {
                try {
                    pages.put(id, get(http, cluster, id, "/status", PATIENCE).body());
                } catch (IOException _) {
                    // it does not run, or shows its page to its own machine only
                }
            }
        }
        return pages;
    }

    /**
     * Asks one member for another of its pages.
     *
     * @return null where it has no such page
     * @throws IOException where it does not answer
     */
    public static @Nullable String ask(ClusterAddress cluster, int id, String path) throws IOException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            final HttpResponse<String> answer = get(http, cluster, id, path, PATIENCE_WITH_ONE);
            return answer.statusCode() == NOT_FOUND ? null : answer.body();
        }
    }

    private static HttpResponse<String> get(
            HttpClient http, ClusterAddress cluster, int id, String path, Duration patience) throws IOException {
        final URI page = URI.create("http://" + cluster.status(id) + path);
        try {
            return http.send(
                    HttpRequest.newBuilder(page).timeout(patience).build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (IOException e) {
            throw new IOException("member " + id + " does not respond at " + page, e);
        }
    }

    /** A name on a page; empty where there is none. */
    public static String word(String page, String field) {
        final Matcher matcher = Pattern.compile('"' + field + "\":\"(\\w*)\"").matcher(page);
        return matcher.find() ? matcher.group(1) : "";
    }

    /** A number on a page. */
    public static OptionalLong number(String page, String field) {
        final Matcher matcher =
                Pattern.compile('"' + field + "\":(-?[0-9]{1,18})\\b").matcher(page);
        return matcher.find() ? OptionalLong.of(Long.parseLong(matcher.group(1))) : OptionalLong.empty();
    }
}
