package io.lockstep.chaostests.history;

import io.lockstep.archivetools.page.HtmlView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects the shapes of an inline SVG. A shape's style is a class of the page's style sheet, and its title a tooltip. */
public final class Svg {
    /** An SVG element. */
    public sealed interface Shape {}

    public record Rectangle(String style, double x, double y, double width, double height, String title)
            implements Shape {}

    public record Line(String style, double x1, double y1, double x2, double y2) implements Shape {}

    public record Circle(String style, double x, double y, double radius) implements Shape {}

    public record Curve(String style, String path) implements Shape {}

    /** @param anchor start, middle or end */
    public record Text(String style, double x, double y, String anchor, String text) implements Shape {}

    /** @param label for screen readers */
    public record Image(double width, double height, String label, List<Shape> shapes) implements HtmlView {
        @Override
        public String template() {
            return "chaos/svg.jte";
        }
    }

    private final List<Shape> shapes = new ArrayList<>();

    Svg() {}

    public static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    Image image(double width, double height, String label) {
        return new Image(width, height, label, List.copyOf(shapes));
    }

    void rectangle(String style, double x, double y, double width, double height, String title) {
        shapes.add(new Rectangle(style, x, y, Math.max(0, width), Math.max(0, height), title));
    }

    void line(String style, double x1, double y1, double x2, double y2) {
        shapes.add(new Line(style, x1, y1, x2, y2));
    }

    void circle(String style, double x, double y, double radius) {
        shapes.add(new Circle(style, x, y, radius));
    }

    void path(String style, String path) {
        if (!path.isEmpty()) {
            shapes.add(new Curve(style, path));
        }
    }

    void text(String style, double x, double y, String anchor, String text) {
        shapes.add(new Text(style, x, y, anchor, text));
    }
}
