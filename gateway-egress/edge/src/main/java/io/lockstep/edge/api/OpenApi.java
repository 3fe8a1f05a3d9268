package io.lockstep.edge.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.codecs.Release;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.ProblemDetails;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.stream.Messages;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Section;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Generates the OpenAPI 3.1 description from the routes and their records. */
final class OpenApi {
    private static final String REF = "#/" + Schemas.LOCATION + "/";
    private static final Set<String> NUMERIC_PATH_PARAMETERS = Set.of("order", "change");

    private final ObjectNode document = Json.MAPPER.createObjectNode();
    private final Schemas schemas = new Schemas();

    private OpenApi() {}

    static byte[] of(List<Route> routes, Collection<Section<?>> sections) {
        final OpenApi api = new OpenApi();
        api.header();
        routes.forEach(api::operation);
        api.stream();
        api.components(sections, routes);
        try {
            return Json.MAPPER
                    .writer(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
                    .writeValueAsBytes(api.document);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void header() {
        document.put("openapi", "3.1.0");
        document.putObject("info").put("title", "Lockstep").put("version", Release.VERSION);
        document.putArray("servers").addObject().put("url", "/");
    }

    private void components(Collection<Section<?>> sections, List<Route> routes) {
        final ObjectNode message = streamMessage(sections);
        final ObjectNode components = document.putObject("components");
        final ObjectNode schemes = components.putObject("securitySchemes");
        schemes.putObject("apiKey")
                .put("type", "http")
                .put("scheme", "bearer")
                .put("description", "An API key, or a JWT from POST /v1/tokens");
        schemes.putObject("session")
                .put("type", "apiKey")
                .put("in", "cookie")
                .put("name", Request.cookie(20_130))
                .put("description", "Set by POST /v1/session. The name ends with the edge's port");
        final ObjectNode problem =
                components.putObject("responses").putObject("Problem").put("description", "An error");
        content(problem, "application/problem+json", ProblemDetails.class);
        final ObjectNode all = schemas.components();
        for (final Route route : routes) {
            if (route.hasJsonBody()) {
                final String name = operationOf(route)
                        .at("/requestBody/content/application~1json/schema/$ref")
                        .asText();
                all.withObjectProperty(name.substring(REF.length())).put("additionalProperties", false);
            }
        }
        components.set("schemas", all.set("StreamMessage", message));
    }

    private ObjectNode operationOf(Route route) {
        return operationOf(route.method(), route.path());
    }

    private ObjectNode operationOf(String method, String path) {
        return document.withObjectProperty("paths")
                .withObjectProperty(path)
                .withObjectProperty(method.toLowerCase(Locale.ROOT));
    }

    private ObjectNode begin(String method, String path, String summary, @Nullable Scope right) {
        final ObjectNode operation = operationOf(method, path)
                .put("operationId", operationId(method, path))
                .put("summary", summary);
        final ArrayNode security = operation.putArray("security");
        if (right == null) {
            security.addObject(); // authentication is optional
        } else {
            operation.put("x-right", right.text());
        }
        security.addObject().putArray("apiKey");
        security.addObject().putArray("session");
        return operation;
    }

    private void operation(Route route) {
        final ObjectNode operation = begin(route.method(), route.path(), route.summary(), route.scope());
        for (final String segment : Route.segments(route.path())) {
            if (segment.startsWith("{")) {
                final String name = segment.substring(1, segment.length() - 1);
                parameter(operation, name, "path", NUMERIC_PATH_PARAMETERS.contains(name) ? long.class : String.class)
                        .put("required", true);
            }
        }
        for (final QueryParameter each : route.query()) {
            parameter(operation, each.name(), "query", each.type()).put("description", each.description());
        }
        if (route.scope() != null) {
            parameter(operation, CellRouter.PARAMETER, "query", String.class)
                    .put("description", "With several cells: the one to use");
        }
        final Route.Success success = route.success();
        if (!route.method().equals("GET") && success.type() == CommandResult.class) {
            parameter(operation, "Idempotency-Key", "header", String.class)
                    .put("description", "A command that is repeated with the same key is executed at most once");
            parameter(operation, Request.NEW_KEY, "header", Boolean.class)
                    .put(
                            "description",
                            "The key was generated for this request, so the edge need not wait for its history");
        }
        if (route.body() == Route.Zip.class) {
            content(operation.putObject("requestBody").put("required", true), Route.Zip.TYPE, String.class);
        } else if (route.body() != null) {
            content(operation.putObject("requestBody").put("required", true), Response.JSON, route.body());
        }
        for (final int status : success.statuses()) {
            final ObjectNode response = response(operation, status);
            if (success.type() != null) {
                content(response, success.mediaType(), success.type());
            }
        }
        problems(operation);
    }

    /** OpenAPI has no notation for WebSocket messages, so an extension refers to their schemas. */
    private void stream() {
        final ObjectNode operation = begin("GET", "/v1/stream", "Open the WebSocket stream", Scope.READ)
                .put(
                        "description",
                        "The client sends StreamRequest and receives StreamMessage, each as one text frame.");
        final ObjectNode messages = operation.putObject("x-messages");
        messages.set("send", schemas.of(Messages.Subscription.class));
        messages.putObject("receive").put("$ref", REF + "StreamMessage");
        response(operation, 101);
        problems(operation);
    }

    private ObjectNode streamMessage(Collection<Section<?>> sections) {
        final ObjectNode message =
                Json.MAPPER.createObjectNode().put("description", "A message from the WebSocket stream");
        final ArrayNode choices = message.putArray("oneOf");
        for (final Channel channel : Channel.values()) {
            choice(choices, Schemas.generic(Messages.Snapshot.class, channel.type()))
                    .put("const", channel.text());
            choice(choices, Schemas.generic(Messages.Batch.class, channel.type()))
                    .put("const", channel.text());
        }
        for (final Section<?> section : sections) {
            if (Channel.find(section.name()) == null) { // an event channel hides a section of the same name
                choice(
                                choices,
                                Schemas.generic(
                                        Messages.Update.class, section.type().getType()))
                        .put("const", section.name());
            }
        }
        choice(choices, Messages.BookUpdate.class).put("pattern", "^book/[0-9]+$");
        choice(choices, Messages.Heartbeat.class).put("const", "heartbeat");
        choices.add(schemas.of(ProblemDetails.class));
        return message;
    }

    /** Adds a kind of message, and returns the schema of its field {@code channel}. */
    private ObjectNode choice(ArrayNode choices, Type type) {
        final ObjectNode channel = choices.addObject()
                .putArray("allOf")
                .add(schemas.of(type))
                .addObject()
                .put("type", "object");
        channel.putArray("required").add("channel");
        return channel.putObject("properties").putObject("channel").put("type", "string");
    }

    /** The method and the path in camel case: getOrdersByOrder. */
    private static String operationId(String method, String path) {
        final StringBuilder id = new StringBuilder(method.toLowerCase(Locale.ROOT));
        for (final String word :
                path.substring("/v1".length()).replace("{", "by-").split("[^a-z]+", -1)) {
            id.append(word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return id.toString();
    }

    private ObjectNode parameter(ObjectNode operation, String name, String in, Type type) {
        final ObjectNode parameter = operation
                .withArrayProperty("parameters")
                .addObject()
                .put("name", name)
                .put("in", in);
        return parameter.set("schema", schemas.of(type));
    }

    private static ObjectNode response(ObjectNode operation, int status) {
        return operation
                .withObjectProperty("responses")
                .putObject(Integer.toString(status))
                .put("description", HttpResponseStatus.valueOf(status).reasonPhrase());
    }

    private static void problems(ObjectNode operation) {
        operation.withObjectProperty("responses").putObject("default").put("$ref", "#/components/responses/Problem");
    }

    private void content(ObjectNode owner, String mediaType, Type type) {
        owner.putObject("content").putObject(mediaType).set("schema", schemas.of(type));
    }
}
