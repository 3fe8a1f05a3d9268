package io.lockstep.edge.people;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Argon2id password hashes. One attempt costs 19 MiB and some hundredths of a second. */
final class Passwords {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KIBIBYTES = 19_456;
    private static final int ITERATIONS = 2;
    private static final int SALT_LENGTH = 16;
    private static final int HASH_LENGTH = 32;
    private static final String KIND = "argon2id-19456-2";

    /** Checked for unknown users, so that rejecting them takes as long. */
    private static final String DUMMY = hash("nobody");

    private Passwords() {}

    static String hash(String password) {
        final byte[] salt = new byte[SALT_LENGTH];
        RANDOM.nextBytes(salt);
        return KIND + ':' + text(salt) + ':' + text(derive(password, salt));
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] derive(String password, byte[] salt) {
        final Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(KIBIBYTES)
                .withIterations(ITERATIONS)
                .withParallelism(1)
                .withSalt(salt)
                .build());
        final byte[] hash = new byte[HASH_LENGTH];
        generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), hash);
        return hash;
    }

    /** @param hash empty for an unknown user, or one without a password */
    static boolean matches(String password, String hash) {
        final String[] parts = (hash.isEmpty() ? DUMMY : hash).split(":");
        if (parts.length != 3 || !parts[0].equals(KIND)) {
            return false;
        }
        final byte[] tried = derive(password, Base64.getUrlDecoder().decode(parts[1]));
        return MessageDigest.isEqual(tried, Base64.getUrlDecoder().decode(parts[2])) && !hash.isEmpty();
    }
}
