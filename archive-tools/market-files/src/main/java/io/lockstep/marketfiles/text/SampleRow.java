package io.lockstep.marketfiles.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A row at the beginning of a table, for finding out what it is. */
record SampleRow(long line, List<String> fields) {
    /** More than any title, and enough rows to know their interval. */
    private static final int ROWS = 200;

    /** Empty where the row is too short. */
    String field(int place) {
        return place < fields.size() ? fields.get(place) : "";
    }

    /** The number of fields that are not empty. */
    long filled() {
        return fields.stream().filter(field -> !field.isEmpty()).count();
    }

    /** Whether the row has exactly this many columns, apart from empty ones at its end. */
    boolean hasWidth(int columns) {
        return fields.size() >= columns && fields.stream().skip(columns).allMatch(String::isEmpty);
    }

    static List<SampleRow> of(TextFile file, char separator) throws IOException {
        final List<SampleRow> sample = new ArrayList<>();
        try (Rows rows = new Rows(file, separator)) {
            while (sample.size() < ROWS && rows.next()) {
                final List<String> fields = new ArrayList<>();
                for (int i = 0; i < rows.count(); i++) {
                    fields.add(rows.text(i));
                }
                if (!rows.isEmpty()) {
                    sample.add(new SampleRow(rows.line(), fields));
                }
            }
        }
        return sample;
    }
}
