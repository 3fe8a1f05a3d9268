package io.lockstep.marketfiles.order;

import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketEvent.Kind;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * Notices what is told again at the same time, since a row stands twice or two files overlap: a trade with the same number, a
 * candle that began at the same time, funding, and the same quote once more. Trades without a number may well be alike, and
 * updates of a book do no harm.
 */
final class Repetitions {
    /** What was told of an instrument at the time of its last event of a kind. */
    private static final class Told {
        private static final int VALUES = 4;

        private long timeNs = Long.MIN_VALUE;
        private long[] marks = new long[4];
        private int count;
        private long highest;
        private final long[] values = new long[VALUES];

        /** @param mark what tells one event from others at the same time */
        private boolean add(long newTimeNs, long mark) {
            if (newTimeNs != timeNs) {
                timeNs = newTimeNs;
                count = 0;
            } else if (mark <= highest && contains(mark)) {
                return false;
            }
            highest = count == 0 ? mark : Math.max(highest, mark);
            if (count == marks.length) {
                marks = Arrays.copyOf(marks, 2 * count);
            }
            marks[count++] = mark;
            return true;
        }

        private boolean contains(long mark) {
            for (int i = count - 1; i >= 0; i--) {
                if (marks[i] == mark) {
                    return true;
                }
            }
            return false;
        }

        /** Keeps the prices of a new candle, and compares those of a repeated one. */
        private boolean contradicts(MarketEvent candle, boolean isNew) {
            boolean differs = false;
            for (int i = 0; i < VALUES; i++) {
                values[i] = isNew ? candle.value(i + 1) : values[i];
                differs |= values[i] != candle.value(i + 1);
            }
            return differs;
        }

        private boolean addValues(MarketEvent event) {
            boolean isNew = event.timeNs() != timeNs;
            timeNs = event.timeNs();
            for (int i = 0; i < VALUES; i++) {
                isNew |= values[i] != event.value(i);
                values[i] = event.value(i);
            }
            return isNew;
        }
    }

    private final Told[][] told;
    private long repeated;
    private long conflicting;
    private long firstConflictNs;

    Repetitions(int instruments) {
        told = new Told[Kind.values().length][instruments];
        for (final Told[] ofKind : told) {
            Arrays.setAll(ofKind, i -> new Told());
        }
    }

    boolean isNew(MarketEvent event) {
        final Told before = told[event.kind().ordinal()][event.instrument()];
        final boolean isNew = switch (event.kind()) {
            case TRADE -> event.value(0) == 0 || before.add(event.timeNs(), event.value(0));
            case CANDLE -> before.add(event.timeNs(), event.value(0));
            case FUNDING -> before.add(event.timeNs(), 0);
            case QUOTE, MARK -> before.addValues(event);
            case DEPTH -> true;
        };
        if (event.kind() == Kind.CANDLE && before.contradicts(event, isNew)) {
            firstConflictNs = conflicting++ == 0 ? event.openTimeNs() : firstConflictNs;
        } else if (!isNew) {
            repeated++;
        }
        return isNew;
    }

    void addRemarks(List<String> remarks) {
        if (repeated > 0) {
            remarks.add("skipped duplicate events: " + repeated);
        }
        if (conflicting > 0) {
            remarks.add("skipped candles that repeat a time with other prices: " + conflicting + ", the first at "
                    + Instant.ofEpochSecond(0, firstConflictNs)
                    + ". Check for overlapping files, a missing symbol column, or local times without --zone");
        }
    }
}
