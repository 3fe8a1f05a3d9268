package io.lockstep.services;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Mailpit, an SMTP server that stores what it receives and serves it over HTTP. */
public final class MailpitServer extends Server {
    private final Path program;
    private final List<String> options;
    private final int httpPort = freePort();

    /** @param options further command-line options, such as those for TLS and authentication */
    public MailpitServer(String... options) throws IOException {
        program = Programs.require("mailpit");
        this.options = List.of(options);
        super("mailpit", "[http] accessible via");
    }

    @Override
    protected List<String> command() {
        final List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--disable-version-check",
                "--smtp-disable-rdns",
                "--smtp=" + LOOPBACK + ":" + port(),
                "--listen=" + LOOPBACK + ":" + httpPort,
                "--database=" + directory().resolve("mail.db")));
        command.addAll(options);
        return command;
    }

    @Override
    protected boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port());
                Socket _ = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** The response of its API to a path such as {@code /api/v1/messages}. */
    public String get(String path) throws IOException {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + LOOPBACK + ":" + httpPort + path))
                .timeout(Duration.ofSeconds(30))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
