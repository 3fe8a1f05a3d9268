package io.lockstep.services;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A real browser without a window, driven over its own protocol. */
public final class Chromium implements AutoCloseable {
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");

    /** They lead nowhere, and what deletes folders does not see them. */
    private static final List<String> LINKS = List.of("SingletonCookie", "SingletonLock", "SingletonSocket");

    private static final String LISTENS = "DevTools listening on ";
    private static final int PATIENCE_SECONDS = 30;
    private static final JsonFactory FACTORY = new JsonFactory();

    private final Path profile;
    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final WebSocket socket;
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<String>> answers = new ConcurrentHashMap<>();

    public Chromium(String program) throws IOException {
        profile = Files.createTempDirectory("lockstep-chromium-");
        final List<String> command = new ArrayList<>(List.of(
                program,
                "--headless",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "--disable-gpu",
                "--force-prefers-reduced-motion", // without a GPU, one endless animation takes most of a core
                "--disable-dev-shm-usage", // containers have little of it, and the cell needs that
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // as root it does not start with one
        }
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.PIPE)
                .start();
        socket = http.newWebSocketBuilder().buildAsync(address(), new Answers()).join();
    }

    /** Null where none is installed. */
    public static @Nullable String find() {
        for (final String folder : System.getenv().getOrDefault("PATH", "").split(":")) {
            for (final String name : NAMES) {
                if (Files.isExecutable(Path.of(folder, name))) {
                    return Path.of(folder, name).toString();
                }
            }
        }
        return null;
    }

    private URI address() throws IOException {
        final BufferedReader output = process.inputReader();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENS)) {
                Thread.ofVirtual().start(() -> output.lines().forEach(rest -> {})); // or it would block one day
                return URI.create(line.substring(LISTENS.length()).strip());
            }
        }
        throw new IOException("the browser did not start");
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder part = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
            part.append(data);
            if (isLast) {
                final String message = part.toString();
                part.setLength(0);
                final String id = field(message, "id");
                final CompletableFuture<String> answer =
                        message.startsWith("{\"id\"") ? answers.remove(Integer.parseInt(id)) : null;
                if (answer != null) {
                    answer.complete(message);
                }
            }
            from.request(1);
            return null;
        }
    }

    /** The first field of a name, however deep. */
    private static String field(String json, String name) {
        try (JsonParser parser = FACTORY.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.FIELD_NAME && parser.currentName().equals(name)) {
                    parser.nextToken();
                    return parser.getText();
                }
            }
            return "";
        } catch (IOException e) {
            throw new IllegalStateException(json, e);
        }
    }

    private String call(String session, String method, String parameters) {
        final int id = calls.incrementAndGet();
        final CompletableFuture<String> answer = new CompletableFuture<>();
        answers.put(id, answer);
        final String to = session.isEmpty() ? "" : ",\"sessionId\":\"" + session + '"';
        socket.sendText(
                        "{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":{" + parameters + "}" + to + "}",
                        true)
                .join();
        return answer.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    private static String text(String value) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + '"';
    }

    /** Somebody with cookies of their own. */
    public Page open(String address) {
        final String context = field(call("", "Target.createBrowserContext", ""), "browserContextId");
        final String target = field(
                call(
                        "",
                        "Target.createTarget",
                        "\"url\":" + text(address) + ",\"browserContextId\":" + text(context)
                                + ",\"width\":1440,\"height\":900"),
                "targetId");
        return new Page(
                field(call("", "Target.attachToTarget", "\"flatten\":true,\"targetId\":" + text(target)), "sessionId"));
    }

    /** One page. */
    public final class Page {
        private final String session;

        private Page(String session) {
            this.session = session;
        }

        /** The value of an expression as text; a promise is waited for. */
        public String ask(String expression) {
            return field(
                    call(
                            session,
                            "Runtime.evaluate",
                            "\"awaitPromise\":true,\"returnByValue\":true,\"expression\":"
                                    + text("(async () => String(await (" + expression + ")))()")),
                    "value");
        }

        /** Makes a library known to the page, whatever the page allows itself. */
        public void load(String script) {
            call(session, "Runtime.evaluate", "\"expression\":" + text(script));
        }

        /** Clicks on the button or link with this text. */
        public boolean click(String label) {
            return ask("(() => { const found = [...document.querySelectorAll('button,a,summary')].find((each) =>"
                            + " each.textContent.trim().startsWith(" + text(label) + ") && !each.disabled);"
                            + " found?.click(); return Boolean(found); })()")
                    .equals("true");
        }

        /** Writes into a field, as somebody who types. */
        public void write(String name, String value) {
            ask(
                    "(() => { const field = document.querySelector('[name=" + name + "]'); field.value = " + text(value)
                            + "; ['input', 'change'].forEach((type) => field.dispatchEvent(new Event(type, { bubbles: true }))); })()");
        }

        /** Moves the real pointer to the middle of an element, and clicks so many times in a row. */
        public void point(String selector, int clicks) {
            final String at = ask(
                    "(() => { const found = document.querySelector(" + text(selector)
                            + "); found.scrollIntoView({ block: 'center' });"
                            + " const box = found.getBoundingClientRect(); return `\"x\":${box.x + box.width / 2},\"y\":${box.y + box.height / 2}`; })()");
            call(session, "Input.dispatchMouseEvent", at + ",\"type\":\"mouseMoved\"");
            for (int count = 1; count <= clicks; count++) {
                for (final String type : List.of("mousePressed", "mouseReleased")) {
                    call(
                            session,
                            "Input.dispatchMouseEvent",
                            at + ",\"button\":\"left\",\"clickCount\":" + count + ",\"type\":" + text(type));
                }
            }
        }

        public void setDark(boolean isDark) {
            call(
                    session,
                    "Emulation.setEmulatedMedia",
                    "\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\"" + (isDark ? "dark" : "light")
                            + "\"}]");
        }

        public void setSize(int width, int height) {
            call(
                    session,
                    "Emulation.setDeviceMetricsOverride",
                    "\"width\":" + width + ",\"height\":" + height + ",\"deviceScaleFactor\":1,\"mobile\":false");
        }

        /** The file's extension, webp or png, is the format. */
        public void screenshot(Path file) throws IOException {
            final String format = file.toString().endsWith(".png") ? "\"png\"" : "\"webp\",\"quality\":80";
            final String data = field(call(session, "Page.captureScreenshot", "\"format\":" + format), "data");
            Files.write(file, Base64.getDecoder().decode(data.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
        process.destroyForcibly();
        process.onExit().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        LINKS.forEach(link -> profile.resolve(link).toFile().delete());
        IoUtil.delete(profile.toFile(), true);
    }
}
