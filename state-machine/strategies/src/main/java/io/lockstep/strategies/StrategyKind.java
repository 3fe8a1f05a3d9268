package io.lockstep.strategies;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategies.steps.CountedStrategy;
import io.lockstep.strategies.steps.Steps;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A strategy of a jar.
 *
 * @param name as people write it: {@code mean-reversion} for the class {@code MeanReversion}
 * @param version the first digits of a digest over the jar's classes: a jar that may decide otherwise has another
 */
public record StrategyKind(String name, String version, Path jar, Constructor<?> constructor) {
    /** With its version it must fit into the log. */
    private static final int LONGEST_NAME = 32 - 9;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*");
    private static final Pattern NEW_WORD = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    /** As the log calls it: {@code mean-reversion@1a2b3c4d}. */
    public String id() {
        return name + Strategies.BEFORE_VERSION + version;
    }

    /** Whether it is written against the portfolio API. */
    public boolean isPortfolio() {
        return PortfolioStrategy.class.isAssignableFrom(constructor.getDeclaringClass());
    }

    /** Whether its code calls {@code otherShard} or {@code otherHolding}, as a two-leg strategy does. */
    public boolean usesSecondLeg() {
        final Class<?> type = constructor.getDeclaringClass();
        return type.getClassLoader() instanceof JarClasses jarClasses
                && SecondLeg.isUsed(type.getName(), jarClasses.classes());
    }

    /** A jar with the classes that it was read with, whatever has become of the file. */
    byte[] jarContent() throws IOException {
        return ((JarClasses)
                        Objects.requireNonNull(constructor.getDeclaringClass().getClassLoader()))
                .toJar();
    }

    /** What people call the strategy of a class: {@code mean-reversion} for {@code MeanReversion}. */
    public static String nameOf(String simpleClassName) {
        return String.join("-", NEW_WORD.split(simpleClassName)).toLowerCase(Locale.ROOT);
    }

    /**
     * What is wrong with a name.
     *
     * @return the rest of a sentence that begins with the class; null where it may be used
     */
    public static @Nullable String problemOf(String name) {
        if (!NAME.matcher(name).matches()) {
            return "may have only letters from A to Z and digits in its name";
        } else if (name.length() > LONGEST_NAME) {
            return "has too long a name: " + name + " may have " + LONGEST_NAME + " characters";
        }
        return Strategies.isIncluded(name) ? "has the name of an included strategy, " + name : null;
    }

    /** @throws RuntimeException what its constructor throws: it cannot trade where it was put, and says so on every member */
    Strategy create(StrategyContext context) {
        return isPortfolio()
                ? new HostedStrategy(
                        context, portfolio -> (PortfolioStrategy) construct(portfolio), Steps.limiter(context))
                : new CountedStrategy(context, given -> (Strategy) construct(given));
    }

    private Object construct(Object argument) {
        try {
            return constructor.newInstance(argument);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(id() + " cannot be constructed", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(id() + " cannot be constructed", e);
        }
    }
}
