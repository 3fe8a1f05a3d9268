package io.lockstep.backtest.page;

import io.lockstep.archivetools.page.Html;
import io.lockstep.backtest.result.Series;
import java.util.List;
import java.util.Locale;

/** Draws time series as inline SVG. */
final class Chart {
    private static final int WIDTH = 1_000;
    private static final int LEFT = 4;
    private static final int RIGHT = 920;
    private static final int TOP = 8;
    private static final int BELOW = 24;
    /** About one point per pixel. */
    private static final int MOST_POINTS = 900;

    private final Html page;
    private final int height;
    private final Scale values;
    private final TimeScale times;
    private final double unit;

    /**
     * @param lines all that will be drawn; they cover the same times. The value axis includes 0
     * @param unit the factor from the lines' values to the labels
     */
    Chart(Html page, List<Series> lines, double unit, int height) {
        this.page = page;
        this.unit = unit;
        this.height = height;
        double least = 0;
        double most = 0;
        for (final Series each : lines) {
            for (int i = 0; i < each.size(); i++) {
                least = Math.min(least, each.low(i) * unit);
                most = Math.max(most, each.high(i) * unit);
            }
        }
        final Series line = lines.getFirst();
        values = Scale.ofValues(least, most, height - BELOW, TOP);
        times = new TimeScale(line.timeNs(0), line.timeNs(line.size() - 1), LEFT, RIGHT);
    }

    /** @param name the label for screen readers */
    Chart begin(String name) {
        page.raw("<svg viewBox=\"0 0 " + WIDTH + " " + height + "\" role=\"img\" aria-label=\"")
                .text(name)
                .raw("\">");
        for (final double each : values.lines()) {
            final double y = values.at(each);
            page.raw("<path class=\"" + (each == 0 ? "zero" : "grid") + "\" d=\"M" + LEFT + " " + at(y) + "H" + RIGHT
                    + "\"/><text x=\"" + (RIGHT + 8) + "\" y=\"" + at(y + 4) + "\">"
                    + String.format(Locale.ROOT, "%,." + values.places() + "f", each)
                            .replace('-', '−') + "</text>");
        }
        for (final TimeScale.Label each : times.labels()) {
            if (each.at() > LEFT + 30 && each.at() < RIGHT - 30) {
                page.raw("<text class=\"time\" x=\"" + at(each.at()) + "\" y=\"" + (height - 6) + "\">" + each.text()
                        + "</text>");
            }
        }
        return this;
    }

    /** @param hasArea whether the area between the line and 0 is shaded */
    Chart line(Series line, String style, boolean hasArea) {
        final StringBuilder path = new StringBuilder();
        final int step = Math.ceilDiv(line.size(), MOST_POINTS);
        for (int i = 0; i < line.size(); i += step) {
            double low = line.low(i);
            double high = line.high(i);
            final int last = Math.min(i + step, line.size()) - 1;
            for (int j = i; j <= last; j++) {
                low = Math.min(low, line.low(j));
                high = Math.max(high, line.high(j));
            }
            final String x = at(times.at(line.timeNs(last)));
            path.append(path.isEmpty() ? 'M' : 'L').append(x).append(' ').append(y(line.last(i)));
            if (high > low) {
                path.append('V')
                        .append(y(high))
                        .append('V')
                        .append(y(low))
                        .append('V')
                        .append(y(line.last(last)));
            }
        }
        if (hasArea) {
            page.raw("<path class=\"area " + style + "\" d=\"" + path + "L" + at(RIGHT) + " " + y(0) + "L" + at(LEFT)
                    + " " + y(0) + "Z\"/>");
        }
        page.raw("<path class=\"line " + style + "\" d=\"" + path + "\"/>");
        return this;
    }

    void end() {
        page.raw("</svg>");
    }

    private String y(double value) {
        return at(values.at(value * unit));
    }

    private static String at(double place) {
        return String.format(Locale.ROOT, "%.1f", place);
    }
}
