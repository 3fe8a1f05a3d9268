package io.lockstep.archivetools.figures;

import java.util.ArrayList;
import java.util.List;

/** Where values stand along an axis, and which of them are written beside it. */
record Scale(double least, double most, double from, double to) {
    private static final int LINES = 5;
    private static final double[] STEPS = {1, 2, 2.5, 5, 10};

    /** Of values in a chart: it begins and ends a little outside them. */
    static Scale ofValues(double least, double most, double from, double to) {
        final double size = most - least;
        final double edge = size > 0 ? size * 0.06 : Math.max(1e-8, Math.abs(most) * 0.001);
        return new Scale(least - edge, most + edge, from, to);
    }

    double at(double value) {
        return most == least ? from : from + (value - least) / (most - least) * (to - from);
    }

    /** Round values within it. */
    List<Double> lines() {
        final double rough = (most - least) / LINES;
        final double power = Math.pow(10, Math.floor(Math.log10(rough)));
        double step = power;
        for (final double each : STEPS) {
            step = each * power;
            if (step >= rough) {
                break;
            }
        }
        final List<Double> lines = new ArrayList<>();
        for (long i = (long) Math.ceil(least / step); i * step <= most; i++) {
            lines.add(i * step);
        }
        return lines;
    }

    /** How many places behind the point tell the lines apart. */
    int places() {
        final double step = Math.max(1e-12, (most - least) / LINES);
        return (int) Math.clamp(Math.ceil(-Math.log10(step)) + 1, 0, 8);
    }
}
