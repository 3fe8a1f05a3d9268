package io.lockstep.services.restore;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads private fields and calls methods by name. */
final class Fields {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            final List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
            return fields;
        }
    };

    private static final ClassValue<List<Method>> METHODS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            final List<Method> methods = new ArrayList<>();
            for (Class<?> each = type; each != Object.class; each = each.getSuperclass()) {
                methods.addAll(List.of(each.getDeclaredMethods()));
            }
            methods.forEach(method -> method.setAccessible(true));
            return methods;
        }
    };

    private Fields() {}

    /** The instance fields, including the inherited ones. */
    static List<Field> of(Class<?> type) {
        return FIELDS.get(type);
    }

    static Field named(Class<?> type, String name) {
        for (Field field : of(type)) {
            if (field.getName().equals(name)) {
                return field;
            }
        }
        throw new IllegalStateException(type.getName() + " has no field " + name + ": correct PermittedDifferences");
    }

    static @Nullable Object read(Object owner, Field field) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    static @Nullable Object find(Object owner, String name) {
        return read(owner, named(owner.getClass(), name));
    }

    static Object get(Object owner, String name) {
        return Objects.requireNonNull(find(owner, name), name);
    }

    static int getInt(Object owner, String name) {
        return (Integer) get(owner, name);
    }

    static Object call(Object owner, String name, Object... arguments) {
        return Objects.requireNonNull(callNullable(owner, name, arguments), name);
    }

    /** Calls the method with this name and number of arguments. */
    static @Nullable Object callNullable(Object owner, String name, Object... arguments) {
        for (Method method : METHODS.get(owner.getClass())) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                try {
                    return method.invoke(owner, arguments);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("the call of " + method + " has failed", e);
                }
            }
        }
        throw new IllegalStateException(owner.getClass().getName() + " has no method " + name);
    }
}
