package io.lockstep.connect.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.orders.IntentResult;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Generates the published schemas from the records. Run it with {@code -Drewrite=true} to accept a change. */
final class KafkaSchemasTest {
    private static final Path DOCS = Path.of(System.getProperty("lockstep.root", "../.."), "ops", "docs");
    private static final ObjectMapper JSON = new ObjectMapper();

    private static Map<String, List<Class<?>>> topics() {
        final Map<String, List<Class<?>>> topics =
                new TreeMap<>(Map.of("evt.trading.intent.v1", List.of(IntentResult.class)));
        for (final EventKind kind : EnumSet.complementOf(EnumSet.of(EventKind.PNL_MARKED))) {
            topics.computeIfAbsent(EventTopic.of(kind).topicName(), _ -> new ArrayList<>(List.of(LogReset.class)))
                    .add(kind.type());
        }
        return topics;
    }

    private static ObjectNode generate() {
        final SchemaBuilder builder = new SchemaGenerator(config().build()).buildMultipleSchemaDefinitions();
        final ObjectNode root = JSON.createObjectNode()
                .put("$schema", SchemaVersion.DRAFT_2020_12.getIdentifier())
                .put("title", "The records of Lockstep's Kafka topics. Validate a record against #/$defs/TOPIC.");
        final ObjectNode definitions = root.putObject("$defs");
        topics().forEach((topic, types) -> {
            final ArrayNode choices = definitions.putObject(topic).putArray("oneOf");
            types.forEach(type -> choices.add(builder.createSchemaReference(type)));
        });
        definitions.setAll(builder.collectDefinitions("$defs"));
        topics().values().stream()
                .flatMap(List::stream)
                .distinct()
                .forEach(type -> addEnvelope(definitions, type.getSimpleName()));
        return root;
    }

    /** As {@link EventJson} writes it: the record's name in {@code event}, and the header inlined. */
    private static void addEnvelope(ObjectNode definitions, String name) {
        final ObjectNode schema = definitions.withObjectProperty(name);
        final ObjectNode properties = schema.withObjectProperty("properties");
        properties.putObject("event").put("const", name);
        if (properties.remove("header") != null) {
            schema.put("$ref", "#/$defs/EventHeader");
        }
        schema.withArrayProperty("required")
                .removeIf(field -> field.asText().equals("header"))
                .add("event");
    }

    private static SchemaGeneratorConfigBuilder config() {
        final SchemaGeneratorConfigBuilder config = new SchemaGeneratorConfigBuilder(
                        JSON, SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(Option.DEFINITIONS_FOR_ALL_OBJECTS, Option.DEFINITION_FOR_MAIN_SCHEMA);
        config.forTypesInGeneral()
                .withPropertySorter((_, _) -> 0)
                .withCustomDefinitionProvider((type, _) -> text(type));
        config.forFields()
                .withRequiredCheck(
                        field -> !field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class))
                .withTargetTypeOverridesResolver(KafkaSchemasTest::formatted);
        return config;
    }

    private static @Nullable List<ResolvedType> formatted(FieldScope field) {
        return field.getAnnotation(JsonFormat.class) == null
                ? null
                : List.of(field.getContext().resolve(String.class));
    }

    /** Enums are open, because a later version adds values without a new topic version. */
    private static @Nullable CustomDefinition text(ResolvedType type) {
        final Class<?> raw = type.getErasedType();
        final ObjectNode schema = JSON.createObjectNode().put("type", "string");
        if (raw == BigDecimal.class) {
            return new CustomDefinition(schema.put("pattern", "^-?[0-9]+(\\.[0-9]+)?$"), true);
        }
        return raw.isEnum() ? new CustomDefinition(schema.put("title", raw.getSimpleName()), true) : null;
    }

    @Test
    void shouldPublishTheCurrentSchemas() throws IOException {
        final Path file = DOCS.resolve("kafka-schemas.json");
        final String generated = generate().toPrettyString() + "\n";
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, generated);
        }
        assertThat(Files.readString(file))
                .as("out of date: run this test with -Drewrite=true")
                .isEqualTo(generated);
        assertThat(Files.readString(DOCS.resolve("integrations/kafka.md"))).contains(topics().keySet());
    }

    @Test
    void shouldAcceptRecordsAndRejectAlteredOnes() throws IOException {
        final ObjectNode schemas = generate();
        for (final Event event : new SampleEvents().oneOfEach()) {
            final var schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(schemas.deepCopy()
                            .put(
                                    "$ref",
                                    "#/$defs/"
                                            + EventTopic.of(EventKind.of(event)).topicName()));
            final ObjectNode record = (ObjectNode) JSON.readTree(EventJson.write(event));
            assertThat(schema.validate(record)).as("%s", record).isEmpty();
            assertThat(schema.validate(record.without("position"))).isNotEmpty();
        }
    }

    @Test
    void shouldBeAValidJsonSchema() {
        final var metaSchema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(SchemaLocation.of(SchemaVersion.DRAFT_2020_12.getIdentifier()));

        assertThat(metaSchema.validate(generate())).isEmpty();
    }
}
