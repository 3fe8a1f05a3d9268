package io.lockstep.cell.deploy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Asks for the API key of each account, and stores it in private files. Closing deletes them, unless they are kept. */
final class ExchangeKeys implements AutoCloseable {
    private final Deployment deployment;
    private final Path directory;
    private final List<Path> written = new ArrayList<>();

    ExchangeKeys(Deployment deployment, Mode mode) {
        this.deployment = deployment;
        directory = deployment
                .secretsDirectory()
                .orElseThrow(() ->
                        new IllegalArgumentException("deployment.secrets must be a directory, to store the key in"))
                .resolve(mode.label());
    }

    /** @return the value of {@code gateway.accounts} */
    String ask(Prompt prompt, @Nullable String site) throws IOException {
        final List<String> accounts = new ArrayList<>();
        for (final Config account :
                ConfigFiles.loadPartly("gateway", deployment.file()).getConfigList("accounts")) {
            final int id = account.getInt("id");
            final String venue = account.getString("venue");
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
                    + (site == null ? "" : ", hosts = " + ConfigUtil.quoteString(site)) + " }");
        }
        return accounts.toString();
    }

    private String store(int account, String kind, String content) throws IOException {
        final Path file = directory.resolve("account-" + account + "." + kind);
        DurableFiles.replacePrivate(file, content.getBytes(StandardCharsets.UTF_8));
        written.add(file);
        return ", " + kind + "-file = " + ConfigUtil.quoteString(file.toString());
    }

    void keep() {
        written.clear();
    }

    @Override
    public void close() throws IOException {
        for (final Path file : written) {
            Files.deleteIfExists(file);
        }
    }
}
