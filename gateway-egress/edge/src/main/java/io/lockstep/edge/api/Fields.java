package io.lockstep.edge.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request body, which is one flat JSON object. A handler reads each field by name and then calls {@link #end},
 * which rejects fields that were not read, because the client may rely on them.
 */
public final class Fields {
    private static final int LONGEST = 200;
    private static final Set<String> SECRETS = Set.of("password", "link");
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(4)
                    .maxStringLength(10_000)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private record Value(JsonToken type, String text) {}

    private final Map<String, Value> values = new HashMap<>();
    private final Set<String> asked = new HashSet<>();

    private Fields() {}

    /** An empty body has no fields. @throws Problem for what is no flat object */
    public static Fields parse(byte[] body) {
        final Fields fields = new Fields();
        if (body.length == 0) {
            return fields;
        }
        try (JsonParser parser = FACTORY.createParser(body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new Problem(ProblemType.MALFORMED_JSON, "the body must be a JSON object");
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                final String name = parser.currentName();
                final JsonToken type = parser.nextToken();
                if (type.isStructStart()) {
                    throw Problem.invalid(
                            name,
                            "must be a single value, but is an array or object",
                            "Send a string, a number or a boolean.");
                }
                fields.values.put(name, new Value(type, parser.getText()));
            }
            if (parser.nextToken() != null) {
                throw new Problem(ProblemType.MALFORMED_JSON, "the body has content after the JSON object");
            }
        } catch (IOException e) {
            throw new Problem(ProblemType.MALFORMED_JSON, syntaxError(e));
        }
        return fields;
    }

    private static String syntaxError(IOException e) {
        final String rule = String.valueOf(e.getMessage()).startsWith("Duplicate")
                ? "the body has a duplicate field"
                : "the body is not valid JSON";
        return e instanceof JsonProcessingException json && json.getLocation() != null
                ? rule + " at line " + json.getLocation().getLineNr() + ", column "
                        + json.getLocation().getColumnNr()
                : rule;
    }

    /** Null where it is missing or null. */
    private @Nullable Value find(String name) {
        asked.add(name);
        final Value value = values.get(name);
        return value == null || value.type() == JsonToken.VALUE_NULL ? null : value;
    }

    /** Text; null where it is not given. */
    public @Nullable String optional(String name) {
        final Value value = find(name);
        if (value == null) {
            return null;
        }
        if (value.type() != JsonToken.VALUE_STRING
                || value.text().isEmpty()
                || value.text().length() > LONGEST) {
            throw Problem.invalid(
                    name,
                    "must be a string of 1 to " + LONGEST + " characters"
                            + (SECRETS.contains(name) ? "" : ", but is " + shown(value)),
                    "Send a non-empty value in double quotes.");
        }
        return value.text();
    }

    /** A string or a number, as text; null if it is absent. */
    public @Nullable String optionalScalar(String name) {
        final Value value = find(name);
        return value != null && value.type().isNumeric() ? value.text() : optional(name);
    }

    /** A required string or number, as text. */
    public String scalar(String name) {
        return given(name, optionalScalar(name));
    }

    /**
     * A required value with or without a unit.
     *
     * @param label names the value in an error
     */
    long value(String name, String label, Unit unit, long min, long max) {
        try {
            return unit.parse(label, scalar(name), min, max);
        } catch (IllegalArgumentException e) {
            throw Problem.invalid(name, e, "Send " + unit.description() + " within the allowed range.");
        }
    }

    /** Whether the field is present and not null. */
    boolean has(String name) {
        return find(name) != null;
    }

    /** Whether the field is present as an explicit null. */
    boolean isNull(String name) {
        return values.containsKey(name) && !has(name);
    }

    /** Text that must be given. */
    public String text(String name) {
        return given(name, optional(name));
    }

    private static <T> T given(String name, @Nullable T value) {
        if (value == null) {
            throw Problem.of(ProblemType.MISSING_FIELD, name, "this field is required");
        }
        return value;
    }

    /** False where it is not given. */
    boolean flag(String name) {
        final Value value = find(name);
        if (value != null && !value.type().isBoolean()) {
            throw Problem.invalid(
                    name, "must be a boolean, but is " + shown(value), "Send true or false, without quotes.");
        }
        return value != null && value.type() == JsonToken.VALUE_TRUE;
    }

    /** One of the names of a list; null where it is not given. */
    <E extends Enum<E>> @Nullable E choice(String name, Class<E> type, Set<E> choices) {
        final String text = optional(name);
        if (text == null) {
            return null;
        }
        for (final E choice : choices) {
            if (choice.name().equalsIgnoreCase(text)) {
                return choice;
            }
        }
        throw Problem.invalid(
                name,
                "must be one of " + choices.stream().sorted().toList() + ", but is \"" + text + "\"",
                "Use one of the listed values.");
    }

    <E extends Enum<E>> E choiceOf(String name, Class<E> type, Set<E> choices) {
        return given(name, choice(name, type, choices));
    }

    /** A plain decimal, as text or as a number; 0 where it is not given. It counts in 10^exponent. */
    public long decimal(String name, int exponent) {
        final Value value = find(name);
        if (value == null) {
            return 0;
        }
        if (value.type() != JsonToken.VALUE_STRING && !value.type().isNumeric()) {
            throw Problem.invalid(
                    name, "must be a number, but is " + shown(value), "Write a plain decimal, as in 0.05.");
        }
        final long number = Decimals.parse(value.text(), exponent);
        if (number == Decimals.INVALID || number < 0) {
            throw DecimalText.problem(name, value.text(), exponent);
        }
        return number;
    }

    /** The same where it must be given. */
    long given(String name, int exponent) {
        given(name, find(name));
        return decimal(name, exponent);
    }

    /** The same where it must be given, and more than nothing. */
    long positive(String name, int exponent) {
        final long number = given(name, exponent);
        if (number == 0) {
            throw Problem.invalid(
                    name, "must be positive, but is 0", "Send a value above 0. Zero never stands for an absent value.");
        }
        return number;
    }

    /** A positive decimal; 0 only if the field is absent. */
    long positiveOrAbsent(String name, int exponent) {
        return has(name) ? positive(name, exponent) : 0;
    }

    /** All fields but the secret ones, for the audit log. */
    String summary() {
        return values.entrySet().stream()
                .filter(field -> !SECRETS.contains(field.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .map(field -> field.getKey() + "=" + shown(field.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String shown(Value value) {
        final String text = value.text().length() > 40 ? value.text().substring(0, 40) + "…" : value.text();
        return value.type() == JsonToken.VALUE_STRING ? '"' + text + '"' : text;
    }

    /** There are no others. */
    public void end() {
        for (final String name : values.keySet()) {
            if (!asked.contains(name)) {
                throw Problem.of(
                        ProblemType.UNKNOWN_FIELD,
                        name,
                        "unknown field; the known fields are "
                                + String.join(", ", asked.stream().sorted().toList()));
            }
        }
    }
}
