package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.text.RowWarnings.Kind;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events of a table, in the order of its rows.
 *
 * <p>A row without data (units, a total, a note, a repeated header) is skipped with a warning, and so is an occasional invalid row.
 * Many invalid rows mean that the table is misinterpreted, which is an error. So is one invalid order book update, because every
 * later state of the book depends on it, and a number that is out of range, because it is valid data.
 */
final class TextSource implements EventSource {
    /** This many invalid rows are tolerated, plus one in {@link #ROWS_PER_INVALID}. */
    private static final int MAX_INVALID = 10;

    private static final int ROWS_PER_INVALID = 1_000;

    /** In a short table, more than one invalid row needs this many events each. */
    private static final int MIN_EVENTS_PER_INVALID = 10;

    private final TextFile file;
    private final Layout layout;
    private final List<SourceInstrument> instruments;
    private final Rows rows;
    private final RowWarnings warnings;
    private final RowReader reader;
    private final SymbolColumn symbols;
    private final @Nullable String quantityWarning;
    private final MarketEvent event = new MarketEvent();
    /** The second event of a row that has a mark price beside its main data. */
    private final MarketEvent following = new MarketEvent();

    private final MarketEvent swapped = new MarketEvent();

    /** Null if events are ordered by their time alone. */
    private final @Nullable ArrivalOrder arrivals;

    private long validRows;
    private boolean hasFollowing;

    /** Whether {@link #rows} stands at a row that belongs to the next event. */
    private boolean isRowLeft;

