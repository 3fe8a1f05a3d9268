package io.lockstep.benchmarks.stream;

import io.lockstep.benchmarks.cluster.BenchCluster;
import io.lockstep.cell.ChildProcess;
import io.lockstep.process.net.HttpClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An edge in its own process, with the JVM options of {@code ./lockstep edge}. */
final class BenchEdge implements AutoCloseable {
    private static final List<String> JVM_OPTIONS =
            List.of("-Xmx512m", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=10", "-XX:+ExitOnOutOfMemoryError");
    private static final Pattern LINK = Pattern.compile("link for operator: (http://[^/]+)/#welcome=(\\S+)\\R");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The stream's address, and the cookie of a signed-in user. */
    record Session(URI stream, String cookie) {}

    private final ChildProcess process;
    private final Thread hook;

    BenchEdge(Path directory, BenchCluster cluster) throws IOException {
        final List<String> arguments = Stream.of(
                        "members=[\"" + cluster.address().members().getFirst() + "\"]",
                        "port=0",
                        "principals=" + cluster.principals(),
                        "people=" + directory.resolve("people"),
                        "strategies=" + directory.resolve("strategies"),
                        "history=" + directory.resolve("history"),
                        "data-dir=" + directory)
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        process = new ChildProcess(
                "edge",
                directory,
                ChildProcess.command(ChildProcess.jvmArguments(JVM_OPTIONS), "io.lockstep.edge.EdgeMain", arguments));
        hook = new Thread(process::stop, "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        process.start();
    }

    /** Waits for the one-time link that a new edge prints, and uses it. */
    Session signIn() throws IOException, InterruptedException {
        final Matcher link = awaitLink();
        final URI address = URI.create(link.group(1));
        final HttpRequest request = HttpRequest.newBuilder(address.resolve("/v1/session"))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString("{\"link\":\"" + link.group(2) + "\"}"))
                .build();
        try (HttpClient client = HttpClients.direct()) {
            final HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            final String cookie = response.headers()
                    .firstValue("Set-Cookie")
                    .orElseThrow(() -> new IOException("the edge rejected the sign-in: " + response.body()));
            return new Session(
                    URI.create("ws://" + address.getAuthority() + "/v1/stream"), cookie.replaceFirst(";.*", ""));
        }
    }

    private Matcher awaitLink() throws IOException {
        final long untilNs = System.nanoTime() + TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < untilNs) {
            final Matcher link = LINK.matcher(Files.readString(Path.of(process.log()), StandardCharsets.ISO_8859_1));
            if (link.find()) {
                return link;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        throw new IOException("the edge did not start: see " + process.log());
    }

    @Override
    public void close() {
        process.stop();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The hook is already running.
        }
    }
}
