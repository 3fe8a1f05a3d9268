package io.lockstep.archivetools.grid;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * All combinations of parameters' values.
 *
 * @param axes parameters that have several, in the order in which they were named
 * @param fixed parameters that have one
 */
public record Grid(List<Axis> axes, Map<String, String> fixed) {
    /** A parameter, and the values it is tried with. */
    public record Axis(String name, List<String> values) {}

    /** The most combinations that are tried: more would take days, and mostly find overfitted ones. */
    public static final int MOST = 10_000;

    private static final int MAX_RANGE_VALUES = 1_000_000;

    private static final String NUMBER = "[-+]?\\d+(?:\\.\\d+)?";
    private static final Pattern RANGE = Pattern.compile(
            "(%s) ?(\\D*?)\\.\\.(%s) ?(\\D*?)(?:\\.\\.(%s) ?(\\D*))?".formatted(NUMBER, NUMBER, NUMBER));

    /**
     * A grid that is small enough to be tried completely.
     *
     * @see #ofAnySize
     */
    public static Grid of(Map<String, String> parameters) {
        final Grid grid = ofAnySize(parameters);
        if (grid.isLargerThan(MOST)) {
            throw new IllegalArgumentException("the grid has more than " + MOST
                    + " combinations: search with fewer values first, then refine around the best");
        }
        return grid;
    }

    /**
     * @param parameters each with one value, several separated by commas, or a range such as 10bp..50bp..10bp
     * @throws IllegalArgumentException if a range is invalid
     */
    public static Grid ofAnySize(Map<String, String> parameters) {
        final List<Axis> axes = new ArrayList<>();
        final Map<String, String> fixed = new LinkedHashMap<>();
        for (final Map.Entry<String, String> parameter : parameters.entrySet()) {
            final List<String> values = values(parameter.getKey(), parameter.getValue());
            if (values.size() == 1) {
                fixed.put(parameter.getKey(), values.getFirst());
            } else {
                axes.add(new Axis(parameter.getKey(), values));
            }
        }
        return new Grid(List.copyOf(axes), fixed);
    }

    private static List<String> values(String name, String text) {
        final Set<String> values = new LinkedHashSet<>();
        for (final String each : text.split(",", -1)) {
            final String value = each.strip();
            values.addAll(value.contains("..") ? range(name, value) : List.of(value));
        }
        return List.copyOf(values);
    }

    private static List<String> range(String name, String text) {
        final Matcher range = RANGE.matcher(text);
        if (!range.matches() || range.group(5) == null) {
            throw new IllegalArgumentException("'" + name + "=" + text
                    + "' is not a range: write from..to..step, such as 10..50..10, or values separated by commas");
        }
        final String unit = unit(name, text, range);
        final BigDecimal to = new BigDecimal(range.group(3));
        final BigDecimal step = new BigDecimal(range.group(5));
        BigDecimal at = new BigDecimal(range.group(1));
        if (step.signum() <= 0 || at.compareTo(to) > 0) {
            throw new IllegalArgumentException(
                    "'" + name + "=" + text + "' is empty: write the lower end first, and a step above 0");
        }
        final List<String> values = new ArrayList<>();
        for (; at.compareTo(to) <= 0; at = at.add(step)) {
            if (values.size() == MAX_RANGE_VALUES) {
                throw new IllegalArgumentException(
                        "'" + name + "=" + text + "' has more than " + MAX_RANGE_VALUES + " values: use a larger step");
            }
            values.add(at.toPlainString() + unit);
        }
        return values;
    }

    /** It may stand behind each of the three numbers, or behind one. */
    private static String unit(String name, String text, Matcher range) {
        String unit = "";
        for (final int group : new int[] {2, 4, 6}) {
            final String other = range.group(group).strip();
            if (!unit.isEmpty() && !other.isEmpty() && !unit.equals(other)) {
                throw new IllegalArgumentException(
                        "'" + name + "=" + text + "' has two units: write " + unit + " or " + other + " everywhere");
            }
            unit = unit.isEmpty() ? other : unit;
        }
        return unit;
    }

    /** The number of combinations. */
    public BigInteger count() {
        return axes.stream()
                .map(axis -> BigInteger.valueOf(axis.values.size()))
                .reduce(BigInteger.ONE, BigInteger::multiply);
    }

    public boolean isLargerThan(int combinations) {
        return count().compareTo(BigInteger.valueOf(combinations)) > 0;
    }

    /** The number of combinations of a grid that can be tried completely. */
    public int size() {
        return count().intValueExact();
    }

    /** Distinct combinations, drawn uniformly; all in their order if the grid has no more. A larger sample extends a smaller one. */
    public List<Map<String, String>> sample(int combinations, long seed) {
        if (!isLargerThan(combinations)) {
            return IntStream.range(0, size()).mapToObj(this::combination).toList();
        }
        final RandomGenerator random = new SplittableRandom(seed);
        final Set<List<String>> drawn = new HashSet<>();
        final List<Map<String, String>> sample = new ArrayList<>();
        while (sample.size() < combinations) {
            final Map<String, String> values = new LinkedHashMap<>();
            axes.forEach(axis -> values.put(axis.name, axis.values.get(random.nextInt(axis.values.size()))));
            if (drawn.add(List.copyOf(values.values()))) {
                sample.add(values);
            }
        }
        return sample;
    }

    /** The values of one combination; the last parameter changes first. */
    public Map<String, String> combination(int number) {
        final Map<String, String> values = new LinkedHashMap<>();
        int left = size();
        int rest = number;
        for (final Axis axis : axes) {
            left /= axis.values.size();
            values.put(axis.name, axis.values.get(rest / left));
            rest %= left;
        }
        return values;
    }
}
