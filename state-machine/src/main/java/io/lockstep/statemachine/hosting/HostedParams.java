package io.lockstep.statemachine.hosting;

import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Param;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Declares a strategy's parameters in the engine. A decimal one is stored in 10^-8, under a name that {@link Unit} recognises. */
final class HostedParams {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9]{0,27}");
    private static final double DECIMAL_SCALE = 1e8;
    private static final double MAX_DECIMAL = 1e10;

    record HostedParam(Parameter parameter, double scale) implements Param {
        @Override
        public double get() {
            return parameter.get() / scale;
        }

        @Override
        public double min() {
            return parameter.min() / scale;
        }

        @Override
        public double max() {
            return parameter.max() / scale;
        }
    }

    private final StrategyContext context;
    private final List<String> names = new ArrayList<>();
    private Parameter[] all = new Parameter[0];

    HostedParams(StrategyContext context) {
        this.context = context;
    }

    HostedParam whole(String name, int initial, int min, int max) {
        check(name, initial, min, max);
        return add(context.parameter(name, initial, min, max), 1);
    }

    HostedParam decimal(String name, double initial, double min, double max) {
        check(name, initial, min, max);
        if (min < -MAX_DECIMAL || max > MAX_DECIMAL) {
            throw new IllegalArgumentException(
                    "the range of the parameter " + name + " must lie within 10 billion of zero, but is "
                            + Relation.text(min) + " to " + Relation.text(max));
        }
        return add(
                context.parameter(name + Unit.DECIMAL_SUFFIX, scaled(initial), scaled(min), scaled(max)),
                DECIMAL_SCALE);
    }

    private static long scaled(double value) {
        return Math.round(value * DECIMAL_SCALE);
    }

    private void check(String name, double initial, double min, double max) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a parameter's name must be up to 28 letters and digits, starting with a letter, but is \"" + name
                            + '"');
        } else if (names.stream().anyMatch(name::equalsIgnoreCase)) {
            throw new IllegalArgumentException(
                    "the parameter " + name + " is declared twice, or is built in: choose another name");
        } else if (!(initial >= min && initial <= max)) {
            throw new IllegalArgumentException("the default of the parameter " + name + " must be from "
                    + Relation.text(min) + " to " + Relation.text(max) + ", but is " + Relation.text(initial));
        }
        names.add(name);
    }

    private HostedParam add(Parameter parameter, double scale) {
        all = Arrays.copyOf(all, all.length + 1);
        all[all.length - 1] = parameter;
        return new HostedParam(parameter, scale);
    }

    /** Changes when a value changes. */
    long digest() {
        long digest = 1;
        for (Parameter parameter : all) {
            digest = mix(digest, parameter.get());
        }
        return digest;
    }

    static long mix(long digest, long value) {
        return Long.rotateLeft((digest ^ value) * 0x9E37_79B9_7F4A_7C15L, 31);
    }
}
