package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.AuditEntry;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.SignIn;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Routes that manage users and list the audit log. */
public final class PeopleRoutes {
    private static final int MAX_AUDIT_ENTRIES = 1_000;

    record User(
            String name,
            @Doc("Comma-separated") String roles,
            @Nullable String principal,
            boolean hasPassword,
            boolean hasSecondFactor,

            @Doc("Whether the identity provider authenticates the user and decides on the roles")
            boolean isSingleSignOn) {}

    record InviteUser(
            @Doc("Lowercase letters, digits and hyphens") String name,

            @Doc("Comma-separated roles, such as trader,risk")
            String roles,

            @Doc("The name in the principals file under which commands are logged (default: the user name)") @Nullable
            String principal) {}

    record Invitation(
            String person, @Doc("How the user signs in") String next) {}

    private final People people;
    private final SignIn signIn;
    private final Audit audit;
    private final Collection<String> operators;
    private final Consumer<String> announce;

    /**
     * @param operators the principals under which commands can be logged
     * @param announce prints a user's sign-in link for the edge's operator
     */
    public PeopleRoutes(
            People people, SignIn signIn, Audit audit, Collection<String> operators, Consumer<String> announce) {
        this.operators = operators;
        this.people = people;
        this.signIn = signIn;
        this.audit = audit;
        this.announce = announce;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/people", "List the users")
                        .requires(Scope.PEOPLE)
                        .returns(new TypeReference<Result<List<User>>>() {}, call -> list()),
                Route.post(
                                "/v1/people",
                                "Invite a user or change their roles. The edge prints a sign-in link for a user without a password")
                        .requires(Scope.PEOPLE)
                        .body(InviteUser.class)
                        .replies(Invitation.class, this::invite, 201),
                Route.delete("/v1/people/{person}", "Remove a user")
                        .requires(Scope.PEOPLE)
                        .returnsNothing(this::remove),
                Route.get("/v1/audit", "List the audit log, newest first")
                        .requires(Scope.AUDIT)
                        .query(QueryParameter.LIMIT)
                        .returns(
                                new TypeReference<Result<List<AuditEntry>>>() {},
                                call -> new Result<>(audit.entries(call.limit(MAX_AUDIT_ENTRIES, MAX_AUDIT_ENTRIES)))));
    }

    private Result<List<User>> list() {
        return new Result<>(people.all().stream().map(this::user).toList());
    }

    private User user(Person person) {
        return new User(
                person.name(),
                String.join(",", Role.texts(person.roles())),
                person.principal(),
                person.passwordHash() != null,
                people.hasSecondFactor(person.name()),
                people.isSingleSignOn(person.name()));
    }

    /** Validates the name of a user or an API key. */
    static String name(String name) {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,30}")) {
            throw Problem.invalid(
                    "name",
                    "must have up to 31 lowercase letters, digits and hyphens, but is \"" + name + '"',
                    "Choose a name such as my-bot-2.");
        }
        return name;
    }

    private Reply<Invitation> invite(Call call) {
        final InviteUser body = call.body(InviteUser.class);
        final String name = name(body.name());
        final Set<Role> roles = roles(body.roles());
        final String principal = body.principal();
        if (name.equals(call.caller().person().name())) {
            throw Problem.invalid(
                    "name", "is your own: users cannot change their own roles", "Ask another administrator.");
        }
        if (people.isSingleSignOn(name)) {
            throw Problem.invalid(
                    "name",
                    "belongs to a single sign-on user, whose roles come from the identity provider",
                    "Change the user's groups there.");
        }
        final boolean commands = roles.stream().anyMatch(Role::commands);
        if (Role.conflict(roles)) {
            throw Problem.invalid(
                    "roles",
                    "must not combine admin with a role that sends commands, such as trader",
                    "Create separate users for administration and trading.");
        }
        final String commandsAs = principal == null ? name : principal;
        if (commands && !operators.contains(commandsAs)) {
            throw Problem.invalid(
                    "principal",
                    "\"" + commandsAs + "\" is not an operator in the principals file",
                    "Use one of " + operators + ", or add the operator and restart the edge.");
        }
        final Person known = people.find(name);
        final String hash = known == null ? null : known.passwordHash();
        people.put(new Person(name, roles, commands ? commandsAs : null, hash));
        if (hash == null) {
            announce.accept(name);
        }
        return Reply.of(
                201,
                new Invitation(
                        name,
                        hash == null
                                ? "the edge has printed a one-time sign-in link for " + name
                                        + "; ask its operator to pass it on"
                                : name + " signs in with the same password as before"));
    }

    private static Set<Role> roles(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(each -> Role.find(each)
                        .orElseThrow(() -> Problem.invalid(
                                "roles",
                                "contains the unknown role \"" + each + '"',
                                "Choose at least one of " + Role.texts(List.of(Role.values())) + ".")))
                .collect(Collectors.toSet());
    }

    private Map<String, String> remove(Call call) {
        final String name = call.path("person");
        if (people.find(name) == null || name.equals(call.caller().person().name())) {
            throw new Problem(ProblemType.NOT_FOUND, "there is no other user named \"" + name + '"')
                    .withRemedy("GET /v1/people lists the users. You cannot remove yourself.");
        }
        signIn.remove(name);
        return Map.of();
    }
}
