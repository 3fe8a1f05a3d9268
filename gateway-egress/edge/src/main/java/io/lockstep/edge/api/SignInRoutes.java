package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.Release;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Routes for signing in and out, and for a user's own password and API keys. */
public final class SignInRoutes {
    private static final int MIN_PASSWORD_LENGTH = 10;

    @Doc("Either link, or person and password")
    record Credentials(
            @Doc("The token after welcome= in a sign-in link") @Nullable
            String link,

            @Doc("User name") @Nullable String person,
            @Nullable String password) {}

    record CurrentUser(
            String person,

            @Doc("The name under which the user's commands are logged") @Nullable
            String principal,

            boolean hasPassword,
            List<Scope> rights,
            @Doc("The edge's version") String version) {}

    record SetPassword(
            @Doc("At least " + MIN_PASSWORD_LENGTH + " characters")
            String password) {}

    record ApiKey(String name, @Doc("Comma-separated") String rights) {}

    record CreateApiKey(
            @Doc("Lowercase letters, digits and hyphens") String name,

            @Doc("Comma-separated rights, such as read,trade")
            String rights) {}

    record ApiKeySecret(@Doc("Returned only once") String key) {}

    private final SignIn signIn;
    private final People people;
    private final Audit audit;
    private final boolean isSecure;

    /** @param isSecure whether the session cookie is restricted to TLS */
    public SignInRoutes(SignIn signIn, People people, Audit audit, boolean isSecure) {
        this.signIn = signIn;
        this.people = people;
        this.audit = audit;
        this.isSecure = isSecure;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/session", "Get the current user and their rights")
                        .returns(CurrentUser.class, call -> user(call.session())),
                Route.post("/v1/session", "Sign in with a one-time link, or with name and password")
                        .body(Credentials.class)
                        .replies(CurrentUser.class, this::signIn, 201),
                Route.delete("/v1/session", "Sign out").returnsNothing(this::signOut),
                Route.put("/v1/password", "Set your password")
                        .requires(Scope.READ)
                        .body(SetPassword.class)
                        .returnsNothing(this::setPassword),
                Route.get("/v1/keys", "List your API keys")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Result<List<ApiKey>>>() {}, this::keys),
                Route.post("/v1/keys", "Create an API key for the header Authorization: Bearer KEY")
                        .requires(Scope.READ)
                        .body(CreateApiKey.class)
                        .replies(ApiKeySecret.class, this::createKey, 201),
                Route.delete("/v1/keys/{key}", "Revoke an API key")
                        .requires(Scope.READ)
                        .returnsNothing(this::revokeKey));
    }

    private static CurrentUser user(@Nullable Session session) {
        if (session == null) {
            throw new Problem(ProblemType.NOT_SIGNED_IN, "you are not signed in");
        }
        final Person person = session.person();
        return new CurrentUser(
                person.name(),
                person.principal(),
                person.passwordHash() != null,
                session.scopes().stream()
                        .sorted(Comparator.comparing(Scope::text))
                        .toList(),
                Release.VERSION);
    }

    /** Writes its own audit entries, because the user is not known before it runs. */
    private Reply<CurrentUser> signIn(Call call) {
        final String from = call.request().from();
        try {
            return accept(call);
        } catch (Problem e) {
            audit.addStranger(from, Api.SIGN_IN, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private Reply<CurrentUser> accept(Call call) {
        final Credentials body = call.body(Credentials.class);
        final String link = body.link();
        final String person = body.person();
        final String password = body.password();
        if (link == null && (person == null || password == null)) {
            throw Problem.missing(person == null ? "person" : "password");
        }
        final String token = link != null
                ? signIn.accept(link)
                : withPassword(
                        String.valueOf(person),
                        String.valueOf(password),
                        call.request().from());
        final Session session = token == null ? null : signIn.find(token);
        if (token == null || session == null) {
            throw new Problem(
                            ProblemType.NOT_SIGNED_IN,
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
        return Reply.of(201, user(session)).with("Set-Cookie", cookie(call, token, ""));
    }

    private @Nullable String withPassword(String person, String password, String from) {
        final long seconds = signIn.secondsToWait(person, from);
        if (seconds > 0) {
            throw new Problem(
                            ProblemType.TOO_MANY,
                            "sign-in is locked for " + seconds + " s after repeated wrong passwords")
                    .withHeader("Retry-After", Long.toString(seconds));
        }
        return signIn.accept(person, password, from);
    }

    private Map<String, String> signOut(Call call) {
        final Request request = call.request();
        if (request.token() != null) {
            signIn.end(request.token());
        }
        return Map.of("Set-Cookie", cookie(call, "", "; Max-Age=0"));
    }

    private String cookie(Call call, String token, String more) {
        return Request.cookie(call.request().port()) + "=" + token + "; Path=/; HttpOnly; SameSite=Strict"
                + (isSecure ? "; Secure" : "") + more;
    }

    /** The caller, who must have a session: an API key must not extend its own access. */
    private static Session signedIn(Call call) {
        if (call.request().key() != null) {
            throw new Problem(ProblemType.NOT_ALLOWED, "an API key cannot change passwords or API keys")
                    .withRemedy("Sign in as the user and try again.");
        }
        return call.caller();
    }

    private Map<String, String> setPassword(Call call) {
        final Person person = signedIn(call).person();
        final String password = call.body(SetPassword.class).password();
        if (password.length() < MIN_PASSWORD_LENGTH) {
            throw Problem.invalid(
                    "password",
                    "must have at least " + MIN_PASSWORD_LENGTH + " characters",
                    "Choose a longer password.");
        }
        signIn.setPassword(person.name(), password);
        return Map.of();
    }

    private Result<List<ApiKey>> keys(Call call) {
        return new Result<>(people.keys(call.caller().person().name()).stream()
                .map(key -> new ApiKey(
                        key.name(),
                        key.scopes().stream().map(Scope::text).sorted().collect(Collectors.joining(","))))
                .toList());
    }

    private Reply<ApiKeySecret> createKey(Call call) {
        final Session owner = signedIn(call);
        final CreateApiKey body = call.body(CreateApiKey.class);
        final String name = PeopleRoutes.name(body.name());
        final Set<Scope> own = owner.scopes();
        final Set<Scope> scopes = Arrays.stream(body.rights().split(",", -1))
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
        return Reply.of(201, new ApiKeySecret(secret));
    }

    private Map<String, String> revokeKey(Call call) {
        if (!people.removeKey(signedIn(call).person().name(), call.path("key"))) {
            throw new Problem(ProblemType.NOT_FOUND, "you have no API key named \"" + call.path("key") + '"')
                    .withRemedy("GET /v1/keys lists your keys.");
        }
        return Map.of();
    }
}
