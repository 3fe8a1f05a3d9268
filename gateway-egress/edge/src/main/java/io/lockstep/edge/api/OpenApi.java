package io.lockstep.edge.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import io.lockstep.codecs.Release;
import io.lockstep.edge.view.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The API's description in the form of OpenAPI 3.1, made of the routes themselves. */
final class OpenApi {
    private static final String BODY = "application/json";

    private static final String COMPONENTS = """
{
    "securitySchemes" : { "apiKey" : { "type" : "http", "scheme" : "bearer" } },
    "schemas" : {
      "Problem" : {
        "type" : "object",
        "required" : [ "type", "title", "status", "detail", "instance", "remedy" ],
        "properties" : {
          "type" : { "type" : "string" },
          "title" : { "type" : "string" },
          "status" : { "type" : "integer" },
          "detail" : { "type" : "string" },
          "instance" : { "type" : "string" },
          "reason" : { "type" : "string" },
          "field" : { "type" : "string" },
          "remedy" : { "type" : "string" }
        }
      }
    }
  }""";

    private OpenApi() {}

    static byte[] of(List<Route> routes) {
        final Map<String, List<Route>> byPath = new LinkedHashMap<>();
        routes.forEach(route ->
                byPath.computeIfAbsent(route.path(), path -> new ArrayList<>()).add(route));
        return Json.bytes(json -> {
            json.setPrettyPrinter(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));
            json.writeStartObject();
            json.writeStringField("openapi", "3.1.0");
            json.writeObjectFieldStart("info");
            json.writeStringField("title", "Lockstep");
            json.writeStringField("version", Release.VERSION);
            json.writeEndObject();
            json.writeFieldName("components");
            json.writeRawValue(COMPONENTS);
            json.writeObjectFieldStart("paths");
            for (final Map.Entry<String, List<Route>> path : byPath.entrySet()) {
                json.writeObjectFieldStart(path.getKey());
                for (final Route route : path.getValue()) {
                    operation(json, route);
                }
                json.writeEndObject();
            }
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    private static void operation(JsonGenerator json, Route route) throws IOException {
        json.writeObjectFieldStart(route.method().toLowerCase(Locale.ROOT));
        json.writeStringField("operationId", operationId(route));
        json.writeStringField("summary", route.summary());
        if (route.scope() != null) {
            json.writeStringField("x-right", route.scope().text());
            json.writeFieldName("security");
            json.writeRawValue("[ { \"apiKey\" : [ ] } ]");
        }
        final boolean isKeyed = !route.method().equals("GET") && route.scope() != null;
        if (isKeyed || !route.parameters().isEmpty() || route.path().contains("{")) {
            json.writeArrayFieldStart("parameters");
            for (final String part : Route.parts(route.path())) {
                if (part.startsWith("{")) {
                    parameter(json, part.substring(1, part.length() - 1), "path");
                }
            }
            for (final String name : route.parameters()) {
                parameter(json, name, "query");
            }
            if (isKeyed) {
                parameter(json, "Idempotency-Key", "header");
            }
            json.writeEndArray();
        }
        if (!route.fields().isEmpty()) {
            body(json, route.fields());
        }
        json.writeObjectFieldStart("responses");
        json.writeObjectFieldStart("2XX");
        json.writeStringField("description", "Success");
        if (!route.method().equals("DELETE") || route.path().startsWith("/v1/orders")) {
            content(
                    json,
                    route.path().endsWith(".csv") ? "text/csv" : BODY,
                    route.path().endsWith(".csv")
                            ? "{ \"type\" : \"string\" }"
                            : "{ \"type\" : \"object\", \"additionalProperties\" : true }");
        }
        json.writeEndObject();
        json.writeObjectFieldStart("default");
        json.writeStringField("description", "An RFC 9457 problem");
        content(json, "application/problem+json", "{ \"$ref\" : \"#/components/schemas/Problem\" }");
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
    }

    /** The method and the path in camel case: getOrdersByOrder. */
    private static String operationId(Route route) {
        final StringBuilder id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        for (final String word :
                route.path().substring("/v1".length()).replace("{", "by-").split("[^a-z]+", -1)) {
            id.append(word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return id.toString();
    }

    private static void content(JsonGenerator json, String type, String schema) throws IOException {
        json.writeFieldName("content");
        json.writeRawValue("{ \"" + type + "\" : { \"schema\" : " + schema + " } }");
    }

    private static void parameter(JsonGenerator json, String name, String in) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", name);
        json.writeStringField("in", in);
        if (in.equals("path")) {
            json.writeBooleanField("required", true);
        }
        schema(json, "string");
        json.writeEndObject();
    }

    private static void schema(JsonGenerator json, String type) throws IOException {
        json.writeObjectFieldStart("schema");
        json.writeStringField("type", type);
        json.writeEndObject();
    }

    private static void body(JsonGenerator json, List<Field> fields) throws IOException {
        json.writeObjectFieldStart("requestBody");
        json.writeObjectFieldStart("content");
        json.writeObjectFieldStart(BODY);
        json.writeObjectFieldStart("schema");
        json.writeStringField("type", "object");
        json.writeBooleanField("additionalProperties", false);
        json.writeArrayFieldStart("required");
        for (final Field field : fields) {
            if (field.isNeeded()) {
                json.writeString(field.name());
            }
        }
        json.writeEndArray();
        json.writeObjectFieldStart("properties");
        for (final Field field : fields) {
            json.writeObjectFieldStart(field.name());
            json.writeStringField("type", field.type().equals("decimal") ? "string" : field.type());
            if (field.type().equals("decimal")) {
                json.writeStringField("pattern", "^[0-9]+(\\.[0-9]+)?$");
            }
            json.writeStringField("description", field.meaning());
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
    }
}
