package io.lockstep.edge.http;

import io.lockstep.statemachine.engine.RejectReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The dashboard's files, from the jar, and a page for each problem. */
final class StaticFiles {
    private static final String ROOT = "/io/lockstep/edge/web";
    private static final String PROBLEMS = "/problems/";
    private static final Pattern NAME = Pattern.compile("(?:/[a-z0-9][a-z0-9.-]{0,60}){1,4}");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "mjs", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "yaml", "text/plain; charset=utf-8",
            "txt", "text/plain; charset=utf-8");

    /** Nobody changes the bytes. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Loaded(String type, byte[] plain, byte[] packed, String tag) {}

    private final Map<String, Loaded> files = new ConcurrentHashMap<>();

    /** @param known the tag of what the client has already */
    Response answer(Request request, boolean takesGzip, String known) {
        if (!request.method().equals("GET")) {
            throw new Problem(ProblemType.WRONG_METHOD, "files support only GET and HEAD")
                    .withHeader("Allow", "GET, HEAD");
        }
        if (request.path().startsWith(PROBLEMS)) {
            return problem(request.path().substring(PROBLEMS.length()));
        }
        final Loaded file = find(request.path().equals("/") ? "/index.html" : request.path());
        if (file == null) {
            throw new Problem(ProblemType.NOT_FOUND, "the page does not exist");
        }
        if (known.equals(file.tag())) {
            return new Response(304, file.type(), new byte[0], headers(file));
        }
        final Response answer = new Response(200, file.type(), takesGzip ? file.packed() : file.plain(), headers(file));
        return takesGzip ? answer.with("Content-Encoding", "gzip") : answer;
    }

    private static Map<String, String> headers(Loaded file) {
        return Map.of("ETag", file.tag(), "Cache-Control", "no-cache", "Vary", "Accept-Encoding");
    }

    private @Nullable Loaded find(String path) {
        final Loaded known = files.get(path);
        if (known != null || !NAME.matcher(path).matches()) {
            return known;
        }
        final String type = TYPES.get(path.substring(path.lastIndexOf('.') + 1));
        try (InputStream in = StaticFiles.class.getResourceAsStream(ROOT + path)) {
            if (in == null || type == null) {
                return null;
            }
            final byte[] plain = in.readAllBytes();
            final CRC32C sum = new CRC32C();
            sum.update(plain);
            final Loaded loaded =
                    new Loaded(type, plain, packed(plain), "\"" + Long.toHexString(sum.getValue()) + "\"");
            files.put(path, loaded);
            return loaded;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] packed(byte[] plain) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(plain);
        }
        return out.toByteArray();
    }

    /** For people who follow the address in an answer. */
    private static Response problem(String slug) {
        for (final ProblemType type : ProblemType.values()) {
            if (type.slug().equals(slug)) {
                return page(type.title(), type.remedy());
            }
        }
        for (final RejectReason reason : RejectReason.values()) {
            if (ProblemType.slug(reason.name()).equals(slug)) {
                return page(
                        "Command rejected: " + reason.meaning(),
                        "Reason " + reason.name() + ". " + Remedies.of(reason));
            }
        }
        throw new Problem(ProblemType.NOT_FOUND, "the problem type does not exist");
    }

    private static Response page(String title, String text) {
        final String html = new ProblemPage(title, text).html();
        return new Response(200, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}
