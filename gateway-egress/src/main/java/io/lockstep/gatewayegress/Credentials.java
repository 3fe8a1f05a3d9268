package io.lockstep.gatewayegress;

import com.typesafe.config.Config;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.KeyFile;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The location of an account's secrets. {@link #load} is the only code that reads them.
 *
 * @param apiKey empty if it is in {@code apiKeyFile}
 * @param keyFile null if requests are not signed, which only the paper venue accepts
 * @param passphraseFile null if the venue has no passphrases
 */
public record Credentials(
        String apiKey,
        @Nullable Path apiKeyFile,
        @Nullable Path keyFile,
        @Nullable Path passphraseFile) {
    /** Reads the settings of one account in {@code gateway.conf}. */
    static Credentials of(Config account) {
        return new Credentials(
                account.hasPath("api-key-file") ? "" : account.getString("api-key"),
                file(account, "api-key-file"),
                file(account, "key-file"),
                file(account, "passphrase-file"));
    }

    private static @Nullable Path file(Config account, String name) {
        return account.hasPath(name) ? Path.of(account.getString(name)) : null;
    }

    /** @return the first setting that a real exchange needs and that is missing, or null */
    @Nullable
    String missingSetting(VenueAdapter adapter) {
        if (keyFile == null) {
            return "key-file";
        }
        return adapter.needsPassphrase() && passphraseFile == null ? "passphrase-file" : null;
    }

    /** @throws IOException if a file is missing, world-readable or malformed */
    public VenueKey load() throws IOException {
        return new VenueKey(
                apiKeyFile == null ? apiKey : KeyFile.line(apiKeyFile),
                keyFile == null ? RequestSigner.unsigned() : KeyFile.signer(keyFile),
                passphraseFile == null ? "" : KeyFile.line(passphraseFile));
    }

    /** Keeps the API key out of logs. */
    @Override
    public String toString() {
        return "Credentials[hidden]";
    }
}
