package io.lockstep.edge.api;

import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Scope;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One thing that can be asked for.
 *
 * @param path a part in braces stands for anything
 * @param scope who may; null is everybody, signed in or not
 * @param summary in a few words
 * @param parameters that may stand behind the path
 * @param fields of the body
 */
public record Route(
        String method,
        String path,
        @Nullable Scope scope,
        String summary,
        List<String> parameters,
        List<Field> fields,
        Handler handler) {
    /** Answers. */
    @FunctionalInterface
    interface Handler {
        Answer answer(Call call);
    }

    static Route get(String path, @Nullable Scope scope, String summary, Handler handler, String... parameters) {
        return new Route("GET", path, scope, summary, List.of(parameters), List.of(), handler);
    }

    static Route of(
            String method, String path, @Nullable Scope scope, String summary, Handler handler, Field... fields) {
        return new Route(method, path, scope, summary, List.of(), List.of(fields), handler);
    }

    /** What stands in a path in place of the names; null where it is another route's. */
    @Nullable
    Map<String, String> match(List<String> parts) {
        final List<String> own = parts(path);
        if (own.size() != parts.size()) {
            return null;
        }
        final Map<String, String> places = new HashMap<>();
        for (int i = 0; i < own.size(); i++) {
            final String part = own.get(i);
            if (part.startsWith("{")) {
                places.put(part.substring(1, part.length() - 1), text(parts.get(i)));
            } else if (!part.equals(parts.get(i))) {
                return null;
            }
        }
        return places;
    }

    /** Any text as one part of a path. */
    static String part(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String text(String part) {
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new Problem(Trouble.MALFORMED_REQUEST, "the URL has an invalid percent-encoding");
        }
    }

    static List<String> parts(String path) {
        return List.of(path.substring(1).split("/", -1));
    }
}
