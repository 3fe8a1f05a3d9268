package io.lockstep.gatewayegress;

import com.typesafe.config.Config;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.KeyParser;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.SecretWatch;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sources of an account's secrets. No other code reads them.
 *
 * @param signingKey null if requests are not signed, which only the paper venue accepts
 * @param passphrase null if the venue has no passphrases
 */
public record Credentials(
        Secret apiKey,
        @Nullable Secret signingKey,
        @Nullable Secret passphrase) {
    private static final Secret NONE = new Secret.Literal("");

    /** Reads the settings of one account in {@code gateway.conf}. */
    static Credentials of(Config account, Secrets secrets) {
        final Secret apiKeyFile = file(account, "api-key-file", secrets);
        return new Credentials(
                apiKeyFile == null ? secrets.value(account.getString("api-key")) : apiKeyFile,
                file(account, "key-file", secrets),
                file(account, "passphrase-file", secrets));
    }

    private static @Nullable Secret file(Config account, String name, Secrets secrets) {
        return account.hasPath(name) ? secrets.file(account.getString(name)) : null;
    }

    /** @return the first setting that a real exchange needs and that is missing, or null */
    @Nullable
    String missingSetting(VenueAdapter adapter) {
        if (signingKey == null) {
            return "key-file";
        }
        return adapter.needsPassphrase() && passphrase == null ? "passphrase-file" : null;
    }

    /** @throws IOException if a secret is missing, unreadable or malformed */
    public VenueKey load() throws IOException {
        try (SecretWatch<VenueKey> once = watch("the key", Duration.ZERO)) {
            return once.current();
        }
    }

    /** Loads the key, and again whenever one of its secrets changes. */
    SecretWatch<VenueKey> watch(String name, Duration interval) throws IOException {
        final List<Secret> secrets = List.of(
                apiKey, Objects.requireNonNullElse(signingKey, NONE), Objects.requireNonNullElse(passphrase, NONE));
        return new SecretWatch<>(name, secrets, texts -> key(texts.get(0), texts.get(1), texts.get(2)), interval);
    }

    private VenueKey key(String apiKeyText, String signingKeyText, String passphraseText) throws IOException {
        return new VenueKey(
                apiKey instanceof Secret.Literal ? apiKeyText : KeyParser.word(apiKey, apiKeyText),
                signingKey == null ? RequestSigner.unsigned() : KeyParser.signer(signingKey, signingKeyText),
                passphrase == null ? "" : KeyParser.word(passphrase, passphraseText));
    }
}
