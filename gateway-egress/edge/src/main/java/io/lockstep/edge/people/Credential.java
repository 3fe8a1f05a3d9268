package io.lockstep.edge.people;

/**
 * How a caller authenticated. An access token inherits the other components from the session or API key that requested it.
 *
 * @param digest of the session's or the API key's secret
 * @param keyName empty without an API key
 * @param isLegacyKey see {@link Key#isLegacy}
 */
public record Credential(Kind kind, String digest, String keyName, boolean isLegacyKey) {
    /** The kinds of credential. */
    public enum Kind {
        SESSION,
        API_KEY,
        ACCESS_TOKEN
    }

    public static Credential ofSession(String digest) {
        return new Credential(Kind.SESSION, digest, "", false);
    }

    static Credential of(Key key) {
        return new Credential(Kind.API_KEY, key.digest(), key.name(), key.isLegacy());
    }

    Credential asAccessToken() {
        return new Credential(Kind.ACCESS_TOKEN, digest, keyName, isLegacyKey);
    }
}
