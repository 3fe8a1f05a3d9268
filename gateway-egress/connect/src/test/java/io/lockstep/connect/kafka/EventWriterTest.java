package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class EventWriterTest {
    private static final List<String> TEXTS = List.of("", "Käufe \"1\"\n\\\0", "\uD83D\uDE00", "x".repeat(9_000));

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void shouldWriteEveryKindOfEventAsEventJsonDoes() throws IOException {
        final EventWriter writer = new EventWriter();
        for (int round = 0; round < 40; round++) {
            for (final EventKind kind : EventKind.values()) {
                final Event event = (Event) record(kind.type());
                final String expected = new String(EventJson.write(event), UTF_8);

                assertThat(new String(writer.write(event), UTF_8)).isEqualTo(expected);
                assertThat(new String(writer.write(event), UTF_8))
                        .as("with cached values")
                        .isEqualTo(expected);
            }
        }
    }

    private Object record(Class<?> type) {
        final List<RecordComponent> components = List.of(type.getRecordComponents());
        try {
            return type.getConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream().map(this::component).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + type, e);
        }
    }

    private @Nullable Object component(RecordComponent component) {
        final boolean isNull = component.getAnnotatedType().isAnnotationPresent(Nullable.class) && random.nextBoolean();
        return isNull ? null : value(component.getGenericType());
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType list) {
            return Stream.generate(() -> value(list.getActualTypeArguments()[0]))
                    .limit(random.nextInt(3))
                    .toList();
        }
        final Class<?> plain = (Class<?>) type;
        return switch (plain.getSimpleName()) {
            case "long", "Long" -> random.nextLong();
            case "int", "Integer" -> random.nextInt();
            case "boolean", "Boolean" -> random.nextBoolean();
            case "double", "Double" -> random.nextDouble();
            case "String" -> oneOf(TEXTS);
            case "BigDecimal" -> BigDecimal.valueOf(random.nextLong(), random.nextInt(-3, 30));
            case "Instant" -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000) * 1_000L);
            default -> plain.isEnum() ? oneOf(List.of(plain.getEnumConstants())) : record(plain);
        };
    }

    private Object oneOf(List<?> values) {
        return values.get(random.nextInt(values.size()));
    }
}
