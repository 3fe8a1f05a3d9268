package io.lockstep.services;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** HashiCorp Vault in development mode: in memory, unsealed, with a KV version 2 engine at {@code secret/}. */
public final class VaultServer extends Server {
    public static final String ROOT_TOKEN = "root-token-of-the-test";

    private static final Pattern UNSEAL_KEY = Pattern.compile("Unseal Key: (\\S+)");
    private static final int FIRST_ERROR_STATUS = 300;

    private final Path program;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public VaultServer() throws IOException {
        program = Programs.require("vault");
        super("vault", "Development mode should NOT be used");
    }

    @Override
    protected List<String> command() {
        return List.of(
                "env",
                "CHECKPOINT_DISABLE=1",
                "HOME=" + directory(),
                program.toString(),
                "server",
                "-dev",
                "-dev-no-store-token",
                "-dev-root-token-id=" + ROOT_TOKEN,
                "-dev-listen-address=" + LOOPBACK + ":" + port());
    }

    public String address() {
        return "http://" + LOOPBACK + ":" + port();
    }

    /** Posts JSON to a path below {@code /v1/} with the root token, and returns the response's body. */
    public String post(String path, String json) throws IOException, InterruptedException {
        final HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(address() + "/v1/" + path))
                        .header("X-Vault-Token", ROOT_TOKEN)
                        .timeout(Duration.ofMinutes(1))
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= FIRST_ERROR_STATUS) {
            throw new IOException(path + ": HTTP " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    public void seal() throws IOException, InterruptedException {
        post("sys/seal", "{}");
    }

    public void unseal() throws IOException, InterruptedException {
        final Matcher key = UNSEAL_KEY.matcher(Files.readString(directory().resolve("server.log")));
        if (!key.find()) {
            throw new IOException("Vault did not log its unseal key");
        }
        post("sys/unseal", "{\"key\":\"" + key.group(1) + "\"}");
    }
}
