package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import io.lockstep.codecs.Principals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The setting {@code principals}: a file, or a reference to a secret with the same lines. */
public record PrincipalsSource(Secret secret) {
    public static PrincipalsSource of(Config config, Secrets secrets) {
        return new PrincipalsSource(secrets.file(config.getString("principals")));
    }

    public static PrincipalsSource inFile(Path file) {
        return new PrincipalsSource(new Secret.InFile(file));
    }

    public Principals read() throws IOException {
        return secret instanceof Secret.InFile(Path file)
                ? Principals.read(file)
                : Principals.parse(secret.read().lines().toList(), secret.toString());
    }

    public boolean isMissingFile() {
        return secret instanceof Secret.InFile(Path file) && Files.notExists(file);
    }

    @Override
    public String toString() {
        return secret.toString();
    }
}
