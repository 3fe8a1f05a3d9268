package io.lockstep.edge.api;

import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the route of a request, and lets pass who may use it. */
public final class Api {
    static final String SIGN_IN = "POST /v1/session";

    /** Asked at every key that somebody presses in the ticket; and what {@link SignInRoutes} writes down itself. */
    private static final Set<String> NOT_TO_AUDIT = Set.of("POST /v1/order-checks", SIGN_IN);

    /** What waits for a second person, or may be carried out or not. */
    private static final int ACCEPTED = 202;

    private final List<Route> routes = new ArrayList<>();
    private final SignIn signIn;
    private final Audit audit;

    public Api(SignIn signIn, Audit audit, List<Route> routes) {
        this.signIn = signIn;
        this.audit = audit;
        this.routes.add(Route.get("/v1", null, "Get the OpenAPI description", call -> Answer.json(description())));
        this.routes.addAll(routes);
    }

    /** All that can be asked for. */
    public List<Route> routes() {
        return routes;
    }

    /** All routes, in the form of OpenAPI. */
    byte[] description() {
        return OpenApi.of(routes);
    }

    /** @throws Problem where there is no such route, or it is not open to whoever asks */
    public Answer answer(Request request) {
        final List<String> parts = Route.parts(request.path());
        final TreeSet<String> methods = new TreeSet<>();
        for (final Route route : routes) {
            final Map<String, String> places = route.match(parts);
            if (places != null && route.method().equals(request.method())) {
                return answer(route, request, places);
            } else if (places != null) {
                methods.add(route.method());
            }
        }
        if (methods.isEmpty()) {
            throw new Problem(Trouble.NOT_FOUND, "the route " + request.path() + " does not exist");
        }
        return new Problem(Trouble.WRONG_METHOD, request.path() + " supports only " + String.join(", ", methods))
                .answer(request.path())
                .with("Allow", String.join(", ", methods));
    }

    private Answer answer(Route route, Request request, Map<String, String> places) {
        final Session session = session(request);
        final String who = session == null ? Audit.NOBODY : session.person().name();
        final String what = request.method() + " " + request.path();
        final boolean isDeed = !request.method().equals("GET") && !NOT_TO_AUDIT.contains(what);
        try {
            final Answer answer = answer(route, request, places, session);
            if (isDeed) {
                audit.add(
                        who,
                        request.from(),
                        what,
                        answer.status() == ACCEPTED ? "pending" : "done",
                        details(route, request));
            }
            return answer;
        } catch (Problem e) {
            final String why = String.valueOf(e.getMessage());
            if (isDeed && session == null) {
                audit.addStranger(request.from(), what, why);
            } else if (isDeed || e.trouble() == Trouble.NOT_ALLOWED) {
                audit.add(who, request.from(), what, why);
            }
            throw e;
        }
    }

    /** The API key and the fields of a command that was accepted, so that it has no unknown fields. */
    private static String details(Route route, Request request) {
        final boolean hasFields = !route.fields().isEmpty();
        final String fields = hasFields ? Fields.parse(request.body()).summary() : "";
        return (request.keyName().isEmpty() ? fields : fields + " (API key " + request.keyName() + ")").strip();
    }

    private static Answer answer(Route route, Request request, Map<String, String> places, @Nullable Session session) {
        if (route.scope() != null) {
            check(request, session, route.scope());
        }
        for (final String name : request.query().keySet()) {
            if (!route.parameters().contains(name)) {
                throw Problem.of(
                        Trouble.UNKNOWN_FIELD,
                        name,
                        route.parameters().isEmpty()
                                ? "this route has no query parameters"
                                : "unknown query parameter; the known ones are "
                                        + route.parameters().stream().sorted().collect(Collectors.joining(", ")));
            }
        }
        return route.handler().answer(new Call(request, places, session));
    }

    /** Whoever asks; null where nobody is known by what was sent. */
    public @Nullable Session session(Request request) {
        if (request.key() != null) {
            return signIn.ofKey(request.key());
        }
        return request.token() == null ? null : signIn.find(request.token());
    }

    /** @throws Problem if the caller is not authenticated or lacks the right */
    public static void check(Request request, @Nullable Session session, Scope scope) {
        if (session == null && request.key() != null) {
            throw new Problem(Trouble.NOT_SIGNED_IN, "the API key is unknown or revoked")
                    .withRemedy("Check the key, or create a new one on the API keys page.");
        } else if (session == null) {
            throw new Problem(Trouble.NOT_SIGNED_IN, "this request needs a session or an API key");
        } else if (!session.may(scope)) {
            final String holder = request.key() == null ? session.person().name() : "the API key " + request.keyName();
            final Problem problem = new Problem(
                    Trouble.NOT_ALLOWED,
                    "this needs the right \"" + scope.text() + "\", but " + holder + " has only "
                            + session.scopes().stream()
                                    .map(Scope::text)
                                    .sorted()
                                    .toList());
            throw request.key() == null
                    ? problem
                    : problem.withRemedy("Create an API key with this right, as a user who has it.");
        }
    }
}
