package io.lockstep.marketfiles.text;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.FundingSchedule;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketListener;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Turns rows into events. */
final class RowReader {

    /** Rates are told in 10^-9, and read more precisely: computed ones have many digits. */
    private static final int RATE_EXPONENT = -15;

    private static final long RATE_PARTS = 1_000_000;

    /** Rounding changes a price of this many units by at most 0.05%. */
    private static final long MIN_ROUNDED_PRICE = 1_000;

    private static final Map<String, Side> SIDES = words(Map.of(
            Side.BUY, "b buy buyer bid bids",
            Side.SELL, "s sell seller a ask asks offer",
            Side.NULL_VAL, "u unknown none null nan -"));
    private static final Map<String, Boolean> TRUTHS =
            words(Map.of(true, "true t yes y 1 1.0", false, "false f no n 0 0.0"));

    private final Rows rows;
    private final Layout layout;
    private final RowWarnings warnings;
    private final Columns columns;
    private final TimeText times;

    /** Of the other times in a row, so that each column has its own last date. */
    private final TimeText otherTimes;

    private final NumberText numbers;
    private final int rateDigits;
    private final Meanings<Side> sides = new Meanings<>(SIDES);
    private final Meanings<Boolean> truths = new Meanings<>(TRUTHS);
    private final CandleRow candle = new CandleRow();
    private final CandleTimes candleTimes;
    private final PreviousRow[] previous;

    /** What is being read, to name it if it is wrong. */
    private Column column = Column.TIME;

    RowReader(Rows rows, Layout layout, TextOptions options, RowWarnings warnings, int instruments) {
        previous = new PreviousRow[instruments];
        Arrays.setAll(previous, _ -> new PreviousRow(layout));
        candleTimes = new CandleTimes(layout, options.zone());
        this.warnings = warnings;
        this.rows = rows;
        this.layout = layout;
        this.columns = layout.columns();
        rateDigits = StatedUnits.rateDigits(columns);
        times = new TimeText(layout.spelling().dateOrder(), options.zone());
        otherTimes = new TimeText(layout.spelling().dateOrder(), options.zone());
        numbers = new NumberText(layout.spelling().hasDecimalComma());
    }

    private static <T> Map<String, T> words(Map<T, String> ofMeanings) {
        final Map<String, T> words = new HashMap<>();
        ofMeanings.forEach((meaning, all) -> {
            for (final String word : all.split(" ")) {
                words.put(word, meaning);
            }
        });
        return words;
    }

    /** The column that was read last. */
    Column column() {
        return column;
    }

    /**
     * When the row's event happened, or the row's candle began or ended.
     *
     * @throws IllegalArgumentException if there is no time
     */
    long timeNs() {
        final int place = place(columns.ofTime());
        final int clock = columns.place(Column.CLOCK);
        final long timeNs = clock >= 0 && clock < rows.count()
                ? times.parse(rows.bytes(), rows.begin(place), rows.end(place), rows.begin(clock), rows.end(clock))
                : times.parse(rows.bytes(), rows.begin(place), rows.end(place));
        if (timeNs == TimeText.NONE) {
            throw new IllegalArgumentException("the time is missing");
        }
        return timeNs;
    }

    /** Corrects the result of {@link #timeNs} once the row's instrument is known. */
    long resolve(long timeNs, int instrument) {
        return previous[instrument].nextTimeNs(times, timeNs);
    }

    /** When the recorder received the row; {@link TimeText#NONE} if that is unknown. */
    long arrivalNs() {
        return columns.has(Column.ARRIVAL_TIME) ? otherTime(Column.ARRIVAL_TIME) : TimeText.NONE;
    }

    private long otherTime(Column wanted) {
        final int place = place(wanted);
        return otherTimes.parse(rows.bytes(), rows.begin(place), rows.end(place));
    }

    /** Distinguishes a data row with a bad time from a header, a note or a total. */
    boolean hasPrice() {
        final int time = columns.place(columns.ofTime());
        final int price = columns.place(layout.kind().needed().getFirst());
        final boolean isLabelled = time < rows.count() && rows.text(time).matches("\\D+");
        return price < rows.count() && !isLabelled && !Double.isNaN(numbers.approximate(rows.text(price)));
    }

