package io.lockstep.edge.api;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.classmate.TypeResolver;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.CustomPropertyDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonModule;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.json.Numeric;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import java.lang.annotation.Annotation;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates the JSON Schemas of the API's records. Each record and enum becomes one named component of openapi.json. */
final class Schemas {
    static final String LOCATION = "components/schemas";

    private final Map<String, ResolvedType> named = new HashMap<>();
    private final SchemaBuilder builder;

    Schemas() {
        final SchemaGeneratorConfigBuilder config = new SchemaGeneratorConfigBuilder(
                        new ObjectMapper(), SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(
                        Option.DEFINITIONS_FOR_ALL_OBJECTS,
                        Option.DEFINITION_FOR_MAIN_SCHEMA,
                        Option.EXTRA_OPEN_API_FORMAT_VALUES)
                .with(Option.PLAIN_DEFINITION_KEYS)
                .without(Option.SCHEMA_VERSION_INDICATOR);
        config.forTypesInGeneral()
                .withCustomDefinitionProvider(Schemas::custom)
                .withDefinitionNamingStrategy((key, context) -> uniqueName(key.getType()));
        config.with(new JacksonModule());
        config.forTypesInGeneral().withPropertySorter((_, _) -> 0);
        config.forFields()
                .withIgnoreCheck(field -> annotation(field, InPath.class) != null)
                .withCustomDefinitionProvider(Schemas::numeric)
                .withRequiredCheck(field -> !(isNullable(field) || isFlagOfCommand(field)) || isAlwaysWritten(field))
                .withNullableCheck(
                        field -> !field.isFakeContainerItemScope() && isNullable(field) && isAlwaysWritten(field))
                .withDescriptionResolver(
                        field -> field.isFakeContainerItemScope() ? null : text(annotation(field, Doc.class)));
        builder = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
    }

    /** A generic record with its type argument. */
    static Type generic(Class<?> record, Type argument) {
        return new TypeResolver().resolve(record, argument);
    }

    /** The schema of a type. It is filled in by {@link #components}. */
    ObjectNode of(Type type) {
        return builder.createSchemaReference(type);
    }

    /** Completes all schemas; call it once, last. */
    ObjectNode components() {
        final ObjectNode all = builder.collectDefinitions(LOCATION);
        all.forEachEntry((name, schema) -> {
            flatten((ObjectNode) schema);
            final ResolvedType type = named.get(name);
            final String description =
                    type == null ? null : text(type.getErasedType().getAnnotation(Doc.class));
            if (description != null) {
                ((ObjectNode) schema).put("description", description);
            }
        });
        return all;
    }

    /** Merges the fields of {@code @JsonUnwrapped} components into their record's schema. Client generators handle that better than allOf. */
    private static void flatten(ObjectNode schema) {
        final Set<JsonNode> required = new LinkedHashSet<>();
        final ObjectNode properties = schema.objectNode();
        final Optional<JsonNode> unwrapped = Optional.ofNullable(schema.remove("allOf"));
        unwrapped.ifPresent(parts -> {
            Stream.concat(parts.valueStream(), Stream.of(schema)).forEach(part -> {
                part.path("required").forEach(required::add);
                part.path("properties").forEachEntry(properties::set);
            });
            schema.set("properties", properties);
            schema.putArray("required").addAll(required);
        });
    }

    private static boolean isNullable(FieldScope field) {
        return field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** The annotation of the record component behind a field. */
    private static <A extends Annotation> @Nullable A annotation(FieldScope field, Class<A> type) {
        final Class<?> declaring = field.getRawMember().getDeclaringClass();
        return Stream.of(declaring.isRecord() ? declaring.getRecordComponents() : new RecordComponent[0])
                .filter(component -> component.getName().equals(field.getDeclaredName()))
                .findFirst()
                .map(component -> component.getAnnotation(type))
                .orElse(null);
    }

    /** A flag that a command omits is false. */
    private static boolean isFlagOfCommand(FieldScope field) {
        return field.getType().getErasedType() == boolean.class
                && field.getDeclaringType().isInstanceOf(OperatorCommand.class);
    }

    private static @Nullable CustomPropertyDefinition numeric(FieldScope field, SchemaGenerationContext context) {
        if (annotation(field, Numeric.class) == null) {
            return null;
        }
        final ObjectNode schema = context.getGeneratorConfig().createObjectNode();
        schema.putArray("type").add("string").add("number");
        return new CustomPropertyDefinition(schema);
    }

    private static boolean isAlwaysWritten(FieldScope field) {
        return field.getAnnotation(JsonInclude.class) != null;
    }

    private static @Nullable String text(@Nullable Doc doc) {
        return doc == null ? null : doc.value();
    }

    /** Types whose JSON is not an object of their components. */
    private static @Nullable CustomDefinition custom(ResolvedType type, SchemaGenerationContext context) {
        final Class<?> raw = type.getErasedType();
        final ObjectNode schema = context.getGeneratorConfig().createObjectNode();
        if (raw == Decimal.class || raw == BigDecimal.class) {
            schema.put("type", "string").put("pattern", "^(-?[0-9]+(\\.[0-9]+)?|unknown)$");
            return new CustomDefinition(schema, raw == BigDecimal.class);
        } else if (type.isInstanceOf(Map.class)) {
            schema.put("type", "object")
                    .set(
                            "additionalProperties",
                            context.createDefinitionReference(
                                    type.typeParametersFor(Map.class).get(1)));
            return new CustomDefinition(schema, true);
        } else if (raw.isEnum()) {
            schema.put("type", "string").set("enum", Json.MAPPER.valueToTree(raw.getEnumConstants()));
            return new CustomDefinition(schema);
        } else if (raw.isRecord() && raw.isAnnotationPresent(JsonFormat.class)) {
            final ArrayNode items = schema.put("type", "array").putArray("prefixItems");
            for (final RecordComponent component : raw.getRecordComponents()) {
                items.add(context.createDefinitionReference(
                                context.getTypeContext().resolve(component.getGenericType()))
                        .put("title", component.getName()));
            }
            return new CustomDefinition(schema.put("minItems", items.size()).put("maxItems", items.size()));
        }
        return null;
    }

    private String uniqueName(ResolvedType type) {
        final String name = name(type);
        final ResolvedType first = named.putIfAbsent(name, type);
        if (first != null && !first.getBriefDescription().equals(type.getBriefDescription())) {
            throw new IllegalStateException(
                    type + " and " + first + " have the same schema name: add @JsonTypeName to one");
        }
        return name;
    }

    /** {@code Envelope<List<Quote>>} is QuoteListEnvelope, and {@code Order.Attempt} is OrderAttempt. */
    private static String name(ResolvedType type) {
        final List<ResolvedType> arguments = type.getTypeParameters();
        return arguments.isEmpty()
                ? name(type.getErasedType())
                : name(arguments.getFirst()) + type.getErasedType().getSimpleName();
    }

    private static String name(Class<?> type) {
        final JsonTypeName given = type.getAnnotation(JsonTypeName.class);
        final Class<?> outer = type.getEnclosingClass();
        if (given != null) {
            return given.value();
        }
        return (outer != null && outer.isRecord() ? name(outer) : "") + type.getSimpleName();
    }
}
