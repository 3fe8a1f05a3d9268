package io.lockstep.marketfiles.text;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which column of a table means what. */
final class Columns {
    private static final int NOWHERE = -1;
    private static final String VOLUME = "volume";
    private static final List<String> TIMES_OF_FUNDING = List.of("calctime", "fundingtime", "fundingratetimestamp");

    /** Of two assets, the one listed first is the quote asset. */
    private static final List<String> QUOTE_ASSETS = List.of("usdt", "usdc", "busd", "usd", "eur", "btc", "eth");

    private final int[] places = new int[Column.values().length];
    private final List<String> names;

    private Columns(List<String> names) {
        this.names = names;
        Arrays.fill(places, NOWHERE);
    }

    /**
     * By the table's names.
     *
     * @param said counts more than what a name usually means: a name, or a number from 1
     * @throws IllegalArgumentException if there is no such column
     */
    static Columns named(List<String> names, Map<Column, String> said) {
        final Columns columns = new Columns(names);
        final List<String> simple = names.stream().map(Column::simple).toList();
        final List<String> shorter = names.stream().map(Columns::withoutUnit).toList();
        for (final Column column : Column.values()) {
            final int place = best(column, simple);
            columns.places[column.ordinal()] = place == NOWHERE ? best(column, shorter) : place;
        }
        columns.findVolumes(simple);
        if (columns.has(Column.FUNDING_RATE) && !columns.has(Column.SYMBOL)) {
            // In other tables, this name is a quantity.
            columns.places[Column.SYMBOL.ordinal()] = simple.indexOf("contracts");
        }
        said.forEach((column, name) -> columns.places[column.ordinal()] = columns.find(column, name));
        return columns;
    }

    /** By their order, in a table without names. */
    static Columns ordered(List<Column> meanings) {
        final Columns columns = new Columns(IntStream.rangeClosed(1, meanings.size())
                .mapToObj(i -> "column " + i)
                .toList());
        for (int i = 0; i < meanings.size(); i++) {
            columns.places[meanings.get(i).ordinal()] = i;
        }
        return columns;
    }

    /** The same, but that nothing means this. */
    Columns without(Column... meanings) {
        final Columns columns = new Columns(names);
        System.arraycopy(places, 0, columns.places, 0, places.length);
        for (final Column column : meanings) {
            columns.places[column.ordinal()] = NOWHERE;
        }
        return columns;
    }

    /** The same, but one column has another meaning. */
    Columns renamed(Column from, Column to) {
        final Columns columns = without(from);
        columns.places[to.ordinal()] = place(from);
        return columns;
    }

    private static int best(Column column, List<String> simpleNames) {
        int best = NOWHERE;
        int bestRank = Integer.MAX_VALUE;
        for (int i = 0; i < simpleNames.size(); i++) {
            final int rank = column.rank(simpleNames.get(i));
            if (rank >= 0 && rank < bestRank) {
                bestRank = rank;
                best = i;
            }
        }
        return best;
    }

    private static String withoutUnit(String name) {
        return Column.simple(Texts.plain(name).replaceAll("[(\\[].*", ""));
    }

    /** Separates two volumes that name their assets, like "Volume BTC" and "Volume USDT". By default the base asset comes first. */
    private void findVolumes(List<String> simpleNames) {
        final List<Integer> volumes = IntStream.range(0, simpleNames.size())
                .filter(i -> simpleNames.get(i).startsWith(VOLUME))
                .boxed()
                .sorted(Comparator.comparingInt(
                        i -> QUOTE_ASSETS.reversed().indexOf(simpleNames.get(i).substring(VOLUME.length()))))
                .toList();
        if (volumes.size() == 2 && best(Column.VOLUME, simpleNames) == NOWHERE) {
            places[Column.VOLUME.ordinal()] = volumes.getFirst();
            places[Column.QUOTE_VOLUME.ordinal()] = volumes.getLast();
        }
    }

    /** The places of the other columns whose names fit a meaning equally well. Single letters differ by their case. */
    IntStream rivals(Column column) {
        final String chosen = name(column);
        final Function<String, String> key = chosen.length() == 1
                ? Function.identity()
                : column.rank(Column.simple(chosen)) >= 0 ? Column::simple : Columns::withoutUnit;
        return IntStream.range(0, names.size())
                .filter(i -> i != place(column) && key.apply(names.get(i)).equals(key.apply(chosen)));
    }

    boolean areOfMetaTraderTicks() {
        return names.contains("<FLAGS>");
    }

    /** A number is a position, unless the header itself numbers the columns, as pandas does. */
    private int find(Column column, String name) {
        final boolean isPosition = name.matches("[1-9][0-9]{0,3}") && Integer.parseInt(name) <= names.size();
        final boolean isByName = !isPosition || names.stream().allMatch(each -> each.matches("\\d{0,4}"));
        for (int i = 0; isByName && i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(name)) {
                return i;
            }
        }
        if (isPosition) {
            return Integer.parseInt(name) - 1;
        }
        throw new IllegalArgumentException(
                "--columns " + column + "=" + name + " names no column of this table: use a number from 1 to "
                        + names.size() + ", or one of " + String.join(", ", names));
    }

    boolean has(Column column) {
        return place(column) != NOWHERE;
    }

    boolean hasTime() {
        return has(Column.TIME) || has(Column.DATE) || has(Column.CLOSE_TIME);
    }

    boolean hasBothCandleTimes() {
        return has(Column.TIME) && has(Column.CLOSE_TIME);
    }

    /** Whether the column at a position has any meaning. */
    boolean isAssigned(int place) {
        return Arrays.stream(places).anyMatch(each -> each == place);
    }

    /** Negative if the table has none. */
    int place(Column column) {
        return places[column.ordinal()];
    }

    /** The column that a row's time is read from. */
    Column ofTime() {
        return has(Column.TIME) ? Column.TIME : has(Column.DATE) ? Column.DATE : Column.CLOSE_TIME;
    }

    /** Whether each row is a payment of funding: its time says so. */
    boolean areOfPayments() {
        return has(Column.FUNDING_RATE)
                && !has(Column.NEXT_FUNDING)
                && TIMES_OF_FUNDING.contains(Column.simple(name(ofTime())));
    }

    /** Whether each row is a trade: a ticker or a list of payments may have a price and a volume too. */
    boolean areOfTrades() {
        return has(Column.PRICE)
                && has(Column.QUANTITY)
                && !areOfPayments()
                && !Column.simple(name(Column.PRICE)).equals("rate")
                && (place(Column.QUANTITY) != place(Column.VOLUME) || has(Column.SIDE) || has(Column.BUYER_IS_MAKER));
    }

    /** As the table calls it. */
    String name(Column column) {
        return has(column) ? names.get(place(column)) : column.toString();
    }

    /** The names of the columns with prices, quantities or rates that have none of the used meanings. */
    List<String> unused(Predicate<Column> isUsed) {
        return Stream.concat(Column.NUMBERS.stream(), Stream.of(Column.INDEX_PRICE))
                .filter(this::has)
                .map(this::place)
                .filter(place ->
                        Arrays.stream(Column.values()).noneMatch(each -> place(each) == place && isUsed.test(each)))
                .distinct()
                .sorted()
                .map(names::get)
                .toList();
    }

    /** Each that is read, as {@code time = open_time}. */
    String meanings(Predicate<Column> isUsed) {
        return Arrays.stream(Column.values())
                .filter(column -> has(column) && isUsed.test(column))
                .map(column -> column + " = " + name(column))
                .collect(Collectors.joining(", "));
    }

    int count() {
        return names.size();
    }
}
