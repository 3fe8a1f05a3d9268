package io.lockstep.edge.people;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A set of rights. A user who grants roles cannot also send commands. */
public enum Role {
    VIEWER(Scope.READ),
    TRADER(Scope.READ, Scope.TRADE, Scope.HALT),
    RISK(Scope.READ, Scope.HALT, Scope.RISK),
    OPERATOR(Scope.READ, Scope.HALT, Scope.STRATEGIES, Scope.CLUSTER),
    ADMIN(Scope.READ, Scope.PEOPLE),
    AUDITOR(Scope.READ, Scope.AUDIT),
    DEVELOPER(Scope.READ, Scope.PUSH),
    RUNNER(Scope.READ, Scope.RUN);

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    private final Set<Scope> scopes;

    Role(Scope first, Scope... others) {
        scopes = EnumSet.of(first, others);
    }

    /** Finds a role by its name in any case. */
    public static Optional<Role> find(String name) {
        return Stream.of(values())
                .filter(role -> role.name().equalsIgnoreCase(name.strip()))
                .findFirst();
    }

    /** Whether the roles combine administration with commands, which would let one user defeat four-eyes approval. */
    public static boolean conflict(Set<Role> roles) {
        return roles.contains(ADMIN) && roles.stream().anyMatch(Role::commands);
    }

    /** The roles' names, sorted. */
    public static List<String> texts(Collection<Role> roles) {
        return roles.stream()
                .map(role -> role.name().toLowerCase(Locale.ROOT))
                .sorted()
                .toList();
    }

    public Set<Scope> scopes() {
        return scopes;
    }

    /** Whether the role sends commands, and therefore needs a principal. */
    public boolean commands() {
        return scopes.contains(Scope.HALT) || scopes.contains(Scope.PUSH);
    }
}
