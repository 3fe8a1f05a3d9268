package io.lockstep.connect.notify.channel;

import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A secret that falls back on its last good value, so that a sealed Vault does not suppress alerts. */
final class CachedSecret {
    private static final Logger LOG = LoggerFactory.getLogger(CachedSecret.class);

    /** Shorter parts of a secret, such as "services" in a URL's path, are ordinary words. */
    private static final int MIN_PART_LENGTH = 12;

    private final String setting;
    private final Secret source;
    private final Consumer<String> check;
    private volatile @Nullable String last;

    CachedSecret(String setting, Secret source, Consumer<String> check) {
        this.setting = setting;
        this.source = source;
        this.check = check;
    }

    String read() throws IOException {
        try {
            final String value = checked(source.read());
            last = value;
            return value;
        } catch (IOException | IllegalArgumentException e) {
            final String problem = e instanceof IOException ? setting + ": " + e.getMessage() : e.getMessage();
            final String cached = last;
            if (cached == null) {
                throw new IOException(problem, e);
            }
            LOG.warn("{}; using its previous value", problem);
            return cached;
        }
    }

    /** @throws IllegalArgumentException if the value is malformed */
    String checked(String value) {
        try {
            check.accept(value);
            return value;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(setting + " " + e.getMessage(), e);
        }
    }

    /** Servers and libraries quote a URL, or a part of it, in their errors. */
    String redact(String text) {
        final String value = last;
        if (value == null) {
            return text;
        }
        String redacted = text.replace(value, "***");
        for (final String part : value.replaceFirst("^https?://[^/?]*", "").split("[/?&=:]", -1)) {
            redacted = part.length() < MIN_PART_LENGTH ? redacted : redacted.replace(part, "***");
        }
        return redacted;
    }
}
