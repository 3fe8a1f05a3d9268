package io.lockstep.venue.exchange.request;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Verifies an account's signatures, with a shared secret or a public key. */
public sealed interface AccountKey {
    /** Whether the signature is this key's under exactly these bytes; never throws. */
    boolean verifies(String payload, String signature);

    /** Whether a web socket can be logged on with it: the venue takes Ed25519 only. */
    boolean canLogOn();

    /** HMAC-SHA256, written in hexadecimal digits. */
    static AccountKey ofSecret(String secret) {
        return new Secret(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
    }

    /**
     * RSA (PKCS#1 v1.5 with SHA-256) or Ed25519, written in base64.
     *
     * @param pem the text of a PEM file: {@code -----BEGIN PUBLIC KEY-----}
     * @throws GeneralSecurityException where it is neither
     */
    static AccountKey ofPublicKey(String pem) throws GeneralSecurityException {
        final String base64 = pem.replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
        final byte[] encoded;
        try {
            encoded = Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException("not a public key in PEM format", e);
        }
        final X509EncodedKeySpec spec = new X509EncodedKeySpec(encoded);
        try {
            return Ed25519Key.of(KeyFactory.getInstance("Ed25519").generatePublic(spec));
        } catch (InvalidKeySpecException _) {
            return new RsaKey(KeyFactory.getInstance("RSA").generatePublic(spec));
        }
    }

    /** HMAC-SHA256. */
    record Secret(SecretKeySpec key) implements AccountKey {
        @Override
        public boolean verifies(String payload, String signature) {
            try {
                final Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(key);
                final byte[] expected = mac.doFinal(payload.getBytes(StandardCharsets.UTF_8));
                return MessageDigest.isEqual(expected, HexFormat.of().parseHex(signature));
            } catch (IllegalArgumentException _) {
                return false;
            } catch (GeneralSecurityException impossible) {
                throw new IllegalStateException(impossible); // every JDK has it
            }
        }

        @Override
        public boolean canLogOn() {
            return false;
        }

        @Override
        public String toString() {
            return "an HMAC secret";
        }
    }

    /** Uses Bouncy Castle, because the JDK takes almost a millisecond for a signature, and the market waits for this thread. */
    record Ed25519Key(Ed25519PublicKeyParameters key) implements AccountKey {
        private static Ed25519Key of(PublicKey key) throws InvalidKeyException {
            final byte[] x509 = key.getEncoded(); // ends with the key itself
            try {
                return new Ed25519Key(new Ed25519PublicKeyParameters(x509, x509.length - Ed25519.PUBLIC_KEY_SIZE));
            } catch (IllegalArgumentException e) {
                throw new InvalidKeyException("not a valid Ed25519 public key", e);
            }
        }

        @Override
        public boolean verifies(String payload, String signature) {
            try {
                final byte[] bytes = Base64.getDecoder().decode(signature);
                final byte[] message = payload.getBytes(StandardCharsets.UTF_8);
                return bytes.length == Ed25519.SIGNATURE_SIZE
                        && key.verify(Ed25519.Algorithm.Ed25519, null, message, 0, message.length, bytes, 0);
            } catch (IllegalArgumentException _) {
                return false;
            }
        }

        @Override
        public boolean canLogOn() {
            return true;
        }
    }

    /** PKCS#1 v1.5 with SHA-256. */
    record RsaKey(PublicKey key) implements AccountKey {
        @Override
        public boolean verifies(String payload, String signature) {
            try {
                final byte[] bytes = Base64.getDecoder().decode(signature);
                final Signature check = Signature.getInstance("SHA256withRSA");
                check.initVerify(key);
                check.update(payload.getBytes(StandardCharsets.UTF_8));
                return check.verify(bytes);
            } catch (IllegalArgumentException | SignatureException _) {
                return false;
            } catch (GeneralSecurityException impossible) {
                throw new IllegalStateException(impossible); // every JDK has it
            }
        }

        @Override
        public boolean canLogOn() {
            return false;
        }
    }
}
