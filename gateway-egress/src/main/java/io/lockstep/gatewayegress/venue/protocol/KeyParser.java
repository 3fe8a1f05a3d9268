package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Parses a signing key: an Ed25519 or RSA private key in PEM (PKCS#8), or an HMAC secret. Errors name only its source. */
public final class KeyParser {

    private static final int MIN_RSA_BITS = 2_048;
    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String END = "-----END PRIVATE KEY-----";

    private KeyParser() {}

    public static RequestSigner signer(Secret source, String text) throws IOException {
        try {
            if (!text.startsWith("-----")) {
                return RequestSigner.hmac(word(source, text).getBytes(StandardCharsets.US_ASCII));
            }
            return RequestSigner.of(privateKey(source, text));
        } catch (GeneralSecurityException e) {
            throw new IOException(source + " does not contain a usable signing key", e);
        }
    }

    /** Checks an API key or a passphrase. */
    public static String word(Secret source, String text) throws IOException {
        if (!text.matches("[!-~]+")) {
            throw new IOException(source + " must contain one word of plain text, or a private key in PEM");
        }
        return text;
    }

    private static PrivateKey privateKey(Secret source, String pem) throws IOException, GeneralSecurityException {
        if (!pem.startsWith(BEGIN) || !pem.endsWith(END)) {
            throw new IOException(
                    source + " is not an unencrypted private key in PKCS#8: openssl pkcs8 -topk8 -nocrypt");
        }
        final byte[] encoded;
        try {
            encoded = Base64.getMimeDecoder().decode(pem.substring(BEGIN.length(), pem.length() - END.length()));
        } catch (IllegalArgumentException e) {
            throw new IOException(source + " is not valid PEM: the text between BEGIN and END is not base64", e);
        }
        final PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(encoded);
        for (final String algorithm : new String[] {"Ed25519", "RSA"}) {
            final PrivateKey key = find(algorithm, spec);
            if (key instanceof RSAKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                throw new IOException(source + " has fewer than " + MIN_RSA_BITS + " bits");
            }
            if (key != null) {
                return key;
            }
        }
        throw new IOException(source + " is neither an Ed25519 nor an RSA key");
    }

    private static @Nullable PrivateKey find(String algorithm, PKCS8EncodedKeySpec spec)
            throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(spec);
        } catch (InvalidKeySpecException _) {
            return null; // a key of another kind
        }
    }
}
