package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.log.Venue;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/** Asks for the API key of each account, and stores it in private files. */
final class ExchangeKeys {

    private final Path directory;
    private final Rollback rollback;

    ExchangeKeys(Deployment deployment, Mode mode, Rollback rollback) {
        this.rollback = rollback;

        directory = deployment
                .secretsDirectory()
                .orElseThrow(() ->
                        new IllegalArgumentException("deployment.secrets must be a directory, to store the key in"))
                .resolve(mode.label());
        GitIgnore.protectExisting(deployment);
    }

    /** @return entries of {@code gateway.accounts} */
    List<String> ask(Prompt prompt, Map<Integer, Venue> venues) throws IOException {
        final List<String> accounts = new ArrayList<>();
        for (final Map.Entry<Integer, Venue> account : venues.entrySet()) {
            final int id = account.getKey();
            final Venue venue = account.getValue();
            final String apiKey = prompt.secret("API key for " + venue + ", which may trade but not withdraw:");
            final String secret = prompt.secret("Its secret, or the path of its private key (.pem):");
            final String passphrase = prompt.secret("Its passphrase, if it has one:");
            if (apiKey.isEmpty() || secret.isEmpty()) {
                throw new IOException("the API key and its secret must not be empty");
            }
            final String signingKey = secret.endsWith(".pem")
                    ? Files.readString(Path.of(
                            secret.replaceFirst("^~", Matcher.quoteReplacement(System.getProperty("user.home")))))
                    : secret;
            accounts.add("{ id = " + id + ", venue = " + venue + store(id, "api-key", apiKey)
                    + store(id, "key", signingKey) + (passphrase.isEmpty() ? "" : store(id, "passphrase", passphrase))
                    + " }");
        }
        return accounts;
    }

    private String store(int account, String kind, String content) throws IOException {
        final Path file = directory.resolve("account-" + account + "." + kind);
        if (Files.notExists(directory)) {
            rollback.step(() -> DurableFiles.createDirectories(directory), directory);
        }
        rollback.step(
                () -> {
                    DurableFiles.replacePrivate(file, content.getBytes(StandardCharsets.UTF_8));
                    // Under sudo, a running gateway must be able to read it.
                    Files.setOwner(file, Files.getOwner(directory));
                },
                file);
        return ", " + kind + "-file = " + ConfigUtil.quoteString(file.toString());
    }
}
