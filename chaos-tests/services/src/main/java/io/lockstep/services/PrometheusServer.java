package io.lockstep.services;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Prometheus, with a configuration that the caller supplies. */
public final class PrometheusServer extends Server {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Path program;

    public PrometheusServer() throws IOException {
        program = Programs.require("prometheus");
        super("prometheus", "Server is ready to receive web requests");
    }

    /** @param configuration the text of prometheus.yml */
    public void start(String configuration) throws IOException {
        Files.writeString(directory().resolve("prometheus.yml"), configuration);
        start();
    }

    @Override
    protected List<String> command() {
        return List.of(
                program.toString(),
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + LOOPBACK + ":" + port());
    }

    /** Returns the JSON response to an instant query. An invalid query throws. */
    public String query(String expression) throws IOException {
        final URLConnection connection = URI.create("http://" + LOOPBACK + ":" + port() + "/api/v1/query?query="
                        + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .toURL()
                .openConnection();
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
