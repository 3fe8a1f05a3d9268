package io.lockstep.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The {@code /v1} API only grows. The edge's tests check that its responses match the OpenAPI document. */
final class ApiTest {
    private final JsonNode document = new ObjectMapper().readTree(new File("../docs/openapi.json"));
    private final Set<String> items = new TreeSet<>();
    private final Set<String> requestSchemas = new HashSet<>();

    ApiTest() throws IOException {}

    @Test
    void shouldKeepRoutesParametersAndFields() throws IOException {
        document.path("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, operation) -> addRoute(method + " " + path, operation)));
        document.at("/components/schemas").forEachEntry(this::addSchema);
        new ReleasedList("api").check(items);
    }

    private void addRoute(String route, JsonNode operation) {
        items.add(route);
        items.add(route + " with the right " + operation.path("x-right").asText("none"));
        for (JsonNode parameter : operation.path("parameters")) {
            final String name = parameter.path("name").asText();
            addType(route + " " + parameter.path("in").asText() + " " + name, parameter.path("schema"));
            if (parameter.path("required").asBoolean()) {
                items.add(route + " needs " + name);
            }
        }
        markRequestSchemas(operation.path("requestBody"));
        addContent(route + " body", operation.path("requestBody"));
        operation.path("responses").forEachEntry((status, response) -> addContent(route + " " + status, response));
    }

    private void markRequestSchemas(JsonNode node) {
        for (String reference : node.findValuesAsText("$ref")) {
            if (requestSchemas.add(nameOf(reference))) {
                markRequestSchemas(document.at(reference.substring(1)));
            }
        }
    }

    private void addContent(String name, JsonNode message) {
        message.path("content").forEachEntry((type, content) -> addType(name + " " + type, content.path("schema")));
    }

    /** A required field is a demand in a request, and a promise in a response. */
    private void addSchema(String name, JsonNode schema) {
        items.add(name);
        addType(name, schema);
        final String verb = requestSchemas.contains(name) ? " needs " : " always has ";
        schema.path("required").forEach(field -> items.add(name + verb + field.asText()));
    }

    private void addType(String name, JsonNode schema) {
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "$ref" -> items.add(name + ": " + nameOf(value.asText()));
                case "type", "enum", "const" -> {
                    final Iterable<JsonNode> alternatives = value.isArray() ? value : Set.of(value);
                    alternatives.forEach(each -> items.add(name + ": " + each.asText()));
                }
                case "properties" -> value.forEachEntry((field, type) -> addType(name + "." + field, type));
                case "items", "additionalProperties" -> addType(name + "[]", value);
                case "anyOf", "oneOf", "allOf" -> value.forEach(each -> addType(name, each));
                default -> {}
            }
        });
    }

    private static String nameOf(String reference) {
        return reference.substring(reference.lastIndexOf('/') + 1);
    }
}
