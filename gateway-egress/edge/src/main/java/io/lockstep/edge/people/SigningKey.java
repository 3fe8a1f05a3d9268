package io.lockstep.edge.people;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import org.jspecify.annotations.Nullable;

/** The RSA key that signs access tokens. It is generated on first use, which keeps the edge's start fast. */
public final class SigningKey {
    private static final int BITS = 2_048;

    private final @Nullable Path file;
    private volatile @Nullable RSAKey key;

    /**
     * @param file null keeps the key in memory only
     * @throws IOException if the file is damaged or world-readable
     */
    public SigningKey(@Nullable Path file) throws IOException {
        this.file = file;
        key = file != null && Files.exists(file) ? read(file) : null;
    }

    private static RSAKey read(Path file) throws IOException {
        final String damaged =
                file + " is not a private RSA key in JWK format: delete it, and the edge generates a new key";
        try {
            final RSAKey parsed = RSAKey.parse(new Secret.InFile(file).read());
            if (!parsed.isPrivate()) {
                throw new IOException(damaged);
            }
            return parsed;
        } catch (ParseException _) { // its message could quote the key
            throw new IOException(damaged);
        }
    }

    /** Null if no token was ever signed. */
    @Nullable
    RSAKey existing() {
        return key;
    }

    synchronized RSAKey get() {
        final RSAKey known = key;
        if (known != null) {
            return known;
        }
        try {
            final RSAKey generated = new RSAKeyGenerator(BITS)
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.RS256)
                    .keyIDFromThumbprint(true)
                    .generate();
            if (file != null) {
                DurableFiles.replacePrivate(file, generated.toJSONString().getBytes(StandardCharsets.UTF_8));
            }
            key = generated;
            return generated;
        } catch (JOSEException e) {
            throw new IllegalStateException("this JDK does not support RSA", e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the signing key to " + file, e);
        }
    }
}