    /**
     * Tells the row's event.
     *
     * @return false if the row has a time and no price, as some write minutes without trades
     * @throws IllegalArgumentException if something is wrong in {@link #column()}
     */
    boolean read(long timeNs, int instrument, SourceInstrument terms, MarketListener listener) {
        final int priceExponent = terms.priceExponent();
        switch (layout.kind()) {
            case CANDLES -> {
                return readCandle(timeNs, instrument, terms, listener);
            }
            case QUOTES -> readQuote(timeNs, instrument, terms, listener);
            case TRADES -> {
                final long price = needed(Column.PRICE, priceExponent);
                final long quantity = needed(Column.QUANTITY, terms.quantityExponent());
                if (price == 0 && quantity == 0) {
                    return false; // Binance's futures have such rows between the trades
                }
                final Side aggressor = aggressor();
                final boolean isSale = aggressor == Side.NULL_VAL && quantity < 0; // some write no other sign of it
                listener.trade(
                        timeNs, instrument, isSale ? Side.SELL : aggressor, tradeId(), price, Math.abs(quantity));
            }
            case MARKS -> {
                return readMark(timeNs, instrument, priceExponent, listener);
            }
            case FUNDING -> listener.funding(timeNs, instrument, rate(needed(Column.FUNDING_RATE, RATE_EXPONENT)));
            case DEPTH ->
                listener.depthLevel(
                        levelSide(),
                        needed(Column.PRICE, priceExponent),
                        needed(Column.QUANTITY, terms.quantityExponent()));
        }
        return true;
    }

    private int place(Column wanted) {
        column = wanted;
        final int place = columns.place(wanted);
        if (place < 0) {
            throw new IllegalArgumentException("the table has no such column; assign it with --columns");
        }
        if (place >= rows.count()) {
            throw new IllegalArgumentException("the row has only " + rows.count() + " of " + columns.count()
                    + " fields; the file may be truncated");
        }
        return place;
    }

    /** {@link NumberText#NONE} if the table has no such column, or the field is empty. */
    private long number(Column wanted, int exponent) {
        if (!columns.has(wanted)) {
            return NumberText.NONE;
        }
        final int place = place(wanted);
        if (wanted == Column.FUNDING_RATE) {
            final int end = StatedUnits.endOfRate(rows, place);
            final int digits = end < rows.end(place) ? StatedUnits.PERCENT_DIGITS : rateDigits;
            return numbers.parseRounded(rows.bytes(), rows.begin(place), end, exponent + digits);
        }
        try {
            return numbers.parse(rows.bytes(), rows.begin(place), rows.end(place), exponent);
        } catch (NumberText.RangeException e) {
            return rounded(wanted, exponent, e);
        }
    }

    /** A quantity is rounded, but never to zero, which removes a level. A price is rounded with a warning while it stays precise. */
    private long rounded(Column wanted, int exponent, NumberText.RangeException cause) {
        final int place = place(wanted);
        final long rounded = numbers.parseRounded(rows.bytes(), rows.begin(place), rows.end(place), exponent);

        if (Column.QUANTITIES.contains(wanted)) {
            return rounded == 0 ? 1 : rounded;
        }
        if (Math.abs(rounded) < MIN_ROUNDED_PRICE) {
            throw cause;
        }
        warnings.add(RowWarnings.Kind.ROUNDED, rows.line(), String.valueOf(cause.getMessage()));
        return rounded;
    }

    private long orZero(Column wanted, int exponent) {
        final long number = number(wanted, exponent);
        return number == NumberText.NONE ? 0 : number;
    }

    private long needed(Column wanted, int exponent) {
        final long number = number(wanted, exponent);
        if (number == NumberText.NONE) {
            throw new IllegalArgumentException("the number is missing");
        }
        return number;
    }

    private void readQuote(long timeNs, int instrument, SourceInstrument terms, MarketListener listener) {
        final PreviousRow quote = previous[instrument];
        quote.bid = quoted(Column.BID_PRICE, terms.priceExponent(), quote.bid);
        quote.ask = quoted(Column.ASK_PRICE, terms.priceExponent(), quote.ask);
        final long bidQuantity = orZero(Column.BID_QUANTITY, terms.quantityExponent());
        final long askQuantity = orZero(Column.ASK_QUANTITY, terms.quantityExponent());
        listener.quote(timeNs, instrument, quote.bid, bidQuantity, quote.ask, askQuantity);
    }

