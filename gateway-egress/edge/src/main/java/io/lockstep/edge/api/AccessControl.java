package io.lockstep.edge.api;

import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.people.AccessTokens;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Authenticates a request, and checks the caller's rights. */
public final class AccessControl {
    /**
     * The writing routes that a legacy API key may use: those of release 7392738b, and requesting an access token, which inherits
     * this restriction. Later routes need a new key, because its owner never granted them.
     */
    private static final Set<String> LEGACY_WRITES = Set.of(
            "POST /v1/order-checks",
            "POST /v1/orders",
            "PATCH /v1/orders/{order}",
            "DELETE /v1/orders/{order}",
            "POST /v1/cancellations",
            "POST /v1/halts",
            "PUT /v1/limits",
            "PUT /v1/trading-states",
            "PUT /v1/changes/{change}",
            "POST /v1/strategies/{strategy}/commands",
            "PUT /v1/strategies/{strategy}/parameters/{parameter}",
            "POST /v1/demo/second-person",
            "POST /v1/demo/kills",
            "POST /v1/people",
            "DELETE /v1/people/{person}",
            "POST /v1/tokens");

    private final SignIn signIn;
    private final AccessTokens tokens;

    public AccessControl(SignIn signIn, AccessTokens tokens) {
        this.signIn = signIn;
        this.tokens = tokens;
    }

    /** The authenticated caller; null without valid credentials. */
    public @Nullable Session session(Request request) {
        final String bearer = request.bearer();
        if (bearer != null) {
            return AccessTokens.isToken(bearer) ? tokens.verify(bearer) : signIn.ofKey(bearer);
        }
        final String secret = request.sessionSecret();
        return secret == null ? null : signIn.find(secret);
    }

    /** @throws Problem if the caller may not use the route */
    static void check(Request request, @Nullable Session session, Route route) {
        if (route.scope() == null) {
            return;
        }
        final Session caller = check(request, session, route.scope());
        final String operation = route.method() + " " + route.path();
        if (caller.credential().isLegacyKey() && !route.method().equals("GET") && !LEGACY_WRITES.contains(operation)) {
            throw new Problem(
                            ProblemType.NOT_ALLOWED,
                            "the API key " + caller.credential().keyName() + " was created before the right \""
                                    + route.scope().text() + "\" included " + operation)
                    .withRemedy("Revoke the key and create it again.");
        }
    }

    /** @throws Problem if the caller is not authenticated or lacks the right */
    public static Session check(Request request, @Nullable Session session, Scope scope) {
        final Session caller = authenticated(request, session);
        if (caller.may(scope)) {
            return caller;
        }
        final String needs = "this needs the right \"" + scope.text() + "\", but ";
        if (caller.person().roles().isEmpty()) {
            throw new Problem(ProblemType.NOT_ALLOWED, needs + caller.person().name() + " has no role")
                    .withRemedy("The roles of a single sign-on user expire. Sign in to the dashboard to renew them.");
        }
        final String has = " has only "
                + caller.scopes().stream().map(Scope::text).sorted().toList();
        throw switch (caller.credential().kind()) {
            case SESSION ->
                new Problem(ProblemType.NOT_ALLOWED, needs + caller.person().name() + has);
            case API_KEY ->
                new Problem(
                                ProblemType.NOT_ALLOWED,
                                needs + "the API key " + caller.credential().keyName() + has)
                        .withRemedy("Create an API key with this right, as a user who has it.");
            case ACCESS_TOKEN ->
                new Problem(ProblemType.NOT_ALLOWED, needs + "the access token" + has)
                        .withRemedy("Request a token with this right, with a session or an API key that has it.");
        };
    }

    /** @throws Problem if the caller is not authenticated */
    static Session authenticated(Request request, @Nullable Session session) {
        final String bearer = request.bearer();
        if (session != null) {
            return session;
        } else if (bearer == null) {
            throw new Problem(ProblemType.NOT_SIGNED_IN, "this request needs a session or an API key");
        } else if (AccessTokens.isToken(bearer)) {
            throw new Problem(ProblemType.NOT_SIGNED_IN, "the access token is expired, revoked or not for this edge")
                    .withRemedy("Request a new one with POST /v1/tokens.");
        }
        throw new Problem(ProblemType.NOT_SIGNED_IN, "the API key is unknown or revoked")
                .withRemedy("Check the key, or create a new one on the API keys page.");
    }
}
