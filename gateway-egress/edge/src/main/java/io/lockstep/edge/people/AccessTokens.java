package io.lockstep.edge.people;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies short-lived JWTs. A token names the session or API key that requested it, so the edge rejects it as soon as
 * that ends. Other services see only its expiry.
 */
public final class AccessTokens {
    /** The audience of tokens for the edge's own API. */
    public static final String AUDIENCE = "lockstep";

    private static final String SCOPE = "scope";
    private static final String API_KEY = "api_key";
    private static final String CREDENTIAL = "sid";

    /** A signed token. */
    public record Issued(String token, Instant expiresAt, Duration lifetime) {}

    private final SignIn signIn;
    private final SigningKey signingKey;
    private final Supplier<String> issuer;
    private final Duration lifetime;

    public AccessTokens(SignIn signIn, SigningKey signingKey, Supplier<String> issuer, Duration lifetime) {
        this.signIn = signIn;
        this.signingKey = signingKey;
        this.issuer = issuer;
        this.lifetime = lifetime;
    }

    /** A JWT has two dots, and an API key has one. */
    public static boolean isToken(String bearer) {
        return bearer.indexOf('.') != bearer.lastIndexOf('.');
    }

    /** The public key, as a JSON Web Key Set. */
    public String jwks() {
        return new JWKSet(signingKey.get().toPublicJWK()).toString();
    }

    /** @param scopes some of the caller's rights */
    public Issued issue(Session caller, Set<Scope> scopes, String audience) {
        final RSAKey key = signingKey.get();
        final Instant now = signIn.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        final Instant end = now.plusSeconds(lifetime.toSeconds());
        final Credential credential = caller.credential();
        final SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256)
                        .type(JOSEObjectType.JWT)
                        .keyID(key.getKeyID())
                        .build(),
                new JWTClaimsSet.Builder()
                        .issuer(issuer.get())
                        .subject(caller.person().name())
                        .audience(audience)
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(end))
                        .jwtID(Tokens.draw())
                        .claim(SCOPE, scopes.stream().map(Scope::text).sorted().collect(Collectors.joining(" ")))
                        .claim(CREDENTIAL, credential.digest())
                        .claim(API_KEY, credential.keyName().isEmpty() ? null : credential.keyName())
                        .build());
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot sign an access token", e);
        }
        return new Issued(token.serialize(), end, lifetime);
    }

    /** Null unless this edge signed the token for itself, and both the token and its session or API key are still valid. */
    public @Nullable Session verify(String text) {
        final RSAKey key = signingKey.existing();
        try {
            final SignedJWT token = SignedJWT.parse(text);
            final boolean isOwn = key != null
                    && JWSAlgorithm.RS256.equals(token.getHeader().getAlgorithm())
                    && token.verify(new RSASSAVerifier(key));
            return isOwn ? session(token.getJWTClaimsSet()) : null;
        } catch (ParseException | JOSEException | RuntimeException _) { // Nimbus does not wrap every error in a header
            return null;
        }
    }

    private @Nullable Session session(JWTClaimsSet claims) throws ParseException {
        if (!claims.getAudience().contains(AUDIENCE)
                || !signIn.clock().instant().isBefore(claims.getExpirationTime().toInstant())) {
            return null;
        }
        final String keyName = claims.getStringClaim(API_KEY);
        final String digest = claims.getStringClaim(CREDENTIAL);
        final Session parent = keyName == null ? signIn.ofSession(digest) : signIn.ofKey(keyName, digest);
        if (parent == null) {
            return null;
        }
        final List<String> granted = List.of(claims.getStringClaim(SCOPE).split(" "));
        return new Session(
                parent.person(),
                parent.scopes().stream()
                        .filter(scope -> granted.contains(scope.text()))
                        .collect(Collectors.toSet()),
                parent.credential().asAccessToken());
    }
}
