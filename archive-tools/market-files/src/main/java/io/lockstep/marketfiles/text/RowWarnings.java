package io.lockstep.marketfiles.text;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects what was skipped or repaired while a table was read: one warning for each kind, however many rows it affects. */
final class RowWarnings {
    enum Kind {
        NO_DATA("skipped %s without data"),
        INVALID("skipped %s with invalid data"),
        NO_PRICE("skipped %s with a time but no price"),
        ONE_SIDED("%s with an empty bid or ask cannot be traded on that side"),
        NO_VOLUME("%s with an empty volume count as having none"),
        CLOSE_TIME("replaced an impossible close time in %s"),
        OFF_GRID("moved the time of %s to the start of the candle, from which it differs slightly"),
        SIDE_DATA("skipped an invalid mark price or funding rate in %s"),
        ROUNDED("rounded the prices of %s");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    private static final class Tally {
        private final long firstLine;
        private final String firstCause;
        private long count;
        private long lastLine;

        private Tally(long firstLine, String firstCause) {
            this.firstLine = firstLine;
            this.firstCause = firstCause;
        }
    }

    private final TextFile file;
    private final Map<Kind, Tally> tallies = new EnumMap<>(Kind.class);

    RowWarnings(TextFile file) {
        this.file = file;
    }

    /** @param cause may be empty */
    void add(Kind kind, long line, String cause) {
        Tally tally = tallies.get(kind);
        if (tally == null) {
            tally = new Tally(line, cause);
            tallies.put(kind, tally);
        }
        tally.count += line == tally.lastLine ? 0 : 1;
        tally.lastLine = line;
    }

    long count(Kind kind) {
        final Tally tally = tallies.get(kind);
        return tally == null ? 0 : tally.count;
    }

    /** The error for a table that has too many rows of a kind, at the first of them. */
    MarketFileException failure(Kind kind) {
        final Tally tally = tallies.getOrDefault(kind, new Tally(0, ""));
        final String more = tally.count > 1
                ? " (" + tally.count + " invalid rows up to " + file.format().place(tally.lastLine) + ")"
                : "";
        return new MarketFileException(file, tally.firstLine, tally.firstCause + more);
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        tallies.forEach((kind, tally) -> lines.add(file.name() + ": "
                + kind.text.replace("%s", tally.count == 1 ? "1 row" : tally.count + " rows")
                + (tally.count == 1 ? ", at " : ", the first at ")
                + file.format().place(tally.firstLine)
                + (tally.firstCause.isEmpty() ? "" : ": " + tally.firstCause)));
        return lines;
    }
}
