package io.lockstep.edge.oidc;

import com.typesafe.config.Config;
import io.lockstep.edge.people.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Grants roles to the users whose claim has a value.
 *
 * @param principal under which the log records their commands; null if the roles send none
 */
public record RoleRule(
        String claim,
        String value,
        Set<Role> roles,
        @Nullable String principal) {
    private static final List<String> FIELDS = List.of("claim", "value", "roles", "principal");

    public RoleRule {
        roles = Set.copyOf(roles);
        final String rule = "the rule for " + claim + " = \"" + value + "\" in oidc.roles";
        if (roles.isEmpty() || value.isEmpty()) {
            throw new IllegalArgumentException(rule + " needs a value and at least one role");
        } else if (Role.conflict(roles)) {
            throw new IllegalArgumentException(
                    rule + " combines admin with a role that sends commands: grant them to different users");
        } else if (principal == null && roles.stream().anyMatch(Role::commands)) {
            throw new IllegalArgumentException(rule
                    + " grants a role that sends commands: add principal = NAME, an operator of the principals file");
        }
    }

    static RoleRule of(Config rule) {
        for (final String field : rule.root().keySet()) {
            if (!FIELDS.contains(field)) {
                throw new IllegalArgumentException(
                        "a rule in oidc.roles has the unknown field \"" + field + "\": the fields are " + FIELDS);
            }
        }
        return new RoleRule(
                rule.getString("claim"),
                rule.getString("value"),
                rule.getStringList("roles").stream().map(RoleRule::role).collect(Collectors.toSet()),
                rule.hasPath("principal") ? rule.getString("principal") : null);
    }

    private static Role role(String name) {
        return Role.find(name)
                .orElseThrow(() -> new IllegalArgumentException("oidc.roles has the unknown role \"" + name
                        + "\": the roles are " + Role.texts(List.of(Role.values()))));
    }
}
