package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.arrow.ArrowFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Finds out how a table writes dates and numbers: in the only way that all its rows allow. Where some rows allow several
 * ways that mean different things, it reads on until another row decides, if need be to the end.
 */
final class SpellingFinder {
    private static final int ROWS_MIN = 200;

    private final TextFile file;
    private final Columns columns;
    private final char separator;
    private final Ways<TimeText> dates;
    private final Ways<NumberText> numbers;

    private SpellingFinder(TextFile file, char separator, Columns columns, TextOptions options) {
        this.file = file;
        this.separator = separator;
        this.columns = columns;
        this.dates = new Ways<>(Stream.of(DateOrder.values())
                .filter(order -> options.dateOrder() == null || options.dateOrder() == order)
                .map(order -> new TimeText(order, options.zone()))
                .toList());
        this.numbers = new Ways<>(Stream.of(false, true)
                .filter(hasComma -> options.hasDecimalComma() == null
                        || options.hasDecimalComma().equals(hasComma))
                .map(NumberText::new)
                .toList());
    }

    /** @throws IOException if no row decides what the table means */
    static Spelling find(TextFile file, char separator, long firstLine, Columns columns, TextOptions options)
            throws IOException {
        final SpellingFinder finder = new SpellingFinder(file, separator, columns, options);
        if (!hasOnlyNumbers(file)) {
            finder.read(firstLine);
        }
        return new Spelling(finder.dateOrder(), finder.hasDecimalComma());
    }

    private static boolean hasOnlyNumbers(TextFile file) throws IOException {
        if (file.format() != Format.FEATHER) {
            return false;
        }
        try (ArrowFile table = ArrowFile.open(file.path())) {
            return table.hasOnlyFloatsAndTimes();
        }
    }

    private void read(long firstLine) throws IOException {
        try (Rows rows = new Rows(file, separator)) {
            int count = 0;
            while ((count < ROWS_MIN || dates.isOpen() || numbers.isOpen()) && rows.next()) {
                if (rows.line() >= firstLine && !rows.isEmpty()) {
                    look(rows);
                    count++;
                }
            }
        }
    }

    private void look(Rows rows) {
        final int time = columns.place(columns.ofTime());
        if (time < rows.count()) {
            dates.look(way -> way.parse(rows.bytes(), rows.begin(time), rows.end(time)), rows, time);
        }
        for (final Column column : Column.NUMBERS) {
            final int place = columns.place(column);
            if (place >= 0 && place < rows.count()) {
                final int end = column == Column.FUNDING_RATE ? StatedUnits.endOfRate(rows, place) : rows.end(place);
                numbers.look(
                        way -> Double.doubleToLongBits(way.approximate(rows.bytes(), rows.begin(place), end)),
                        rows,
                        place);
            }
        }
    }

    private DateOrder dateOrder() throws IOException {
        if (dates.isOpen()) {
            if (dates.doubtful.contains(".")) {
                return DateOrder.DAY_FIRST; // nobody writes a month first with points
            }
            throw new MarketFileException(
                    file,
                    dates.doubtfulLine,
                    dates.doubtful + " is an ambiguous date, and no other row resolves it: add --dates "
                            + DateOrder.DAY_FIRST + " or --dates " + DateOrder.MONTH_FIRST);
        }
        return dates.left.getFirst().order();
    }

    private boolean hasDecimalComma() throws IOException {
        if (numbers.isOpen()) {
            final boolean isPoint = numbers.doubtful.contains(".");
            final boolean isFromSpreadsheet = separator != ',' && !dates.doubtful.isEmpty();
            if (isPoint && !isFromSpreadsheet) {
                return false;
            }
            throw new MarketFileException(
                    file,
                    numbers.doubtfulLine,
                    numbers.doubtful
                            + " is an ambiguous number (decimal mark or thousands separator), and no other row resolves it:"
                            + " add --decimal point or --decimal comma");
        }
        return numbers.left.getFirst().hasDecimalComma();
    }

    /** The ways that are left, and the first text that means different things in them. */
    private static final class Ways<T> {
        private final List<T> left;
        private String doubtful = "";
        private long doubtfulLine;

        private Ways(List<T> all) {
            left = new ArrayList<>(all);
        }

        /** @param read throws IllegalArgumentException where a way does not allow the text */
        private void look(ToLongFunction<T> read, Rows rows, int place) {
            final List<T> possible = new ArrayList<>();
            long first = 0;
            boolean differs = false;
            for (final T way : left) {
                try {
                    final long value = read.applyAsLong(way);
                    differs |= !possible.isEmpty() && value != first;
                    first = value;
                    possible.add(way);
                } catch (IllegalArgumentException e) {
                    // Not in this way.
                }
            }
            if (possible.isEmpty()) {
                return; // a total or the like: whoever reads the rows will say
            }
            left.retainAll(possible);
            if (differs && doubtful.isEmpty()) {
                doubtful = rows.text(place);
                doubtfulLine = rows.line();
            }
        }

        private boolean isOpen() {
            return !doubtful.isEmpty() && left.size() > 1;
        }
    }
}
