package io.lockstep.strategies.steps;

import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cost of a library call that grows with its operands, charged before the call. It depends only on values, never on the JVM.
 * Changing a formula needs a behaviour level.
 */
public enum LibraryCost {
    SCAN,
    SEARCH,
    COPY,
    RANGE,
    APPEND,
    RESERVE,
    REPEAT,
    APPEND_REPEATED,
    REPLACE,
    ARITHMETIC,
    RESCALE,
    POWER,
    MODULAR_POWER,
    PRIME_SEARCH;

    /** A multiplication takes one step for each pair of 32-bit words. */
    private static final double BYTE_PAIRS_PER_STEP = 16;

    private static final Set<String> CONSTANT_TIME = Set.of(
            "length", "isEmpty", "charAt", "codePointAt", "setCharAt", "signum", "scale", "startsWith", "endsWith");

    /** Null for a call that is not charged by size. */
    static @Nullable LibraryCost of(String owner, String method, MethodTypeDesc type) {
        if (CONSTANT_TIME.contains(method)) {
            return null;
        }
        if (owner.startsWith("java/lang/")
                && (method.equals("substring") || method.equals("subSequence"))
                && type.parameterCount() == 2) {
            return RANGE;
        }
        final boolean returnsPrimitive = type.returnType().isPrimitive();
        return switch (owner) {
            case "java/lang/String", "java/lang/CharSequence" ->
                switch (method) {
                    case "indexOf", "lastIndexOf", "contains" -> SEARCH;
                    case "repeat", "indent" -> REPEAT;
                    case "replace", "replaceAll" -> REPLACE;
                    default -> returnsPrimitive && !method.equals("<init>") ? SCAN : COPY;
                };
            case "java/lang/StringBuilder" ->
                switch (method) {
                    case "append", "appendCodePoint" -> APPEND;
                    case "<init>", "setLength", "ensureCapacity" -> RESERVE;
                    case "indexOf", "lastIndexOf" -> SEARCH;
                    case "repeat" -> APPEND_REPEATED;
                    default -> returnsPrimitive ? SCAN : COPY;
                };
            case "java/math/BigDecimal", "java/math/BigInteger" ->
                switch (method) {
                    case "pow" -> POWER;
                    case "modPow", "isProbablePrime" -> MODULAR_POWER;
                    case "nextProbablePrime" -> PRIME_SEARCH;
                    case "setScale", "divide", "shiftLeft", "setBit", "flipBit", "movePointRight" -> RESCALE;
                    default -> ARITHMETIC;
                };
            case "java/util/List" -> method.equals("contains") || method.equals("indexOf") ? SCAN : null;
            default -> owner.startsWith("[") ? COPY : null;
        };
    }

    /** The nominal size of an operand in bytes. It calls no code of a strategy. */
    public static long sizeOf(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> text.length();
            case StringBuilder text -> text.length();
            case BigInteger number -> number.bitLength() / Byte.SIZE + 1;
            case BigDecimal number -> (number.precision() + Math.abs((long) number.scale())) / 2 + 1;
            case MathContext context -> context.getPrecision() / 2;
            case List<?> list when list.getClass().getClassLoader() == null -> list.size();
            default -> value.getClass().isArray() ? (long) Array.getLength(value) * Long.BYTES : 0;
        };
    }

    /**
     * @param receiver its size
     * @param arguments the sum of their sizes
     * @param count the last int argument, or 0; for a range, its length
     */
    public static void charge(long receiver, long arguments, int count, LibraryCost cost, Steps steps) {
        final double both = (double) receiver + arguments;
        final double times = Math.abs((double) count);
        switch (cost) {
            case SCAN -> steps.work(both / Long.BYTES);
            case SEARCH -> steps.work(receiver * (1.0 + arguments / (double) Long.BYTES) / Long.BYTES);
            case COPY -> steps.allocate(both);
            case RANGE -> steps.allocate(Math.min(times, (double) receiver));
            case APPEND -> steps.allocate(2.0 * (arguments + Long.BYTES)); // the buffer doubles
            case RESERVE -> steps.allocate(arguments + times);
            case REPEAT -> steps.allocate(receiver * times);
            case APPEND_REPEATED -> steps.allocate(2 * times * Math.max(1, arguments));
            case REPLACE -> steps.allocate(receiver * (arguments + 1.0));
            case MODULAR_POWER -> steps.work(both * both * both);
            case PRIME_SEARCH -> steps.work(both * both * both * both);
            case ARITHMETIC -> multiply(steps, both);
            case RESCALE -> multiply(steps, both + times / 2);
            case POWER -> multiply(steps, arguments > 0 ? both : receiver * times); // a MathContext bounds the result
        }
    }

    private static void multiply(Steps steps, double bytes) {
        steps.work(bytes * bytes / BYTE_PAIRS_PER_STEP);
        steps.allocate(bytes);
    }
}
