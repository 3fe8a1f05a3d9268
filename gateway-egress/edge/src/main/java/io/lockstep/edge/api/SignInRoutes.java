package io.lockstep.edge.api;

import io.lockstep.codecs.Release;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Cookies;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.people.SignInException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes for signing in and out. */
public final class SignInRoutes {
    @Doc("Either link, or person and password")
    record Credentials(
            @Doc("The token after welcome= in a sign-in link") @Nullable
            String link,

            @Doc("User name") @Nullable String person,
            @Nullable String password,

            @Doc("A TOTP or recovery code, if the user has a second factor") @Nullable
            String code) {}

    record CurrentUser(
            String person,

            @Doc("The name under which the user's commands are logged") @Nullable
            String principal,

            boolean hasPassword,
            boolean hasSecondFactor,

            @Doc("Whether the user signs in through the identity provider")
            boolean isSingleSignOn,

            List<String> roles,
            List<Scope> rights,
            @Doc("The edge's version") String version) {}

    /** The ways to sign in besides links and passwords. */
    public record SignInOptions(
            @Doc("Absent if single sign-on is off") @Nullable
            Provider singleSignOn) {}

    /** An identity provider. */
    public record Provider(
            String label,
            @Doc("The page that starts the sign-in") String url) {}

    private final SignIn signIn;
    private final People people;
    private final Audit audit;
    private final boolean isSecure;
    private final Supplier<SignInOptions> options;

    /** @param isSecure whether the session cookie is restricted to TLS */
    public SignInRoutes(SignIn signIn, People people, Audit audit, boolean isSecure, Supplier<SignInOptions> options) {
        this.signIn = signIn;
        this.people = people;
        this.audit = audit;
        this.isSecure = isSecure;
        this.options = options;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/session", "Get the current user and their rights")
                        .returns(
                                CurrentUser.class,
                                call -> user(AccessControl.authenticated(call.request(), call.session()))),
                Route.post("/v1/session", "Sign in with a one-time link, or with name and password")
                        .body(Credentials.class)
                        .replies(CurrentUser.class, this::signIn, 201),
                Route.delete("/v1/session", "Sign out").returnsNothing(this::signOut),
                Route.get("/v1/sign-in-options", "Get the single sign-on provider")
                        .returns(SignInOptions.class, _ -> options.get()));
    }

    private CurrentUser user(Session session) {
        final Person person = session.person();
        return new CurrentUser(
                person.name(),
                person.principal(),
                person.passwordHash() != null,
                people.hasSecondFactor(person.name()),
                people.isSingleSignOn(person.name()),
                Role.texts(person.roles()),
                session.scopes().stream()
                        .sorted(Comparator.comparing(Scope::text))
                        .toList(),
                Release.VERSION);
    }

    /** Writes its own audit entries, because the user is not known before it runs. */
    private Reply<CurrentUser> signIn(Call call) {
        final Request request = call.request();
        try {
            final Credentials body = call.body(Credentials.class);
            final String link = body.link();
            final String secret = link == null ? withPassword(body, request.from()) : signIn.accept(link);
            final Session session = secret == null ? null : signIn.find(secret);
            if (secret == null || session == null) {
                throw new Problem(ProblemType.NOT_SIGNED_IN, "the sign-in link was already used or has expired")
                        .withRemedy(
                                "Get a new link with lockstep sign-in, on the edge's machine; a demo prints one by itself.");
            }
            final CurrentUser user = user(session);
            final String method = user.hasSecondFactor() ? "with a password and a code" : "with a password";
            audit.add(user.person(), request.from(), Api.SIGN_IN, link == null ? method : "with a link");
            return Reply.of(201, user).with("Set-Cookie", Cookies.session(request, secret, isSecure));
        } catch (Problem e) {
            audit.addStranger(request.from(), Api.SIGN_IN, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private String withPassword(Credentials body, String from) {
        final String person = body.person();
        final String password = body.password();
        if (person == null || password == null) {
            throw Problem.missing(person == null ? "person" : "password");
        }
        try {
            return signIn.accept(person, password, body.code(), from);
        } catch (SignInException e) {
            throw problem(e, person);
        }
    }

    static Problem problem(SignInException rejection, String person) {
        return switch (rejection.reason()) {
            case WRONG_PASSWORD ->
                new Problem(ProblemType.NOT_SIGNED_IN, "wrong name or password for " + person)
                        .withRemedy("Check the name and the password.");
            case CODE_REQUIRED -> Problem.of(ProblemType.CODE_REQUIRED, "code", person + " has a second factor");
            case WRONG_CODE ->
                Problem.of(
                                ProblemType.CODE_REQUIRED,
                                "code",
                                "the code for " + person + " is wrong or was already used")
                        .withRemedy(
                                "Wait for the next code, and check your device's clock. A recovery code also works.");
            case LOCKED ->
                new Problem(
                                ProblemType.TOO_MANY,
                                "sign-in is locked for " + rejection.secondsToWait() + " s after repeated failures")
                        .withHeader("Retry-After", Long.toString(rejection.secondsToWait()));
        };
    }

    private Map<String, String> signOut(Call call) {
        final String secret = call.request().sessionSecret();
        if (secret != null) {
            signIn.end(secret);
        }
        return Map.of("Set-Cookie", Cookies.session(call.request(), "", isSecure));
    }
}
