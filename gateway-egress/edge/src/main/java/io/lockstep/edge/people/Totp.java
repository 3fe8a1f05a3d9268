package io.lockstep.edge.people;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/** Time-based one-time passwords (RFC 6238) with the parameters that all authenticator apps support: SHA-1, six digits, 30 s. */
public final class Totp {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int STEP_SECONDS = 30;
    private static final int MODULUS = 1_000_000;

    private Totp() {}

    /** @param bytes a multiple of 5, so that the text needs no padding */
    static String randomBase32(int bytes) {
        final byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return Base32.toBase32String(random);
    }

    public static long step(Instant time) {
        return time.getEpochSecond() / STEP_SECONDS;
    }

    /** @param secret in Base32 */
    public static String code(String secret, long step) {
        try {
            final Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base32.decode(secret), "HmacSHA1"));
            final byte[] hash =
                    mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            final int truncated = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
            return String.format(Locale.ROOT, "%06d", truncated % MODULUS);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support HmacSHA1", e);
        }
    }
}
