package io.lockstep.connect.endpoint;

import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A secret that falls back on its last good value, so that a sealed Vault does not suppress alerts. */
public final class CachedSecret {
    private static final Logger LOG = LoggerFactory.getLogger(CachedSecret.class);

    /** Shorter parts of a secret, such as "services" in a URL's path, are ordinary words. */
    private static final int MIN_PART_LENGTH = 12;

    private static final int MAX_LINE_LENGTH = 400;

    private final String setting;
    private final Secret source;
    private final Consumer<String> check;
    private volatile @Nullable String last;

    CachedSecret(String setting, Secret source, Consumer<String> check) {
        this.setting = setting;
        this.source = source;
        this.check = check;
    }

    public String read() throws IOException {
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

    /** Turns a server's text into one short line without these secrets. */
    public static String printable(String text, Collection<CachedSecret> secrets) {
        String redacted = text;
        for (final CachedSecret secret : secrets) {
            redacted = secret.redact(redacted);
        }
        final String line = redacted.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH - 1) + "…";
    }

    /** Servers and libraries quote a URL or header, or a part of it, in their errors. */
    private String redact(String text) {
        final String value = last;
        if (value == null) {
            return text;
        }
        String redacted = text.replace(value, "***");
        for (final String part : value.replaceFirst("^https?://[^/?]*", "").split("[/?&=: ]", -1)) {
            redacted = part.length() < MIN_PART_LENGTH ? redacted : redacted.replace(part, "***");
        }
        return redacted;
    }
}
