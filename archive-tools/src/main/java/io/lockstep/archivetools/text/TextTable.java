package io.lockstep.archivetools.text;

import java.util.List;
import java.util.function.Consumer;

/** Rows under each other, for people. */
public final class TextTable {
    private TextTable() {}

    /**
     * Says them line by line.
     *
     * @param rows the headings first; all of one length
     * @param names so many columns hold names, which begin below each other; numbers end below each other
     */
    public static void write(List<List<String>> rows, int names, Consumer<String> lines) {
        final int[] widths = new int[rows.getFirst().size()];
        rows.forEach(row -> {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        for (final List<String> row : rows) {
            final StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(i == 0 ? "" : "  ")
                        .append(String.format("%" + (i < names ? "-" : "") + widths[i] + "s", row.get(i)));
            }
            lines.accept(line.toString().stripTrailing());
        }
    }
}
