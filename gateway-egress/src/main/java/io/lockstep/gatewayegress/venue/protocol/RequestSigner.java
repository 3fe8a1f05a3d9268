package io.lockstep.gatewayegress.venue.protocol;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Signs what a request says, with an account's key. For one thread. The key is never shown: not by {@link #toString}, not
 * by an exception.
 */
public final class RequestSigner {
    /** How the venue checks the signature. */
    public enum Scheme {
        /** Not at all: an account of the paper venue that has no key. */
        NONE,
        HMAC_SHA256,
        RSA,
        /** The only one that can log a connection on. */
        ED25519
    }

    /** Signs the first {@code length} bytes of a payload. */
    private interface Method {
        byte[] sign(byte[] payload, int length) throws GeneralSecurityException;
    }

    private final Scheme scheme;
    private final Method method;
    private final Utf8Buffer payloadBytes = new Utf8Buffer();

    private RequestSigner(Scheme scheme, Method method) {
        this.scheme = scheme;
        this.method = method;
    }

    public static RequestSigner unsigned() {
        return new RequestSigner(Scheme.NONE, (_, _) -> new byte[0]);
    }

    /** @throws GeneralSecurityException where it is no secret at all */
    public static RequestSigner hmac(byte[] secret) throws GeneralSecurityException {
        if (secret.length == 0) {
            throw new GeneralSecurityException("the secret of the API key is empty");
        }
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        return new RequestSigner(Scheme.HMAC_SHA256, (payload, length) -> {
            mac.update(payload, 0, length);
            return mac.doFinal();
        });
    }

    /** @throws GeneralSecurityException for a key that is neither Ed25519 nor RSA, or cannot sign */
    public static RequestSigner of(PrivateKey key) throws GeneralSecurityException {
        if (key instanceof EdECPrivateKey edwards
                && edwards.getParams().getName().equals("Ed25519")) {
            return ed25519(
                    edwards.getBytes().orElseThrow(() -> new InvalidKeyException("the private key cannot be read")));
        }
        final Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key);
        signature.sign();
        return new RequestSigner(Scheme.RSA, (payload, length) -> {
            signature.update(payload, 0, length);
            return signature.sign();
        });
    }

    /** Uses Bouncy Castle, because the JDK takes almost a millisecond for a signature, and orders wait for this thread. */
    private static RequestSigner ed25519(byte[] secret) {
        final Ed25519PrivateKeyParameters key = new Ed25519PrivateKeyParameters(secret);
        Arrays.fill(secret, (byte) 0);
        Ed25519.precompute();
        return new RequestSigner(Scheme.ED25519, (payload, length) -> {
            final byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
            key.sign(Ed25519.Algorithm.Ed25519, null, payload, 0, length, signature, 0);
            return signature;
        });
    }

    public Scheme scheme() {
        return scheme;
    }

    public boolean isSigning() {
        return scheme != Scheme.NONE;
    }

    /**
     * The signature of what a request says: an HMAC in hexadecimal, another in base64.
     *
     * @param payload as {@link RequestText} makes it
     */
    public String sign(String payload) {
        final StringBuilder text = new StringBuilder();
        sign(payload, text);
        return text.toString();
    }

    /** Appends the result of {@link #sign(String)}. */
    void sign(CharSequence payload, StringBuilder to) {
        final byte[] signature = signature(payload);
        if (scheme == Scheme.HMAC_SHA256) {
            for (final byte each : signature) {
                to.append(HexFormat.of().toHighHexDigit(each))
                        .append(HexFormat.of().toLowHexDigit(each));
            }
        } else {
            to.append(Base64.getEncoder().encodeToString(signature));
        }
    }

    /** The same in base64, whatever the scheme. */
    public String signBase64(String payload) {
        return Base64.getEncoder().encodeToString(signature(payload));
    }

    private byte[] signature(CharSequence payload) {
        try {
            final int length = payloadBytes.encode(payload);
            return method.sign(payloadBytes.array(), length);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("signing failed with a key that was valid when it was loaded", e);
        }
    }

    @Override
    public String toString() {
        return "RequestSigner[" + scheme + "]";
    }
}
