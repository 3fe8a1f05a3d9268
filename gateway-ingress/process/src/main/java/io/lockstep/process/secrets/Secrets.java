package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns the text of a secret setting into a {@link Secret}: {@code file:PATH}, {@code env:NAME} or {@code vault:MOUNT/PATH#FIELD}.
 * Malformed references throw an {@link IllegalArgumentException}.
 */
public final class Secrets {
    private static final String FILE = "file:";
    private static final String VARIABLE = "env:";
    private static final String LITERAL = "literal:";

    private final @Nullable Config vaultSettings;
    private @Nullable VaultClient vault;

    private Secrets(@Nullable Config vaultSettings) {
        this.vaultSettings = vaultSettings;
    }

    /** @param config a process's settings, which contain the section {@code vault} */
    public static Secrets of(Config config) {
        return new Secrets(config.getConfig("vault"));
    }

    /** For Vault's own credentials. */
    static Secrets withoutVault() {
        return new Secrets(null);
    }

    /** For a setting that holds the secret itself, unless it is a reference. */
    public Secret value(String text) {
        return text.startsWith(LITERAL)
                ? new Secret.Literal(text.substring(LITERAL.length()))
                : parse(text, Secret.Literal::new);
    }

    /** For a setting that holds a file name, unless it is a reference. */
    public Secret file(String text) {
        return parse(text, name -> new Secret.InFile(Path.of(name)));
    }

    /**
     * Reads a setting that is needed only at start-up.
     *
     * @throws IllegalArgumentException if the secret cannot be read
     */
    public static String readOnce(Secret secret) {
        try {
            return secret.read();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private Secret parse(String text, Function<String, Secret> plain) {
        if (text.startsWith(FILE)) {
            return new Secret.InFile(Path.of(after(FILE, text, "a file, as in file:/run/secrets/key")));
        }
        if (text.startsWith(VARIABLE)) {
            return new Secret.InVariable(after(VARIABLE, text, "an environment variable, as in env:VENUE_KEY"));
        }
        if (text.startsWith(VaultPath.PREFIX)) {
            final VaultPath path = VaultPath.parse(text);
            return new Secret.InVault(vault(path), path);
        }
        return plain.apply(text);
    }

    private static String after(String prefix, String text, String expected) {
        final String rest = text.substring(prefix.length()).strip();
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("the secret reference \"" + prefix + "\" must name " + expected);
        }
        return rest;
    }

    private synchronized VaultClient vault(VaultPath path) {
        if (vaultSettings == null) {
            throw new IllegalArgumentException(
                    "Vault's own credentials cannot be read from " + path + ": use file:PATH or env:NAME");
        }
        if (vault == null) {
            vault = new VaultClient(VaultSettings.of(vaultSettings, path));
        }
        return vault;
    }
}
