package io.lockstep.edge.api;

import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.view.Json;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Who may use the edge, and what they did. */
public final class PeopleRoutes {
    private static final int MOST = 1_000;

    private final People people;
    private final SignIn signIn;
    private final Audit audit;
    private final Collection<String> operators;
    private final Consumer<String> announce;

    /**
     * With nobody new.
     *
     * @param operators the names under which commands can go into the log
     * @param announce tells whoever runs the edge a link that lets a person in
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
                Route.get("/v1/people", Scope.PEOPLE, "List the users", call -> list()),
                Route.of(
                        "POST",
                        "/v1/people",
                        Scope.PEOPLE,
                        "Invite a user or change their roles. The edge prints a sign-in link for a user without a password",
                        this::invite,
                        Field.text("name", "Lowercase letters, digits and hyphens"),
                        Field.text("roles", "Comma-separated roles, such as trader,risk"),
                        Field.text(
                                        "principal",
                                        "The name in the principals file under which commands are logged (default: the user name)")
                                .orNone()),
                Route.of("DELETE", "/v1/people/{person}", Scope.PEOPLE, "Remove a user", this::remove),
                Route.get("/v1/audit", Scope.AUDIT, "List the audit log, newest first", this::audited, "limit"));
    }

    private Answer list() {
        return Answer.json(200, json -> {
            json.writeArrayFieldStart("data");
            for (final Person person : people.all()) {
                json.writeStartObject();
                json.writeStringField("name", person.name());
                json.writeStringField(
                        "roles",
                        person.roles().stream()
                                .map(role -> role.name().toLowerCase(Locale.ROOT))
                                .sorted()
                                .collect(Collectors.joining(",")));
                if (person.principal() != null) {
                    json.writeStringField("principal", person.principal());
                }
                json.writeBooleanField("hasPassword", person.passwordHash() != null);
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    static String name(Fields fields) {
        final String name = fields.text("name");
        if (!name.matches("[a-z0-9][a-z0-9-]{0,30}")) {
            throw Problem.invalid(
                    "name",
                    "must have up to 31 lowercase letters, digits and hyphens, but is \"" + name + '"',
                    "Choose a name such as my-bot-2.");
        }
        return name;
    }

    private Answer invite(Call call) {
        final Fields fields = call.body();
        final String name = name(fields);
        final Set<Role> roles = roles(fields.text("roles"));
        final String principal = fields.optional("principal");
        fields.end();
        if (name.equals(call.caller().person().name())) {
            throw Problem.invalid(
                    "name", "is your own: users cannot change their own roles", "Ask another administrator.");
        }
        final boolean commands = roles.stream().anyMatch(Role::commands);
        if (commands && roles.contains(Role.ADMIN)) {
            throw Problem.invalid(
                    "roles",
                    "must not combine admin with trader, risk or operator",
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
        return Answer.json(201, json -> {
            json.writeStringField("person", name);
            json.writeStringField(
                    "next",
                    hash == null
                            ? "the edge has printed a one-time sign-in link for " + name
                                    + "; ask its operator to pass it on"
                            : name + " signs in with the same password as before");
        });
    }

    private static Set<Role> roles(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(each -> Arrays.stream(Role.values())
                        .filter(role -> role.name().equalsIgnoreCase(each.strip()))
                        .findFirst()
                        .orElseThrow(() -> Problem.invalid(
                                "roles",
                                "contains the unknown role \"" + each + '"',
                                "Choose at least one of "
                                        + Arrays.toString(Role.values()).toLowerCase(Locale.ROOT) + ".")))
                .collect(Collectors.toSet());
    }

    private Answer remove(Call call) {
        final String name = call.place("person");
        if (people.find(name) == null || name.equals(call.caller().person().name())) {
            throw new Problem(Trouble.NOT_FOUND, "there is no other user named \"" + name + '"')
                    .withRemedy("GET /v1/people lists the users. You cannot remove yourself.");
        }
        signIn.remove(name);
        return new Answer(204, "application/json", new byte[0], Map.of());
    }

    private Answer audited(Call call) {
        final List<byte[]> latest = audit.latest(call.limit(MOST, MOST));
        return Answer.json(200, json -> {
            json.writeArrayFieldStart("data");
            for (final byte[] each : latest) {
                Json.raw(json, each);
            }
            json.writeEndArray();
        });
    }
}
