package io.lockstep.edge.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.RequestBody;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.Scope;
import io.lockstep.process.deployment.FirmDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Finds the cell of a request: by the query parameter {@code cell}, or else by the shard, account or strategy that it names. A halt that
 * names nothing goes to all cells.
 */
public final class CellRouter {
    static final String PARAMETER = "cell";

    private static final String REMEDY = "Add the query parameter cell. GET /v1/cells lists the cells.";

    private final FirmDirectory directory;
    private final SequencedMap<String, Api> apis;
    private final List<Route> shared;
    private final AccessControl access;

    /** @param shared the routes that concern no particular cell */
    public CellRouter(
            FirmDirectory directory, SequencedMap<String, Api> apis, List<Route> shared, AccessControl access) {
        this.directory = directory;
        this.apis = apis;
        this.shared = shared;
        this.access = access;
    }

    public Api first() {
        return apis.firstEntry().getValue();
    }

    public Response answer(Request request) {
        final Request plain = request.without(PARAMETER);
        final Route route = first().find(plain);
        if (route != null && route.path().equals(SignalRoutes.PATH)) {
            return apis.getOrDefault(request.query().get(PARAMETER), first()).answer(plain);
        }
        // Without credentials, the response must not reveal the cells.
        if (route == null || route.scope() == null || shared.contains(route) || access.session(request) == null) {
            return first().answer(plain);
        } else if (apis.size() == 1 || request.query().containsKey(PARAMETER)) {
            return api(cellOf(request)).answer(plain);
        }
        final Map<String, String> fields = new HashMap<>(
                route.hasJsonBody() ? RequestBody.parse(request.body()).texts() : request.query());
        fields.putAll(Objects.requireNonNull(route.match(Route.segments(request.path()))));
        if (route.body() == HaltTrading.class && Set.of("flatten").containsAll(fields.keySet())) {
            AccessControl.check(request, access.session(request), route);
            if (RequestBody.parse(request.body())
                    .as(HaltTrading.class, Map.of())
                    .flatten()) {
                AccessControl.check(request, access.session(request), Scope.TRADE);
            }
            return haltAll(plain);
        } else if (route.body() == HaltEntries.class && fields.isEmpty()) {
            AccessControl.check(request, access.session(request), route);
            return haltAll(plain);
        }
        return api(route(fields).orElseGet(() -> cellOf(request))).answer(plain);
    }

    private Optional<String> route(Map<String, String> fields) {
        try {
            return directory.route(fields.get("shard"), fields.get("account"), fields.get("strategy"));
        } catch (IllegalArgumentException e) {
            throw Problem.invalid(PARAMETER, "is needed, because " + e.getMessage(), REMEDY);
        }
    }

    /** @throws Problem unless the request names a cell, or there is only one */
    public String cellOf(Request request) {
        final String name = request.query().get(PARAMETER);
        if (name == null && apis.size() > 1) {
            throw Problem.missing(PARAMETER).withRemedy(REMEDY);
        } else if (name != null && !apis.containsKey(name)) {
            throw Problem.invalid(PARAMETER, "must be one of " + apis.keySet() + ", but is \"" + name + "\"", REMEDY);
        }
        return name == null ? apis.firstEntry().getKey() : name;
    }

    private Api api(String cell) {
        return Objects.requireNonNull(apis.get(cell));
    }

    /** At the same time, so that a cell that does not respond delays no other. */
    private Response haltAll(Request request) {
        final Map<String, Response> confirmed = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            apis.forEach((name, api) -> threads.submit(() -> {
                final Response response = api.answer(request);
                return response.status() == 200 ? confirmed.put(name, response) : null;
            }));
        }
        final List<String> unconfirmed = apis.keySet().stream()
                .filter(name -> !confirmed.containsKey(name))
                .toList();
        if (!unconfirmed.isEmpty()) {
            throw new Problem(
                            ProblemType.NOT_READY,
                            "trading is halted in " + confirmed.size() + " of " + apis.size()
                                    + " cells, and NOT CONFIRMED in " + String.join(", ", unconfirmed))
                    .withRemedy("Repeat the request, and run lockstep kill on the machines of those cells' gateways.");
        }
        return merge(apis.keySet().stream()
                .map(name -> Objects.requireNonNull(confirmed.get(name)))
                .toList());
    }

    /** The first cell's response, with the open positions and warnings of all. */
    private static Response merge(List<Response> responses) {
        final Response first = responses.getFirst();
        try {
            final ObjectNode body = (ObjectNode) Json.MAPPER.readTree(first.body());
            for (final Response response : responses.subList(1, responses.size())) {
                final JsonNode other = Json.MAPPER.readTree(response.body());
                other.path("openPositions")
                        .forEach(position ->
                                body.withArrayProperty("openPositions").add(position));
                if (other.has("warning")) {
                    body.put(
                            "warning",
                            (body.path("warning").asText() + " "
                                            + other.path("warning").asText())
                                    .strip());
                }
            }
            return new Response(first.status(), first.type(), Json.bytes(body), first.headers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