    /** MetaTrader leaves a price empty that has not changed. Elsewhere, that side of the book is empty. */
    private long quoted(Column side, int exponent, long before) {
        final long price = number(side, exponent);
        if (price != NumberText.NONE) {
            return price;
        } else if (before != 0
                && columns.areOfMetaTraderTicks()
                && !layout.times().isNewestFirst()) {
            return before;
        }
        warnings.add(RowWarnings.Kind.ONE_SIDED, rows.line(), "");
        return 0;
    }

    private boolean readCandle(long timeNs, int instrument, SourceInstrument terms, MarketListener listener) {
        final int exponent = terms.priceExponent();
        candle.close = number(Column.CLOSE, exponent);
        candle.open = number(Column.OPEN, exponent);
        if (candle.open == NumberText.NONE && candle.close == NumberText.NONE) {
            return false;
        }
        candle.high = needed(Column.HIGH, exponent);
        candle.low = needed(Column.LOW, exponent);
        candle.open = needed(Column.OPEN, exponent);
        candle.close = needed(Column.CLOSE, exponent);
        candle.volume = orZero(Column.VOLUME, terms.quantityExponent());
        if (candle.volume == 0 && columns.has(Column.VOLUME) && number(Column.VOLUME, 0) == NumberText.NONE) {
            warnings.add(RowWarnings.Kind.NO_VOLUME, rows.line(), "");
        }
        candle.quoteVolume = quoteVolume();
        setTimes(timeNs);
        listener.candle(instrument, candle);
        return true;
    }

    private long quoteVolume() {
        if (!columns.has(Column.QUOTE_VOLUME)) {
            return 0;
        }
        final int place = place(Column.QUOTE_VOLUME);
        return Math.max(
                0,
                numbers.parseRounded(rows.bytes(), rows.begin(place), rows.end(place), Candle.QUOTE_VOLUME_EXPONENT));
    }

    private void setTimes(long statedNs) {
        final TimeGrid grid = layout.times().grid();
        final long timeNs = grid.fit(statedNs);
        if (timeNs != statedNs) {
            warnings.add(RowWarnings.Kind.OFF_GRID, rows.line(), "");
        }
        if (!columns.has(Column.CLOSE_TIME)) {
            candleTimes.fromOpen(candle, timeNs);
        } else if (!columns.has(Column.TIME)) {
            candleTimes.fromClose(candle, timeNs);
        } else if (!candleTimes.fromBoth(
                candle,
                timeNs,
                otherTimes.resolve(otherTime(Column.CLOSE_TIME), statedNs + 1, 1),
                timeNs == statedNs ? TimeGrid.NONE : grid)) {
            warnings.add(RowWarnings.Kind.CLOSE_TIME, rows.line(), "it is not after the open time");
        }
    }

    private boolean readMark(long timeNs, int instrument, int exponent, MarketListener listener) {
        final long mark = number(Column.MARK_PRICE, exponent);
        if (mark == NumberText.NONE) {
            return false; // Tardis has such rows until the first mark price arrives
        }
        final long next = columns.has(Column.NEXT_FUNDING) ? nextFundingNs() : 0;
        final long rate = next == 0 ? 0 : number(Column.FUNDING_RATE, RATE_EXPONENT);
        final PreviousRow last = previous[instrument];
        last.fundingRatePpb = rate == NumberText.NONE ? last.fundingRatePpb : rate(rate);
        listener.mark(timeNs, instrument, mark, orZero(Column.INDEX_PRICE, exponent), last.fundingRatePpb, next);
        return true;
    }

    /** Reads the mark price beside a row's candle, quote or trade. Returns false if the field is empty or invalid. */
    boolean readSideMark(MarketEvent main, SourceInstrument terms, MarketListener listener) {
        final boolean isAtOpen =
                layout.kind() == TableKind.CANDLES && layout.side().marks() == SideData.Marks.AT_ROW_TIME;
        try {
            return readMark(
                    isAtOpen ? main.openTimeNs() : main.timeNs(), main.instrument(), terms.priceExponent(), listener);
        } catch (IllegalArgumentException e) {
            warnings.add(RowWarnings.Kind.SIDE_DATA, rows.line(), columns.name(column) + ": " + e.getMessage());
            return false;
        }
    }

