package io.lockstep.archivetools.page;

import io.lockstep.archivetools.grid.Grid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A heat map over the first two parameters of a grid.
 *
 * @param metric the name of the values that are shown
 * @param aggregation how further parameters are aggregated; shown only if the grid has any
 * @param cells maps the values of the first two parameters, by name, to a cell
 */
public record HeatMap(Grid grid, String metric, String aggregation, Function<Map<String, String>, Cell> cells)
        implements HtmlView {
    private static final int MAX_COLOUR_PERCENT = 85;

    /** @param strength of the colour, from -1 for the worst value to 1 for the best */
    public record Cell(String text, double strength) {
        public long colourPercent() {
            return Math.round(Math.abs(strength) * MAX_COLOUR_PERCENT);
        }
    }

    @Override
    public String template() {
        return "page/heat-map.jte";
    }

    public String title() {
        return metric + " by " + axisNames(" and ") + (grid.axes().size() > 2 ? ", " + aggregation : "");
    }

    public String axisNames(String separator) {
        return String.join(
                separator, grid.axes().stream().limit(2).map(Grid.Axis::name).toList());
    }

    public List<String> rows() {
        return grid.axes().getFirst().values();
    }

    public List<String> columns() {
        return grid.axes().size() > 1 ? grid.axes().get(1).values() : List.of("");
    }

    public Cell cell(String row, String column) {
        final Map<String, String> values = new LinkedHashMap<>();
        values.put(grid.axes().getFirst().name(), row);
        if (grid.axes().size() > 1) {
            values.put(grid.axes().get(1).name(), column);
        }
        return cells.apply(values);
    }
}
