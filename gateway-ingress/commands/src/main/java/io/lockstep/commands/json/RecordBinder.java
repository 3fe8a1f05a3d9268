package io.lockstep.commands.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds a flat JSON object to a record. It is stricter than a general mapper: it rejects unknown and duplicate fields, never coerces a
 * type, and passes numbers on as text so that no digit is lost. A component is optional if it is nullable or a primitive boolean.
 */
public final class RecordBinder {
    private static final int USUAL_MAX_LENGTH = 200;
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(4)
                    .maxStringLength(10_000)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private RecordBinder() {}

    /** @throws InvalidCommandException if the JSON is malformed, or does not fit the record */
    public static <T> T read(Class<T> type, byte[] json) {
        return read(type, fields(json), Map.of());
    }

    /**
     * Binds parsed fields.
     *
     * @param path values of {@link InPath} components; one that is not listed here is read from the fields
     * @throws InvalidCommandException if the fields do not fit the record
     */
    public static <T> T read(Class<T> type, Map<String, JsonField> fields, Map<String, String> path) {
        final RecordComponent[] components = type.getRecordComponents();
        final @Nullable Object[] values = new Object[components.length];
        final Set<String> known = new TreeSet<>();
        for (int i = 0; i < components.length; i++) {
            final String name = components[i].getName();
            final String inPath = components[i].isAnnotationPresent(InPath.class) ? path.get(name) : null;
            if (inPath == null) {
                known.add(name);
            }
            values[i] = value(
                    components[i], inPath == null ? fields.get(name) : new JsonField(JsonToken.VALUE_STRING, inPath));
        }
        rejectUnknown(fields.keySet(), known);
        return construct(type, components, values);
    }

    private static void rejectUnknown(Set<String> given, Set<String> known) {
        for (final String name : given) {
            if (!known.contains(name)) {
                final String choices =
                        known.isEmpty() ? "this request has none" : "the known fields are " + String.join(", ", known);
                throw new InvalidCommandException(Kind.UNKNOWN_FIELD, name, name + ": unknown field; " + choices, "");
            }
        }
    }

    /**
     * Parses a flat object. An empty input has no fields.
     *
     * @throws InvalidCommandException for any other JSON
     */
    public static Map<String, JsonField> fields(byte[] json) {
        final Map<String, JsonField> fields = new LinkedHashMap<>();
        if (json.length == 0) {
            return fields;
        }
        try (JsonParser parser = FACTORY.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw malformed("the body must be a JSON object");
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                final String name = parser.currentName();
                final JsonToken type = parser.nextToken();
                if (type.isStructStart()) {
                    throw invalid(
                            name,
                            "must be a single value, but is an array or object",
                            "Send a string, a number or a boolean.");
                }
                fields.put(name, new JsonField(type, parser.getText()));
            }
            if (parser.nextToken() != null) {
                throw malformed("the body has content after the JSON object");
            }
        } catch (IOException e) {
            throw malformed(syntaxError(e));
        }
        return fields;
    }

    /** Jackson's own message would quote the body, which may contain a password. */
    private static String syntaxError(IOException e) {
        final String rule = String.valueOf(e.getMessage()).startsWith("Duplicate")
                ? "the body has a duplicate field"
                : "the body is not valid JSON";
        return e instanceof JsonProcessingException json && json.getLocation() != null
                ? rule + " at line " + json.getLocation().getLineNr() + ", column "
                        + json.getLocation().getColumnNr()
                : rule;
    }

    /** Whether a request must contain the component. */
    public static boolean isRequired(RecordComponent component) {
        return component.getType() != boolean.class
                && !component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** The most characters that a string component accepts. */
    public static int maxLength(RecordComponent component) {
        final MaxLength given = component.getAnnotation(MaxLength.class);
        return given == null ? USUAL_MAX_LENGTH : given.value();
    }

    private static @Nullable Object value(RecordComponent component, @Nullable JsonField field) {
        final String name = component.getName();
        final Class<?> type = component.getType();
        if (field == null || field.isNull()) {
            if (isRequired(component)) {
                throw new InvalidCommandException(Kind.MISSING_FIELD, name, name + ": this field is required", "");
            }
            return type == boolean.class ? Boolean.FALSE : null;
        } else if (type == boolean.class || type == Boolean.class) {
            if (!field.type().isBoolean()) {
                throw invalid(
                        name, "must be a boolean, but is " + field.shown(), "Send true or false, without quotes.");
            }
            return field.type() == JsonToken.VALUE_TRUE;
        } else if (type == long.class) {
            if (!field.text().matches("[0-9]{1,18}")) {
                throw invalid(name, "must be a whole number, but is " + field.shown(), "Send the numeric ID.");
            }
            return Long.parseLong(field.text());
        }
        return type.isEnum() ? constant(name, type, field) : text(component, field);
    }

    private static String text(RecordComponent component, JsonField field) {
        final boolean isNumeric = component.isAnnotationPresent(Numeric.class);
        final boolean hasType = field.type() == JsonToken.VALUE_STRING
                || (isNumeric && field.type().isNumeric());
        final String expected = isNumeric ? "a number or a string" : "a string";
        if (!hasType || field.text().isEmpty() || field.text().length() > maxLength(component)) {
            // The value itself is left out, because it may be a password.
            final String actual = field.type() == JsonToken.VALUE_STRING
                    ? "has " + field.text().length()
                    : "is a " + (field.type().isBoolean() ? "boolean" : "number");
            throw invalid(
                    component.getName(),
                    "must be " + expected + " of 1 to " + maxLength(component) + " characters, but " + actual,
                    "Send a non-empty value in double quotes.");
        }
        return field.text();
    }

    private static Object constant(String name, Class<?> type, JsonField field) {
        final List<String> names = constantNames(type);
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(field.text())) {
                return type.getEnumConstants()[i];
            }
        }
        throw invalid(name, "must be one of " + names + ", but is " + field.shown(), "Use one of the listed values.");
    }

    /** The JSON spellings of an enum's constants, in their order. */
    public static List<String> constantNames(Class<?> type) {
        final List<String> names = new ArrayList<>();
        for (final Object constant : type.getEnumConstants()) {
            final String name = ((Enum<?>) constant).name();
            try {
                final JsonProperty renamed = type.getField(name).getAnnotation(JsonProperty.class);
                names.add(renamed == null ? name : renamed.value());
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException("internal error: cannot read the annotations of an enum constant", e);
            }
        }
        return names;
    }

    private static <T> T construct(Class<T> type, RecordComponent[] components, @Nullable Object[] values) {
        try {
            final Constructor<T> constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot construct " + type.getName(), e);
        }
    }

    private static InvalidCommandException malformed(String message) {
        return new InvalidCommandException(Kind.MALFORMED_JSON, null, message, "");
    }

    private static InvalidCommandException invalid(String field, String rule, String remedy) {
        return new InvalidCommandException(Kind.INVALID_VALUE, field, field + " " + rule, remedy);
    }
}
