package io.lockstep.marketfiles.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntBiFunction;

/** Finds the instrument of a row from its symbol and exchange. Each spelling is looked up once; after that nothing is allocated. */
final class SymbolColumn {
    @SuppressWarnings("ArrayRecordComponent")
    private record Spelled(byte[] exchange, byte[] symbol, int number) {}

    private final int exchangePlace;
    private final int symbolPlace;
    private final ToIntBiFunction<String, String> numbers;
    private final List<Spelled> found = new ArrayList<>();

    /** Where the last one stands: the next is the same, or often the one behind it. */
    private int last;

    /**
     * A negative place stands for a column that is empty in all rows.
     *
     * @param numbers is asked once for each exchange and symbol, as the rows spell them
     */
    SymbolColumn(int exchangePlace, int symbolPlace, ToIntBiFunction<String, String> numbers) {
        this.exchangePlace = exchangePlace;
        this.symbolPlace = symbolPlace;
        this.numbers = numbers;
    }

    boolean isIn(Rows rows) {
        return Math.max(exchangePlace, symbolPlace) < rows.count();
    }

    int number(Rows rows) {
        if (!isIn(rows)) {
            throw new IllegalArgumentException("the row has no symbol; the file may be truncated");
        }
        for (int i = 0; i < found.size(); i++) {
            final Spelled known = found.get(last);
            if (has(rows, symbolPlace, known.symbol) && has(rows, exchangePlace, known.exchange)) {
                return known.number;
            }
            last = (last + 1) % found.size();
        }
        last = found.size();
        final int number = numbers.applyAsInt(
                exchangePlace < 0 ? "" : rows.text(exchangePlace), symbolPlace < 0 ? "" : rows.text(symbolPlace));
        found.add(new Spelled(copy(rows, exchangePlace), copy(rows, symbolPlace), number));
        return number;
    }

    private static boolean has(Rows rows, int place, byte[] text) {
        return place < 0 || Arrays.equals(text, 0, text.length, rows.bytes(), rows.begin(place), rows.end(place));
    }

    private static byte[] copy(Rows rows, int place) {
        return place < 0 ? new byte[0] : Arrays.copyOfRange(rows.bytes(), rows.begin(place), rows.end(place));
    }
}
