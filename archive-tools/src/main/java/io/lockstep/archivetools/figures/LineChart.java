package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Series;
import io.lockstep.archivetools.page.HtmlView;
import java.util.List;
import java.util.Locale;

/** Time series as an inline SVG chart. The value axis includes 0. */
public final class LineChart implements HtmlView {
    public static final int LEFT = 4;
    public static final int RIGHT = 920;

    private static final int TOP = 8;
    private static final int BOTTOM_MARGIN = 24;
    private static final int LABEL_MARGIN = 30;

    /** About one point per pixel. */
    private static final int MAX_POINTS = 900;

    /** @param hasArea whether the area between the line and 0 is shaded */
    public record Line(Series series, String style, boolean hasArea) {}

    /** A label on an axis, with its coordinate. */
    public record Tick(String at, String text, boolean isZero) {}

    private final String label;
    private final double unit;
    private final int height;
    private final List<Line> lines;
    private final Scale values;
    private final TimeScale times;

    /**
     * @param label for screen readers
     * @param unit the factor from the series' values to the axis labels
     * @param lines from back to front; they cover the same times
     */
    public LineChart(String label, double unit, int height, Line... lines) {
        this.label = label;
        this.unit = unit;
        this.height = height;
        this.lines = List.of(lines);
        double min = 0;
        double max = 0;
        for (final Line line : lines) {
            for (int i = 0; i < line.series.size(); i++) {
                min = Math.min(min, line.series.low(i) * unit);
                max = Math.max(max, line.series.high(i) * unit);
            }
        }
        final Series front = this.lines.getLast().series;
        values = Scale.ofValues(min, max, height - BOTTOM_MARGIN, TOP);
        times = new TimeScale(front.timeNs(0), front.timeNs(front.size() - 1), LEFT, RIGHT);
    }

    @Override
    public String template() {
        return "figures/line-chart.jte";
    }

    public String label() {
        return label;
    }

    public int height() {
        return height;
    }

    public List<Line> lines() {
        return lines;
    }

    public List<Tick> valueTicks() {
        final String format = "%,." + values.places() + "f";
        return values.lines().stream()
                .map(each -> new Tick(
                        coordinate(values.at(each)),
                        String.format(Locale.ROOT, format, each).replace('-', '−'),
                        each == 0))
                .toList();
    }

    public List<Tick> timeTicks() {
        return times.labels().stream()
                .filter(each -> each.at() > LEFT + LABEL_MARGIN && each.at() < RIGHT - LABEL_MARGIN)
                .map(each -> new Tick(coordinate(each.at()), each.text(), false))
                .toList();
    }

    /** SVG path data. Points that share a pixel are drawn as a vertical stroke from their high to their low. */
    public String path(Series line) {
        final StringBuilder path = new StringBuilder();
        final int step = Math.ceilDiv(line.size(), MAX_POINTS);
        for (int i = 0; i < line.size(); i += step) {
            double low = line.low(i);
            double high = line.high(i);
            final int last = Math.min(i + step, line.size()) - 1;
            for (int j = i; j <= last; j++) {
                low = Math.min(low, line.low(j));
                high = Math.max(high, line.high(j));
            }
            path.append(path.isEmpty() ? "M" : "L")
                    .append(coordinate(times.at(line.timeNs(last))) + " " + y(line.last(i)));
            if (high > low) {
                path.append("V" + y(high) + "V" + y(low) + "V" + y(line.last(last)));
            }
        }
        return path.toString();
    }

    public String y(double value) {
        return coordinate(values.at(value * unit));
    }

    private static String coordinate(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
