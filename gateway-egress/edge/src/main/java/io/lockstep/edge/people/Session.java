package io.lockstep.edge.people;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * An authenticated caller.
 *
 * @param scopes the caller's rights: an API key or an access token may have fewer than its user
 */
public record Session(Person person, Set<Scope> scopes, Credential credential) {
    /** Drops the rights that the user does not have. */
    public Session {
        scopes = Set.copyOf(scopes.stream().filter(person.scopes()::contains).collect(Collectors.toSet()));
    }

    public boolean may(Scope scope) {
        return scopes.contains(scope);
    }
}
