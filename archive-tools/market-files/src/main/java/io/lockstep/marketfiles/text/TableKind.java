package io.lockstep.marketfiles.text;

import java.util.List;
import java.util.Locale;

/** What a table's rows are, with the columns by which it is known. The first that fits counts. */
public enum TableKind {
    CANDLES(List.of(Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE), Column.VOLUME, Column.QUOTE_VOLUME),
    QUOTES(List.of(Column.BID_PRICE, Column.ASK_PRICE), Column.BID_QUANTITY, Column.ASK_QUANTITY),
    MARKS(List.of(Column.MARK_PRICE), Column.INDEX_PRICE, Column.FUNDING_RATE, Column.NEXT_FUNDING),
    FUNDING(List.of(Column.FUNDING_RATE)),
    DEPTH(
            List.of(Column.PRICE, Column.QUANTITY),
            Column.SIDE,
            Column.IS_ASK,
            Column.IS_SNAPSHOT,
            Column.UPDATE_ID,
            Column.ARRIVAL_TIME),
    TRADES(
            List.of(Column.PRICE, Column.QUANTITY),
            Column.TRADE_ID,
            Column.SIDE,
            Column.SIDE_CODE,
            Column.BUYER_IS_MAKER);

    private static final List<Column> OF_ALL =
            List.of(Column.TIME, Column.DATE, Column.CLOCK, Column.CLOSE_TIME, Column.SYMBOL);

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Column> needed;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Column> others;

    TableKind(List<Column> needed, Column... others) {
        this.needed = needed;
        this.others = List.of(others);
    }

    /** The columns that a table of this kind must have, besides a time. */
    List<Column> needed() {
        return needed;
    }

    /** Whether something is read from such a column. */
    boolean uses(Column column) {
        return needed.contains(column) || others.contains(column) || OF_ALL.contains(column);
    }

    /** Whether a table with these columns can be one of this kind. */
    boolean isPossible(Columns columns) {
        return needed.stream().allMatch(columns::has);
    }

    /**
     * Whether it is most likely. Updates of a book have prices and quantities, as trades do, and something more; lists of funding
     * payments may have the mark price of each, and trades may have both.
     */
    boolean isLikely(Columns columns) {
        return isPossible(columns)
                && switch (this) {
                    case DEPTH ->
                        columns.has(Column.UPDATE_ID) || columns.has(Column.IS_SNAPSHOT) || columns.has(Column.IS_ASK);
                    case MARKS -> !columns.areOfPayments() && !columns.areOfTrades();
                    case FUNDING -> !columns.areOfTrades();
                    default -> true;
                };
    }

    /** As the option writes it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
