package io.lockstep.strategies.check;

import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a strategy may use of the engine: all that tells something, and what the strategies' own package does. */
final class EngineCalls {
    private static final String ENGINE = "io.lockstep.statemachine.engine.";
    private static final String STRATEGIES = ENGINE + "strategy.";
    private static final Pattern ENGINES_OWN = Pattern.compile("restore.*|on[A-Z].*");

    private EngineCalls() {}

    static boolean isOfEngine(String owner) {
        return owner.startsWith(ENGINE);
    }

    static String advice(String owner, String name, String parameters, boolean isVoid) {
        final Class<?> type;
        try {
            type = Class.forName(owner, false, EngineCalls.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return "this build of Lockstep has no " + owner + ". Build the jar against this one";
        }
        if (!has(type, name, parameters)) {
            return "this build of Lockstep does not have it. Build the jar against this one";
        }
        if (name.equals("toString")) {
            return type.isEnum()
                    ? Rules.ALLOWED
                    : "it may contain an identity hash code, which differs between members";
        }
        final boolean isForHosts = owner.startsWith(ENGINE + "portfolio.")
                || owner.startsWith(ENGINE + "exit.")
                || owner.startsWith(ENGINE + "legacy.")
                || (owner.startsWith(ENGINE + "hedge.") && !type.isEnum())
                || name.equals("host")
                || name.equals("owners");
        final boolean isPromised = owner.startsWith(STRATEGIES)
                ? !name.startsWith("restore")
                : !isVoid && !ENGINES_OWN.matcher(name).matches();
        return isPromised && !isForHosts ? Rules.ALLOWED : "it is internal to the engine, and not for strategies";
    }

    private static boolean has(Class<?> type, String name, String parameters) {
        if (parameters.isEmpty()) {
            return Arrays.stream(type.getFields())
                    .anyMatch(field -> field.getName().equals(name));
        }
        final Stream<? extends Executable> all =
                name.equals("<init>") ? Arrays.stream(type.getConstructors()) : Arrays.stream(type.getMethods());
        return all.filter(method -> Modifier.isPublic(method.getModifiers()))
                .filter(method -> name.equals("<init>") || method.getName().equals(name))
                .anyMatch(method -> parameters.equals(Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(",", "(", ")"))));
    }
}