    /** Adds the funding rate beside a row's prices, unless the field is empty. */
    void addRate(RateColumn rates) {
        try {
            final long rate = number(Column.FUNDING_RATE, RATE_EXPONENT);
            if (rate != NumberText.NONE) {
                final long nextNs = columns.has(Column.NEXT_FUNDING) ? nextFundingNs() : 0;
                rates.add(timeNs(), rate(rate), nextNs, statedIntervalNs());
            }
        } catch (IllegalArgumentException e) {
            warnings.add(RowWarnings.Kind.SIDE_DATA, rows.line(), columns.name(column) + ": " + e.getMessage());
        }
    }

    private long statedIntervalNs() {
        return columns.has(Column.FUNDING_HOURS) ? StatedUnits.intervalNs(rows.text(place(Column.FUNDING_HOURS))) : 0;
    }

    /** Adds the funding payment that the row reports or announces, if any. */
    void addPayment(FundingSchedule schedule) {
        try {
            final long dueNs = layout.kind() == TableKind.FUNDING
                    ? timeNs()
                    : columns.has(Column.NEXT_FUNDING) ? nextFundingNs() : 0;
            if (dueNs != 0) {
                schedule.add(dueNs, statedIntervalNs());
            }
        } catch (IllegalArgumentException _) {
            // An invalid row is reported when its event is read.
        }
    }

    private long nextFundingNs() {
        final long next = otherTime(Column.NEXT_FUNDING);
        return next == TimeText.NONE ? 0 : next;
    }

    private static long rate(long precise) {
        return Math.floorDiv(precise + RATE_PARTS / 2, RATE_PARTS);
    }

    private long tradeId() {
        return id(Column.TRADE_ID);
    }

    /** Of an update of the book; 0 if there is none. */
    long updateId() {
        return id(Column.UPDATE_ID);
    }

    /** Whether the update of the book is all there is. */
    boolean isSnapshot() {
        return columns.has(Column.IS_SNAPSHOT)
                ? isTrue(Column.IS_SNAPSHOT)
                : Column.simple(columns.name(Column.UPDATE_ID)).equals("lastupdateid");
    }

    /** 0 if there is none, or one with letters. */
    private long id(Column wanted) {
        if (!columns.has(wanted)) {
            return 0;
        }
        final int place = place(wanted);
        long id = 0;
        for (int at = rows.begin(place); at < rows.end(place); at++) {
            final int digit = rows.bytes()[at] - '0';
            if (digit < 0 || digit > 9) {
                return numbers.parseFloatId(rows.bytes(), rows.begin(place), rows.end(place));
            }
            id = 10 * id + digit;
        }
        return id;
    }

    private Side aggressor() {
        if (columns.has(Column.BUYER_IS_MAKER)) {
            return isTrue(Column.BUYER_IS_MAKER) ? Side.SELL : Side.BUY;
        }
        if (columns.has(Column.SIDE_CODE)) {
            final long code = number(Column.SIDE_CODE, 0);
            return code == 1 ? Side.SELL : code == 2 ? Side.BUY : Side.NULL_VAL;
        }
        return columns.has(Column.SIDE) ? side() : Side.NULL_VAL;
    }

    private Side levelSide() {
        if (columns.has(Column.IS_ASK)) {
            return isTrue(Column.IS_ASK) ? Side.SELL : Side.BUY;
        }
        final Side side = side();
        if (side == Side.NULL_VAL) {
            throw new IllegalArgumentException("the side of the level is missing; expected bid or ask");
        }
        return side;
    }

    private Side side() {
        final int place = place(Column.SIDE);
        if (Texts.isBlank(rows.bytes(), rows.begin(place), rows.end(place))) {
            return Side.NULL_VAL;
        }
        final Side side = sides.of(rows.bytes(), rows.begin(place), rows.end(place));
        if (side == null) {
            throw new IllegalArgumentException(rows.text(place) + " is not a side; expected buy, sell, bid or ask");
        }
        return side;
    }

    private boolean isTrue(Column wanted) {
        final int place = place(wanted);
        final Boolean truth = truths.of(rows.bytes(), rows.begin(place), rows.end(place));
        if (truth == null) {
            final boolean isEmpty = Texts.isBlank(rows.bytes(), rows.begin(place), rows.end(place));
            throw new IllegalArgumentException(
                    "expected true or false, but found " + (isEmpty ? "an empty field" : rows.text(place)));
        }
        return truth;
    }
}
