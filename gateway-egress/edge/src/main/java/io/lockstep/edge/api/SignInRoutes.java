package io.lockstep.edge.api;

import io.lockstep.codecs.Release;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.Key;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Coming in and going out, and what everybody does for themselves: a password, and keys for programs. */
public final class SignInRoutes {
    private static final int SHORTEST = 10;

    private final SignIn signIn;
    private final People people;
    private final Audit audit;
    private final boolean isSecure;

    /** @param isSecure whether the session may be told over TLS only */
    public SignInRoutes(SignIn signIn, People people, Audit audit, boolean isSecure) {
        this.signIn = signIn;
        this.people = people;
        this.audit = audit;
        this.isSecure = isSecure;
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                        "/v1/session", null, "Get the current user and their rights", call -> who(call.session(), 200)),
                Route.of(
                        "POST",
                        "/v1/session",
                        null,
                        "Sign in with a one-time link, or with name and password",
                        this::come,
                        Field.text("link", "The token after welcome= in a sign-in link")
                                .orNone(),
                        Field.text("person", "User name").orNone(),
                        Field.text("password", "Required with person").orNone()),
                Route.of("DELETE", "/v1/session", null, "Sign out", this::go),
                Route.of(
                        "PUT",
                        "/v1/password",
                        Scope.READ,
                        "Set your password",
                        this::setPassword,
                        Field.text("password", "at least " + SHORTEST + " characters")),
                Route.get("/v1/keys", Scope.READ, "List your API keys", this::keys),
                Route.of(
                        "POST",
                        "/v1/keys",
                        Scope.READ,
                        "Create an API key for the header Authorization: Bearer KEY",
                        this::newKey,
                        Field.text("name", "Lowercase letters, digits and hyphens"),
                        Field.text("rights", "Comma-separated rights, such as read,trade")),
                Route.of("DELETE", "/v1/keys/{key}", Scope.READ, "Revoke an API key", this::dropKey));
    }

    private static Answer who(@Nullable Session session, int status) {
        if (session == null) {
            throw new Problem(Trouble.NOT_SIGNED_IN, "you are not signed in");
        }
        return Answer.json(status, json -> {
            json.writeStringField("person", session.person().name());
            if (session.person().principal() != null) {
                json.writeStringField("principal", session.person().principal());
            }
            json.writeBooleanField("hasPassword", session.person().passwordHash() != null);
            json.writeArrayFieldStart("rights");
            for (final String scope :
                    session.scopes().stream().map(Scope::text).sorted().toList()) {
                json.writeString(scope);
            }
            json.writeEndArray();
            json.writeStringField("version", Release.VERSION);
        });
    }

    /** Who it was is known only now, so it is written down here. */
    private Answer come(Call call) {
        final String from = call.request().from();
        try {
            return accept(call);
        } catch (Problem e) {
            audit.addStranger(from, Api.SIGN_IN, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private Answer accept(Call call) {
        final Fields fields = call.body();
        final String link = fields.optional("link");
        final String person = link == null ? fields.text("person") : fields.optional("person");
        final String password = link == null ? fields.text("password") : fields.optional("password");
        fields.end();
        final String token = link != null
                ? signIn.accept(link)
                : withPassword(
                        String.valueOf(person),
                        String.valueOf(password),
                        call.request().from());
        final Session session = token == null ? null : signIn.find(token);
        if (token == null || session == null) {
            throw new Problem(
                            Trouble.NOT_SIGNED_IN,
                            link == null
                                    ? "wrong name or password for " + person
                                    : "the sign-in link was already used or has expired")
                    .withRemedy(
                            link == null
                                    ? "Check the name and the password."
                                    : "Get a new link with ./lockstep edge --link NAME; a demo prints one by itself.");
        }
        audit.add(
                session.person().name(),
                call.request().from(),
                Api.SIGN_IN,
                link == null ? "with a password" : "with a link");
        return who(session, 201).with("Set-Cookie", cookie(call, token, ""));
    }

    private @Nullable String withPassword(String person, String password, String from) {
        final long seconds = signIn.secondsToWait(person, from);
        if (seconds > 0) {
            throw new Problem(
                            Trouble.TOO_MANY, "sign-in is locked for " + seconds + " s after repeated wrong passwords")
                    .withHeader("Retry-After", Long.toString(seconds));
        }
        return signIn.accept(person, password, from);
    }

    private Answer go(Call call) {
        final Request request = call.request();
        if (request.token() != null) {
            signIn.end(request.token());
        }
        return nothing().with("Set-Cookie", cookie(call, "", "; Max-Age=0"));
    }

    private static Answer nothing() {
        return new Answer(204, "application/json", new byte[0], Map.of());
    }

    private String cookie(Call call, String token, String more) {
        return Request.cookie(call.request().port()) + "=" + token + "; Path=/; HttpOnly; SameSite=Strict"
                + (isSecure ? "; Secure" : "") + more;
    }

    /** Whoever asks, signed in. A program's key must not make more of itself. */
    private static Session inPerson(Call call) {
        if (call.request().key() != null) {
            throw new Problem(Trouble.NOT_ALLOWED, "an API key cannot change passwords or API keys")
                    .withRemedy("Sign in as the user and try again.");
        }
        return call.caller();
    }

    private Answer setPassword(Call call) {
        final Person person = inPerson(call).person();
        final Fields fields = call.body();
        final String password = fields.text("password");
        fields.end();
        if (password.length() < SHORTEST) {
            throw Problem.invalid(
                    "password", "must have at least " + SHORTEST + " characters", "Choose a longer password.");
        }
        signIn.setPassword(person.name(), password);
        return nothing();
    }

    private Answer keys(Call call) {
        return Answer.json(200, json -> {
            json.writeArrayFieldStart("data");
            for (final Key key : people.keys(call.caller().person().name())) {
                json.writeStartObject();
                json.writeStringField("name", key.name());
                json.writeStringField(
                        "rights",
                        key.scopes().stream().map(Scope::text).sorted().collect(Collectors.joining(",")));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private Answer newKey(Call call) {
        final Session owner = inPerson(call);
        final Fields fields = call.body();
        final String name = PeopleRoutes.name(fields);
        final String rights = fields.text("rights");
        fields.end();
        final Set<Scope> own = owner.scopes();
        final Set<Scope> scopes = Arrays.stream(rights.split(",", -1))
                .map(right -> own.stream()
                        .filter(scope -> scope.text().equals(right.strip().toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> Problem.invalid(
                                "rights",
                                "contains \"" + right + "\", which is not one of your rights",
                                "Choose from "
                                        + own.stream().map(Scope::text).sorted().toList() + ".")))
                .collect(Collectors.toSet());
        final String secret = signIn.newKey(name, owner, scopes);
        if (secret == null) {
            throw Problem.invalid(
                    "name",
                    "\"" + name + "\" is taken by another API key",
                    "Choose another name, or revoke that key first.");
        }
        return Answer.json(201, json -> json.writeStringField("key", secret));
    }

    private Answer dropKey(Call call) {
        if (!people.removeKey(inPerson(call).person().name(), call.place("key"))) {
            throw new Problem(Trouble.NOT_FOUND, "you have no API key named \"" + call.place("key") + '"')
                    .withRemedy("GET /v1/keys lists your keys.");
        }
        return nothing();
    }
}
