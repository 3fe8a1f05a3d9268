package io.lockstep.edge.people;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user of the edge.
 *
 * @param principal the name in the principals file under which the log records the user's commands; null if the user sends none
 * @param passwordHash null if the user has no password
 */
public record Person(
        String name,
        Set<Role> roles,
        @Nullable String principal,
        @Nullable String passwordHash) {
    public Person {
        roles = Set.copyOf(roles);
    }

    /** The rights of all the roles. */
    public Set<Scope> scopes() {
        final Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        roles.forEach(role -> scopes.addAll(role.scopes()));
        return scopes;
    }
}
