package io.lockstep.edge;

import io.lockstep.codecs.FileErrors;
import io.lockstep.edge.api.AccessControl;
import io.lockstep.edge.api.CredentialRoutes;
import io.lockstep.edge.api.Route;
import io.lockstep.edge.api.SecondFactorRoutes;
import io.lockstep.edge.api.SignInRoutes;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.oidc.OidcSettings;
import io.lockstep.edge.oidc.RoleRule;
import io.lockstep.edge.oidc.SingleSignOn;
import io.lockstep.edge.people.AccessTokens;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.LocalKey;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.people.SigningKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Assembles the edge's authentication, and serves its paths outside the API: the JWKS and the pages of single sign-on. */
final class Identity {
    private static final String JWKS = "/.well-known/jwks.json";

    private final SignIn signIn;
    private final AccessTokens tokens;
    private final @Nullable SingleSignOn singleSignOn;
    private final List<Route> routes;

    /**
     * @param principals the operators under which commands can be logged
     * @param publicUrl is called only after the edge has started
     * @throws IOException if the settings name an unusable file or principal
     */
    Identity(EdgeConfig config, People people, Audit audit, List<String> principals, Supplier<String> publicUrl)
            throws IOException {
        final Path file = config.people();
        final OidcSettings oidc = config.identity().oidc();
        for (final RoleRule rule : oidc == null ? List.<RoleRule>of() : oidc.rules()) {
            if (rule.principal() != null && !principals.contains(rule.principal())) {
                throw new IOException("oidc.roles names the principal \"" + rule.principal()
                        + "\", which is not an operator in the principals file: use one of " + principals);
            }
        }
        if (oidc != null) {
            people.expireRolesAfter(oidc.roleLifetime(), InstantSource.system());
        }
        signIn = new SignIn(people);
        if (file != null && config.deployment() != null) {
            installLocalKeys(file, signIn);
        }
        final SigningKey key =
                new SigningKey(file == null ? null : file.resolveSibling(file.getFileName() + "-signing-key.json"));
        tokens = new AccessTokens(signIn, key, publicUrl, config.identity().tokenLifetime());
        singleSignOn = oidc == null ? null : new SingleSignOn(oidc, people, signIn, audit, publicUrl);
        final Supplier<SignInRoutes.SignInOptions> options = () -> new SignInRoutes.SignInOptions(
                oidc == null ? null : new SignInRoutes.Provider(oidc.label(), publicUrl.get() + SingleSignOn.START));
        final boolean usesTls =
                config.certificate() != null || config.identity().publicUrl().startsWith("https:");
        routes = Stream.of(
                        new SignInRoutes(signIn, people, audit, usesTls, options).routes(),
                        new CredentialRoutes(signIn, people, tokens).routes(),
                        new SecondFactorRoutes(signIn, people, publicUrl).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static void installLocalKeys(Path people, SignIn signIn) {
        try {
            for (final LocalKey key : LocalKey.values()) {
                key.install(people, signIn);
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(Identity.class).warn("lockstep bot will need an API key: {}", FileErrors.text(e));
        }
    }

    SignIn signIn() {
        return signIn;
    }

    AccessControl access() {
        return new AccessControl(signIn, tokens);
    }

    List<Route> routes() {
        return routes;
    }

    /** Handles a request outside the API. */
    Response answer(Request request) {
        final boolean isSingleSignOn =
                List.of(SingleSignOn.START, SingleSignOn.CALLBACK).contains(request.path());
        if (!isSingleSignOn && !request.path().equals(JWKS)) {
            throw new Problem(ProblemType.NOT_FOUND, "the page does not exist");
        } else if (!request.method().equals("GET")) {
            throw new Problem(ProblemType.WRONG_METHOD, request.path() + " supports only GET")
                    .withHeader("Allow", "GET, HEAD");
        } else if (!isSingleSignOn) {
            return new Response(
                    200,
                    Response.JSON,
                    tokens.jwks().getBytes(StandardCharsets.UTF_8),
                    Map.of("Cache-Control", "max-age=300"));
        } else if (singleSignOn == null) {
            throw new Problem(ProblemType.NOT_FOUND, "single sign-on is off")
                    .withRemedy("Set oidc.issuer in the edge's settings.");
        }
        return singleSignOn.answer(request);
    }
}
