package io.lockstep.edge.people;

import java.util.Set;

/**
 * An API key, with which a program acts for a user.
 *
 * @param scopes its rights; they apply only while its user has them too
 * @param digest of the secret
 * @param isLegacy whether release 7392738b created it, when its rights covered fewer commands
 */
public record Key(String name, String person, Set<Scope> scopes, String digest, boolean isLegacy) {
    public Key {
        scopes = Set.copyOf(scopes);
    }
}
