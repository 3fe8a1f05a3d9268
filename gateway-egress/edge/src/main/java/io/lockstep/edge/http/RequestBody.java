package io.lockstep.edge.http;

import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.lockstep.edge.model.Scalar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request body, which is one flat JSON object, and its binding to a record. Unknown fields are rejected, because the client may rely
 * on them. Components of the record are {@link String}, {@link Scalar}, {@link Boolean} or enums.
 */
public final class RequestBody {
    private static final int MAX_TEXT_LENGTH = 200;
    private static final int MAX_SHOWN_LENGTH = 40;
    private static final Set<String> SECRETS = Set.of("password", "link");
    private static final ObjectMapper MAPPER = JsonMapper.builder(new JsonFactoryBuilder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(4)
                            .maxStringLength(10_000)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(DeserializationFeature.WRAP_EXCEPTIONS, DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .addModule(strictTypes())
            .build();

    private final byte[] bytes;
    private final JsonNode tree;

    private RequestBody(byte[] bytes, JsonNode tree) {
        this.bytes = bytes;
        this.tree = tree;
    }

    /**
     * An empty body counts as an object without fields.
     *
     * @throws Problem if the body is not a flat JSON object
     */
    public static RequestBody parse(byte[] body) {
        final byte[] bytes = body.length == 0 ? new byte[] {'{', '}'} : body;
        final JsonNode tree;
        try {
            tree = MAPPER.readTree(bytes);
        } catch (IOException | NumberFormatException e) {
            throw new Problem(ProblemType.MALFORMED_JSON, syntaxError(e));
        }
        if (!tree.isObject()) {
            throw new Problem(ProblemType.MALFORMED_JSON, "the body must be a JSON object");
        }
        for (final Map.Entry<String, JsonNode> field : tree.properties()) {
            if (field.getValue().isContainerNode()) {
                throw Problem.invalid(
                        field.getKey(),
                        "must be a single value, but is an array or object",
                        "Send a string, a number or a boolean.");
            }
        }
        return new RequestBody(bytes, tree);
    }

    private static String syntaxError(Exception e) {
        if (e instanceof MismatchedInputException) {
            return "the body has content after the JSON object";
        }
        final String rule = String.valueOf(e.getMessage()).startsWith("Duplicate")
                ? "the body has a duplicate field"
                : "the body is not valid JSON";
        return e instanceof JsonProcessingException json && json.getLocation() != null
                ? rule + " at line " + json.getLocation().getLineNr() + ", column "
                        + json.getLocation().getColumnNr()
                : rule;
    }

    /** @throws Problem if a field is missing, unknown or of the wrong type */
    public <T extends Record> T as(Class<T> type) {
        final Set<String> known = new TreeSet<>();
        for (final RecordComponent component : type.getRecordComponents()) {
            known.add(component.getName());
            if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)
                    && !tree.hasNonNull(component.getName())) {
                throw Problem.missing(component.getName());
            }
        }
        requireOnly(known);
        try {
            return MAPPER.readValue(bytes, type); // not from the tree, which has normalised the numbers
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws Problem if the body has any other field */
    public void requireOnly(Set<String> known) {
        for (final Map.Entry<String, JsonNode> field : tree.properties()) {
            if (!known.contains(field.getKey())) {
                throw Problem.of(
                        ProblemType.UNKNOWN_FIELD,
                        field.getKey(),
                        known.isEmpty()
                                ? "unknown field; this route has no fields"
                                : "unknown field; the known fields are " + String.join(", ", known));
            }
        }
    }

    /** Whether the field is present as an explicit null. */
    public boolean isNull(String name) {
        return tree.path(name).isNull();
    }

    /** All fields except secrets, for the audit log. */
    public String summary() {
        return tree.propertyStream()
                .filter(field -> !SECRETS.contains(field.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .map(field -> field.getKey() + "="
                        + shown(field.getValue().asText(), field.getValue().isTextual()))
                .collect(Collectors.joining(" "));
    }

    private static String shown(String text, boolean isString) {
        final String shortened = text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "…" : text;
        return isString ? '"' + shortened + '"' : shortened;
    }

    private static String shown(JsonParser value) throws IOException {
        return shown(value.getText(), value.hasToken(JsonToken.VALUE_STRING));
    }

    private interface ValueReader<T> {
        T read(JsonParser value) throws IOException;
    }

    /** Replaces Jackson's coercions and error messages. */
    private static SimpleModule strictTypes() {
        final SimpleModule module = new SimpleModule();
        module.setDeserializers(new SimpleDeserializers() {
            @Override
            public JsonDeserializer<?> findEnumDeserializer(
                    Class<?> type, DeserializationConfig config, BeanDescription bean) {
                return deserializer(value -> constant(value, type));
            }
        });
        return module.addDeserializer(String.class, deserializer(RequestBody::text))
                .addDeserializer(Boolean.class, deserializer(RequestBody::flag))
                .addDeserializer(Scalar.class, deserializer(RequestBody::scalar));
    }

    private static <T> JsonDeserializer<T> deserializer(ValueReader<T> reader) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser value, DeserializationContext context) throws IOException {
                return reader.read(value);
            }
        };
    }

    private static String text(JsonParser value) throws IOException {
        final String text = value.getText();
        if (!value.hasToken(JsonToken.VALUE_STRING) || text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw Problem.invalid(
                    value.currentName(),
                    "must be a string of 1 to " + MAX_TEXT_LENGTH + " characters"
                            + (SECRETS.contains(value.currentName()) ? "" : ", but is " + shown(value)),
                    "Send a non-empty value in double quotes.");
        }
        return text;
    }

    private static Scalar scalar(JsonParser value) throws IOException {
        final String text = value.getText();
        if (value.currentToken().isBoolean() || text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw Problem.invalid(
                    value.currentName(),
                    "must be a number or a string of 1 to " + MAX_TEXT_LENGTH + " characters, but is " + shown(value),
                    "Send a non-empty value, or omit the field.");
        }
        return new Scalar(text);
    }

    private static Boolean flag(JsonParser value) throws IOException {
        if (!value.currentToken().isBoolean()) {
            throw Problem.invalid(
                    value.currentName(),
                    "must be a boolean, but is " + shown(value),
                    "Send true or false, without quotes.");
        }
        return value.getBooleanValue();
    }

    private static Object constant(JsonParser value, Class<?> type) throws IOException {
        final String text = text(value);
        final List<String> names = new ArrayList<>();
        for (final Object constant : type.getEnumConstants()) {
            names.add(MAPPER.convertValue(constant, JsonNode.class).asText());
            if (names.getLast().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        throw Problem.invalid(
                value.currentName(),
                "must be one of " + names + ", but is " + shown(value),
                "Use one of the listed values.");
    }
}
