package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Validates responses and stream messages against the published openapi.json, which -Drewrite=true regenerates first. */
final class ApiSchemas {
    static final Path FILE = Path.of(System.getProperty("lockstep.root", "../.."), "ops", "docs", "openapi.json");

    private static final JsonNode DOCUMENT = read();
    private static final SchemaRegistry REGISTRY =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final Map<String, Schema> COMPILED = new ConcurrentHashMap<>();

    private ApiSchemas() {}

    private static String generate() throws IOException {
        try (Edge edge = PlayMain.edge(new PlayCell(1_700_000_000_000_000_000L, 1), 0)) {
            final Request request =
                    new Request("GET", "/v1", Map.of(), Map.of(), null, null, false, "127.0.0.1", 0, new byte[0]);
            return new String(edge.api().answer(request).body(), StandardCharsets.UTF_8) + "\n";
        }
    }

    private static JsonNode read() {
        try {
            if (Boolean.getBoolean("rewrite")) {
                Files.writeString(FILE, generate());
            }
            return Json.MAPPER.readTree(FILE.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<JsonNode> operations() {
        return DOCUMENT.get("paths")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .toList();
    }

    /** The stream's channels with fixed names. */
    static List<String> channels() {
        return DOCUMENT.at("/components/schemas/StreamMessage").findValuesAsText("const").stream()
                .distinct()
                .toList();
    }

    /** The operation that a request matches; a missing node if there is none. */
    static JsonNode operation(HttpRequest request) {
        return DOCUMENT.get("paths")
                .propertyStream()
                .filter(path -> request.uri().getRawPath().matches(path.getKey().replaceAll("\\{[a-z]+}", "[^/]*")))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Json.MAPPER.missingNode())
                .path(request.method().toLowerCase(Locale.ROOT));
    }

    static void validate(HttpResponse<String> response) {

        final JsonNode operation = operation(response.request());
        if (response.statusCode() >= 400) {
            validate(component("Problem"), response.body());
        } else if (!operation.isMissingNode()
                && !response.request().uri().getPath().equals("/v1")) {
            final JsonNode documented = operation.path("responses").path(Integer.toString(response.statusCode()));
            assertThat(documented.isObject()).as("%s is documented", response).isTrue();
            final String type =
                    response.headers().firstValue("Content-Type").orElse("").split(";", -1)[0];
            assertThat(documented.path("content").has(type))
                    .as("content of %s", response)
                    .isEqualTo(!response.body().isEmpty());
            if (!response.body().isEmpty() && type.equals(Response.JSON)) {
                validate(documented.path("content").path(type).get("schema"), response.body());
            }
        }
    }

    static void validateStreamMessage(String message) {
        validate(component("StreamMessage"), message);
    }

    static JsonNode component(String name) {
        return Json.MAPPER.createObjectNode().put("$ref", "#/components/schemas/" + name);
    }

    static void validate(JsonNode schema, String json) {
        final Schema compiled = COMPILED.computeIfAbsent(schema.toString(), _ -> {
            final ObjectNode root = schema.deepCopy();
            return REGISTRY.getSchema(root.<JsonNode>set("components", DOCUMENT.get("components")));
        });
        try {
            assertThat(compiled.validate(Json.MAPPER.readTree(json)))
                    .as("violations of %s by %s", schema, json)
                    .isEmpty();
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }
}
