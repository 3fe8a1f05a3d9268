package io.lockstep.archivetools.page;

import java.util.List;

/** A scrollable table with a title. Without rows, nothing is rendered. */
public record HtmlTable(String title, List<Cell> headings, List<List<Cell>> rows) implements HtmlView {
    /** @param style classes of {@code page.css}, such as {@code number up}; may be empty */
    public record Cell(String text, String style) {}

    /** A table of unstyled text. */
    public static HtmlTable of(String title, List<String> headings, List<List<String>> rows) {
        return new HtmlTable(
                title, cells(headings), rows.stream().map(HtmlTable::cells).toList());
    }

    private static List<Cell> cells(List<String> texts) {
        return texts.stream().map(text -> new Cell(text, "")).toList();
    }

    @Override
    public String template() {
        return "page/table.jte";
    }
}