    /** @param symbols gives the instrument of a row; negative if it is not wanted */
    TextSource(
            TextFile file,
            Layout layout,
            TextOptions options,
            List<SourceInstrument> instruments,
            SymbolColumn symbols,
            @Nullable String quantityWarning)
            throws IOException {
        this.file = file;
        this.layout = layout;
        this.instruments = instruments;
        this.symbols = symbols;
        this.quantityWarning = quantityWarning;
        rows = new Rows(file, layout.separator());
        warnings = new RowWarnings(file);
        reader = new RowReader(rows, layout, options, warnings, instruments.size());
        final boolean hasArrivalTimes = layout.columns().has(Column.ARRIVAL_TIME);
        final boolean isBook =
                layout.kind() == TableKind.DEPTH || (layout.kind() == TableKind.QUOTES && hasArrivalTimes);
        final boolean isInArrivalOrder = !layout.times().isNewestFirst() && (hasArrivalTimes || !options.isSorted());
        arrivals = isBook && isInArrivalOrder ? new ArrivalOrder(instruments.size()) : null;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public boolean next() throws IOException {
        if (hasFollowing) {
            hasFollowing = false;
            following.tell(event);
            return true;
        }
        while (isRowLeft || nextRow()) {
            isRowLeft = false;
            final long timeNs = rowTimeNs();
            if (timeNs != TimeText.NONE && read(timeNs)) {
                return true;
            }
        }
        final long invalid = warnings.count(Kind.INVALID);
        if (invalid > 0 && (validRows == 0 || (invalid > 1 && invalid * MIN_EVENTS_PER_INVALID > validRows))) {
            throw warnings.failure(Kind.INVALID);
        }
        if (validRows == 0 && warnings.count(Kind.NO_DATA) > 0) {
            throw warnings.failure(Kind.NO_DATA);
        }
        return false;
    }

    private boolean nextRow() throws IOException {
        while (rows.next()) {
            if (rows.line() >= layout.firstLine() && !rows.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** {@link TimeText#NONE} for a row that is skipped. */
    private long rowTimeNs() throws MarketFileException {
        try {
            return reader.timeNs();
        } catch (IllegalArgumentException e) {
            if (reader.hasPrice()) {
                skipInvalid(e);
            } else {
                warnings.add(Kind.NO_DATA, rows.line(), cause(e));
            }
            return TimeText.NONE;
        }
    }

    private boolean read(long rowNs) throws IOException {
        try {
            checkWidth();
            final int instrument = symbols.number(rows);
            if (instrument < 0) {
                validRows++;
                return false;
            }
            final long arrivalNs = arrivals == null ? TimeText.NONE : reader.arrivalNs();
            final long timeNs = arrivals == null
                    ? reader.resolve(rowNs, instrument)
                    : arrivals.timeNs(instrument, rowNs, arrivalNs);
            final boolean hasEvent = layout.kind() == TableKind.DEPTH
                    ? readUpdate(timeNs, rowNs, instrument)
                    : reader.read(timeNs, instrument, instruments.get(instrument), event);
            if (!hasEvent) {
                warnings.add(Kind.NO_PRICE, rows.line(), "");
            } else if (layout.side().marks() != SideData.Marks.NONE) {
                readSideMark(instrument);
            }
            validRows++;
            return hasEvent;
        } catch (IllegalArgumentException e) {
            skipInvalid(e);
            return false;
        }
    }

    /** The two events of a row keep the direction of the table's time. */
    private void readSideMark(int instrument) {
        hasFollowing = reader.readSideMark(event, instruments.get(instrument), following);
        if (hasFollowing
                && (following.timeNs() < event.timeNs()) != layout.times().isNewestFirst()) {
            event.tell(swapped);
            following.tell(event);
            swapped.tell(following);
        }
    }

    private void skipInvalid(IllegalArgumentException e) throws MarketFileException {
        if (e instanceof NumberText.RangeException) {
            throw new MarketFileException(
                    file,
                    rows.line(),
                    cause(e)
                            + "; the unit follows from the first rows, so correct this row or split the file before it");
        }
        if (layout.kind() == TableKind.DEPTH) {
            throw new MarketFileException(
                    file,
                    rows.line(),
                    cause(e) + "; an order book update cannot be skipped, so correct or delete this row");
        }
        warnings.add(Kind.INVALID, rows.line(), cause(e));
        if (warnings.count(Kind.INVALID) > MAX_INVALID + validRows / ROWS_PER_INVALID) {
            throw warnings.failure(Kind.INVALID);
        }
    }

    private String cause(IllegalArgumentException e) {
        return layout.columns().name(reader.column()) + ": " + e.getMessage();
    }

    private void checkWidth() {
        for (int i = layout.columns().count(); i < rows.count(); i++) {
            if (!Texts.isBlank(rows.bytes(), rows.begin(i), rows.end(i))) {
                throw new IllegalArgumentException("the row has " + rows.count() + " fields but the table has "
                        + layout.columns().count() + " columns; put numbers that contain a comma in quotes");
            }
        }
    }

    /** Reads all rows of one order book update. */
    private boolean readUpdate(long timeNs, long rowNs, int instrument) throws IOException {
        final long id = reader.updateId();
        final long arrivalNs = reader.arrivalNs();
        final boolean isSnapshot = reader.isSnapshot();
        event.depthBegin(timeNs, instrument, isSnapshot);
        boolean isSame = true;
        while (isSame) {
            checkWidth();
            reader.read(timeNs, instrument, instruments.get(instrument), event);
            isRowLeft = nextRow();
            final long nextNs = isRowLeft ? rowTimeNs() : TimeText.NONE;
            isRowLeft = nextNs != TimeText.NONE;
            isSame = isRowLeft
                    && (arrivalNs == TimeText.NONE ? nextNs == rowNs : reader.arrivalNs() == arrivalNs)
                    && reader.updateId() == id
                    && reader.isSnapshot() == isSnapshot
                    && symbols.number(rows) == instrument;
        }
        event.depthEnd();
        return true;
    }

    @Override
    public List<String> remarks() {
        final List<String> lines = warnings.lines();
        if (quantityWarning != null) {
            lines.add(file.name() + ": " + quantityWarning);
        }
        return lines;
    }

    @Override
    public double progress() {
        return rows.progress();
    }

    /** The current position, for messages. */
    String place() {
        return file.place(rows.line());
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
