package io.lockstep.simulation.world;

import io.lockstep.strategies.steps.StepCounting;
import java.io.IOException;
import java.io.InputStream;
import java.lang.constant.ClassDesc;
import java.math.BigInteger;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Bugs of a simulated strategy. Each must throw. All are finite, so that a defect in the metering cannot hang the simulation. */
public final class StrategyBugs implements IntUnaryOperator {
    static final int COUNT = 6;

    private static final int TOO_MANY_BYTES = 65 << 20;

    /** An instance whose code is metered like a jar's. */
    static IntUnaryOperator metered() {
        try {
            return (IntUnaryOperator)
                    new MeteringLoader().define().getConstructor().newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the simulated bugs", e);
        }
    }

    @Override
    public int applyAsInt(int bug) {
        return switch (bug) {
            case 0 -> recurse(600);
            case 1 -> new byte[TOO_MANY_BYTES].length;
            case 2 -> catchTheLimit("a"::repeat);
            case 3 -> BigInteger.TEN.pow(50_000).signum();
            case 4 -> throw new NoSuchMethodError("a simulated library mismatch");
            default -> throw new IllegalStateException("a simulated strategy fault");
        };
    }

    private static int recurse(int depth) {
        return depth == 0 ? 0 : 1 + recurse(depth - 1);
    }

    private static int catchTheLimit(IntFunction<String> text) {
        try {
            return text.apply(TOO_MANY_BYTES).length();
        } catch (RuntimeException _) {
            return 0;
        }
    }

    private static final class MeteringLoader extends ClassLoader {
        MeteringLoader() {
            super(StrategyBugs.class.getClassLoader());
        }

        Class<?> define() throws IOException {
            final String name = StrategyBugs.class.getName();
            try (InputStream original = Objects.requireNonNull(open(ClassDesc.of(name)))) {
                final byte[] counted = new StepCounting(this::open, name::equals).count(original.readAllBytes());
                return defineClass(name, counted, 0, counted.length);
            }
        }

        private @Nullable InputStream open(ClassDesc type) {
            return getResourceAsStream(type.packageName().replace('.', '/') + "/" + type.displayName() + ".class");
        }
    }
}
