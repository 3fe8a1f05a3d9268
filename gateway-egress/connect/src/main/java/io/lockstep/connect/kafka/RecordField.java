package io.lockstep.connect.kafka;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, as a JSON field.
 *
 * @param isInlined whether its own fields take its place
 * @param isQuoted whether a number is written as a string
 */
record RecordField(
        SerializableString name, Function<Object, @Nullable Object> getter, boolean isInlined, boolean isQuoted) {
    private static final ClassValue<List<RecordField>> BY_TYPE = new ClassValue<>() {
        @Override
        protected List<RecordField> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(RecordField::of).toList();
        }
    };

    static List<RecordField> allOf(Class<?> recordType) {
        return BY_TYPE.get(recordType);
    }

    private static RecordField of(RecordComponent component) {
        final Method accessor = component.getAccessor();
        final JsonFormat format = accessor.getAnnotation(JsonFormat.class);
        return new RecordField(
                new SerializedString(component.getName()),
                methodReference(accessor),
                accessor.isAnnotationPresent(JsonUnwrapped.class),
                format != null && format.shape() == JsonFormat.Shape.STRING);
    }

    /** Links the accessor as the compiler links {@code Type::accessor}, which is much cheaper to call than reflection. */
    @SuppressWarnings("unchecked")
    private static Function<Object, @Nullable Object> methodReference(Method accessor) {
        try {
            final MethodHandles.Lookup lookup = MethodHandles.lookup();
            final MethodHandle target = lookup.unreflect(accessor);
            final MethodHandle factory = LambdaMetafactory.metafactory(
                            lookup,
                            "apply",
                            MethodType.methodType(Function.class),
                            MethodType.genericMethodType(1),
                            target,
                            target.type().wrap())
                    .getTarget();
            return (Function<Object, @Nullable Object>) factory.invoke();
        } catch (Throwable e) {
            throw new IllegalStateException("cannot link " + accessor, e);
        }
    }
}
