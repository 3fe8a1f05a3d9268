package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.AccessTokens;
import io.lockstep.edge.people.Credential;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Routes for a user's own password, API keys and access tokens. */
public final class CredentialRoutes {
    private static final int MIN_PASSWORD_LENGTH = 10;

    record SetPassword(
            @Doc("At least " + MIN_PASSWORD_LENGTH + " characters")
            String password) {}

    record ApiKey(
            String name,
            @Doc("Comma-separated") String rights,

            @Doc("Whether release 0.2.0 created the key, which then cannot send commands that were added later")
            boolean isLegacy) {}

    record CreateApiKey(
            @Doc("Lowercase letters, digits and hyphens") String name,

            @Doc("Comma-separated rights, such as read,trade")
            String rights) {}

    record ApiKeySecret(@Doc("Returned only once") String key) {}

    record CreateAccessToken(
            @Doc("Comma-separated rights (default: all of the caller's)") @Nullable
            String rights,

            @Doc("The service that the token is for (default: lockstep, the only one that the edge accepts)") @Nullable
            String audience) {}

    record AccessToken(
            @Doc("A JWT, signed with RS256") String token,
            Instant expiresAt,
            @Doc("In seconds") long expiresIn) {}

    private final SignIn signIn;
    private final People people;
    private final AccessTokens tokens;

    public CredentialRoutes(SignIn signIn, People people, AccessTokens tokens) {
        this.signIn = signIn;
        this.people = people;
        this.tokens = tokens;
    }

    public List<Route> routes() {
        return List.of(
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
                        .returnsNothing(this::revokeKey),
                Route.post(
                                "/v1/tokens",
                                "Create a short-lived JWT. /.well-known/jwks.json has the key that verifies it")
                        .requires(Scope.READ)
                        .body(CreateAccessToken.class)
                        .replies(AccessToken.class, this::createToken, 201));
    }

    private Map<String, String> setPassword(Call call) {
        final String person = call.signedIn().person().name();
        final String password = call.body(SetPassword.class).password();
        if (people.isSingleSignOn(person)) {
            throw new Problem(ProblemType.NOT_ALLOWED, person + " signs in through the identity provider")
                    .withRemedy("Change the password there.");
        } else if (password.length() < MIN_PASSWORD_LENGTH) {
            throw Problem.invalid(
                    "password",
                    "must have at least " + MIN_PASSWORD_LENGTH + " characters",
                    "Choose a longer password.");
        }
        signIn.setPassword(person, password);
        return Map.of();
    }

    private Result<List<ApiKey>> keys(Call call) {
        return new Result<>(people.keys(call.caller().person().name()).stream()
                .map(key -> new ApiKey(
                        key.name(),
                        key.scopes().stream().map(Scope::text).sorted().collect(Collectors.joining(",")),
                        key.isLegacy()))
                .toList());
    }

    private Reply<ApiKeySecret> createKey(Call call) {
        final Session owner = call.signedIn();
        final CreateApiKey body = call.body(CreateApiKey.class);
        final String name = PeopleRoutes.name(body.name());
        final String secret = signIn.newKey(name, owner.person().name(), rights(body.rights(), owner));
        if (secret == null) {
            throw Problem.invalid(
                    "name",
                    "\"" + name + "\" is taken by another API key",
                    "Choose another name, or revoke that key first.");
        }
        return Reply.of(201, new ApiKeySecret(secret));
    }

    /** Parses a list of rights, all of which the caller must have. */
    private static Set<Scope> rights(String text, Session caller) {
        return Arrays.stream(text.split(",", -1))
                .map(right -> caller.scopes().stream()
                        .filter(scope -> scope.text().equalsIgnoreCase(right.strip()))
                        .findFirst()
                        .orElseThrow(() -> Problem.invalid(
                                "rights",
                                "contains \"" + right + "\", which is not one of your rights",
                                "Choose from "
                                        + caller.scopes().stream()
                                                .map(Scope::text)
                                                .sorted()
                                                .toList() + ".")))
                .collect(Collectors.toSet());
    }

    private Map<String, String> revokeKey(Call call) {
        if (!people.removeKey(call.signedIn().person().name(), call.path("key"))) {
            throw new Problem(ProblemType.NOT_FOUND, "you have no API key named \"" + call.path("key") + '"')
                    .withRemedy("GET /v1/keys lists your keys.");
        }
        return Map.of();
    }

    private Reply<AccessToken> createToken(Call call) {
        final Session caller = call.caller();
        if (caller.credential().kind() == Credential.Kind.ACCESS_TOKEN) {
            throw new Problem(ProblemType.NOT_ALLOWED, "an access token cannot renew itself")
                    .withRemedy("Request the token with a session or an API key.");
        }
        final CreateAccessToken body = call.body(CreateAccessToken.class);
        final AccessTokens.Issued issued = tokens.issue(
                caller,
                body.rights() == null ? caller.scopes() : rights(body.rights(), caller),
                Objects.requireNonNullElse(body.audience(), AccessTokens.AUDIENCE));
        return Reply.of(
                201,
                new AccessToken(
                        issued.token(), issued.expiresAt(), issued.lifetime().toSeconds()));
    }
}
