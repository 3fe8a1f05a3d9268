package io.lockstep.benchmarks.measure;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects a benchmark's results, and prints them as a table with a heading or as JSON Lines. */
public final class Figures {
    private static final MathContext SIX_DIGITS = new MathContext(6);
    private static final Pattern LINE = Pattern.compile("\\S.{0,99}(?=\\s|$)|\\S+");

    private record Figure(String name, String value, String unit) {}

    private final PrintWriter out;
    private final boolean json;
    private final List<Figure> figures = new ArrayList<>();

    public Figures(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
    }

    /** A paragraph of the heading, wrapped to the width of a terminal. */
    public void say(String what, String text) {
        if (json) {
            return;
        }
        final Matcher line = LINE.matcher(text);
        for (String label = what; line.find(); label = "") {
            out.printf("%-9s %s%n", label, line.group().strip());
        }
    }

    /** @throws IllegalStateException for what is not a number: a benchmark that measured nothing has failed */
    public void add(String name, double value, String unit) {
        if (!Double.isFinite(value)) {
            throw new IllegalStateException(name + " was not measured");
        }
        figures.add(new Figure(name, plain(value), unit));
    }

    public void print() {
        if (!json) {
            out.println();
        }
        for (Figure figure : figures) {
            if (json) {
                out.printf(
                        "{\"name\":\"%s\",\"value\":%s,\"unit\":\"%s\"}%n",
                        figure.name(), figure.value(), figure.unit());
            } else {
                out.printf("  %-48s %16s %s%n", figure.name(), figure.value(), figure.unit());
            }
        }
        out.flush();
    }

    /** Counts exactly, measures with six digits; never an exponent. */
    private static String plain(double value) {
        if (value == Math.rint(value)) {
            return Long.toString(Math.round(value));
        }
        final BigDecimal rounded = new BigDecimal(value).round(SIX_DIGITS).setScale(4, RoundingMode.HALF_UP);
        return rounded.stripTrailingZeros().toPlainString();
    }
}
