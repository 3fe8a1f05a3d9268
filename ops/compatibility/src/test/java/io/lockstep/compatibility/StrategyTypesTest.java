package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * What a strategy is written and compiled against: {@link Strategy}, {@link StrategyContext}, {@link Money},
 * {@link PortfolioStrategy}, {@link Portfolio}, and every type
 * that what they promise names. Promised is what tells something; of the strategies' own package also what does something.
 * How the engine makes, changes and restores its state is its own.
 */
final class StrategyTypesTest {
    private static final String ENGINE = "io.lockstep.statemachine.engine.";
    private static final String STRATEGIES = ENGINE + "strategy";
    private static final String PORTFOLIO_API = PortfolioStrategy.class.getPackageName();
    private static final Pattern TYPE =
            Pattern.compile("(?:" + Pattern.quote(ENGINE) + "|" + Pattern.quote(PORTFOLIO_API) + ")[\\w.$]+");
    private static final Pattern ENGINES_OWN = Pattern.compile("restore.*|on[A-Z].*");

    private final Set<String> today = new TreeSet<>();
    private final Set<Class<?>> known = new HashSet<>();
    private final Deque<Class<?>> next = new ArrayDeque<>();

    @Test
    void shouldHaveAllThatWasReleased() throws IOException, IllegalAccessException {
        meet(Strategy.class);
        meet(StrategyContext.class);
        meet(Money.class);
        meet(PortfolioStrategy.class);
        meet(Portfolio.class);
        while (!next.isEmpty()) {
            collect(next.remove());
        }
        assertThat(today).hasSizeGreaterThan(300);
        new ReleasedList("strategies").check(today);
    }

    /**
     * A stored strategy may have a method of any name. A new callback would call it by accident, or fail on a private one, unless
     * one of its parameters has a type that no release had.
     */
    @Test
    void shouldAddNoCallbackThatAStoredStrategyCouldHaveDeclared() throws IOException {
        final Set<String> released = new ReleasedList("strategies").items();
        for (Class<?> implemented : List.of(Strategy.class, PortfolioStrategy.class)) {
            assertThat(implemented.getMethods())
                    .isNotEmpty()
                    .filteredOn(method -> !released.contains(item(shortName(implemented), method)))
                    .allMatch(method -> Arrays.stream(method.getParameterTypes())
                            .anyMatch(type ->
                                    TYPE.matcher(type.getName()).matches() && !released.contains(shortName(type))));
        }
    }

    private void collect(Class<?> type) throws IllegalAccessException {
        final String name = shortName(type);
        today.add(name);
        for (Type parent : type.getGenericInterfaces()) {
            today.add(name + " is " + shortName(parent));
        }
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isPublic(field.getModifiers())) {
                today.add(name + "." + field.getName() + ": " + shortName(field.getGenericType()) + constant(field));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isPromised(method)) {
                collect(name, method);
            }
        }
    }

    private void collect(String name, Method method) {
        today.add(item(name, method));
        if (Modifier.isAbstract(method.getModifiers())
                && (name.startsWith("strategy.") || method.getDeclaringClass() == PortfolioStrategy.class)) {
            today.add(name + " needs " + signature(method));
        }
    }

    private String item(String name, Method method) {
        return name + (Modifier.isStatic(method.getModifiers()) ? " static " : ".") + signature(method) + ": "
                + shortName(method.getGenericReturnType());
    }

    private String signature(Method method) {
        return method.getName()
                + Arrays.stream(method.getGenericParameterTypes())
                        .map(this::shortName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private static boolean isPromised(Method method) {
        if (!Modifier.isPublic(method.getModifiers()) || method.isSynthetic() || isOfEveryObject(method)) {
            return false;
        }
        if (List.of(STRATEGIES, PORTFOLIO_API)
                .contains(method.getDeclaringClass().getPackageName())) {
            return !method.getName().startsWith("restore");
        }
        final boolean makesOne = Modifier.isStatic(method.getModifiers())
                && method.getReturnType().equals(method.getDeclaringClass());
        return method.getReturnType() != void.class
                && !makesOne
                && !ENGINES_OWN.matcher(method.getName()).matches();
    }

    /** Of every object, record or enum. */
    private static boolean isOfEveryObject(Method method) {
        return List.of("equals", "hashCode", "toString", "values", "valueOf").contains(method.getName());
    }

    /** Compilers put it into the strategy. */
    private static String constant(Field field) throws IllegalAccessException {
        final boolean isConstant = Modifier.isStatic(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
        return isConstant ? " = " + field.get(null) : "";
    }

    /** Without the engine's package; what is named is promised in its turn. */
    private String shortName(Type type) {
        TYPE.matcher(type.getTypeName()).results().forEach(named -> {
            try {
                meet(Class.forName(named.group()));
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        });
        return type.getTypeName().replace(ENGINE, "").replace("java.lang.", "");
    }

    private void meet(Class<?> type) {
        if (known.add(type)) {
            next.add(type);
        }
    }
}
