package io.lockstep.marketfiles.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/** Tells whose row it is. Each spelling is looked up once; after that nothing is allocated. */
final class SymbolColumn {
    private final int place;
    private final ToIntFunction<String> numbers;
    private final List<byte[]> spellings = new ArrayList<>();
    private final List<Integer> found = new ArrayList<>();

    /** Where the last one stands: the next is the same, or often the one behind it. */
    private int last;

    /**
     * @param place negative if there is no such column, and all rows are of one
     * @param numbers is asked for each symbol, in its joined form
     */
    SymbolColumn(int place, ToIntFunction<String> numbers) {
        this.place = place;
        this.numbers = numbers;
    }

    int number(Rows rows) {
        if (place < 0) {
            return found.isEmpty() ? add("", new byte[0]) : found.getFirst();
        }
        if (place >= rows.count()) {
            throw new IllegalArgumentException("the row has no symbol; the file may be truncated");
        }
        final int begin = rows.begin(place);
        final int end = rows.end(place);
        for (int i = 0; i < found.size(); i++) {
            final int at = (last + i) % found.size();
            final byte[] spelling = spellings.get(at);
            if (Arrays.equals(spelling, 0, spelling.length, rows.bytes(), begin, end)) {
                last = at;
                return found.get(at);
            }
        }
        last = found.size();
        return add(FileNames.joined(rows.text(place)), Arrays.copyOfRange(rows.bytes(), begin, end));
    }

    private int add(String symbol, byte[] spelling) {
        final int number = numbers.applyAsInt(symbol);
        spellings.add(spelling);
        found.add(number);
        return number;
    }
}
