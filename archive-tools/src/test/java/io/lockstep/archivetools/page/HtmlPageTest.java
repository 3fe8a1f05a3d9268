package io.lockstep.archivetools.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.grid.Grid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HtmlPageTest {
    private static final String MARKUP = "</title><script>alert(1)</script>&";

    @Test
    void shouldEscapeTextOnceInEverySection() {
        final Grid grid = new Grid(List.of(new Grid.Axis(MARKUP, List.of(MARKUP))), Map.of());
        final HtmlTable table = new HtmlTable(
                MARKUP,
                List.of(new HtmlTable.Cell(MARKUP, "")),
                List.of(List.of(new HtmlTable.Cell(MARKUP, "\" onclick=\"x"))));
        final HeatMap map = new HeatMap(grid, MARKUP, MARKUP, _ -> new HeatMap.Cell(MARKUP, 1));

        assertThat(new HtmlPage(MARKUP, MARKUP, List.of(table, map), MARKUP).html())
                .startsWith("<!doctype html>")
                .contains("<h1>&lt;/title&gt;&lt;script&gt;alert(1)&lt;/script&gt;&amp;</h1>", "<table class=\"rows\">")
                .doesNotContain("<script", "onclick=\"", "&amp;lt;");
    }

    @Test
    void shouldColourAHeatMapByTheFirstTwoParameters() {
        final Grid grid = new Grid(
                List.of(
                        new Grid.Axis("fast", List.of("1", "2")),
                        new Grid.Axis("slow", List.of("9")),
                        new Grid.Axis("size", List.of("5"))),
                Map.of());
        final HeatMap map = new HeatMap(
                grid,
                "PnL",
                "best size",
                values -> new HeatMap.Cell(values.toString(), values.containsValue("1") ? -1 : 0.2));

        assertThat(map.html())
                .containsSubsequence(
                        "PnL by fast and slow, best size",
                        "var(--down) 85%",
                        "{fast=1, slow=9}",
                        "var(--up) 17%",
                        "{fast=2, slow=9}");
    }

    @Test
    void shouldLeaveOutAnEmptyTable() {
        assertThat(HtmlTable.of("Fills", List.of("time"), List.of()).html()).isBlank();
    }
}
