package io.lockstep.archivetools.metrics;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Results by UTC day. A trade counts on the day of its exit. A day without data has no row. */
public final class Days {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** A day or a month. */
    public record Row(LocalDate from, long profitUnits, long trades, double turnover) {
        private Row plus(Row later) {
            return new Row(from, profitUnits + later.profitUnits, trades + later.trades, turnover + later.turnover);
        }
    }

    private static final class Totals {
        private long profitUnits;
        private long trades;
        private double turnover;
    }

    private final Map<Long, Totals> byDay = new TreeMap<>();
    private long cachedFromNs;
    private long cachedToNs;
    private Totals cached = new Totals();
    private long profitUnits;

    /** @param newProfitUnits since the start of the test */
    public void onProfit(long timeNs, long newProfitUnits) {
        at(timeNs).profitUnits += newProfitUnits - profitUnits;
        profitUnits = newProfitUnits;
    }

    void onTrade(long exitNs) {
        at(exitNs).trades++;
    }

    public void onFill(long timeNs, double value) {
        at(timeNs).turnover += value;
    }

    private Totals at(long timeNs) {
        if (timeNs < cachedFromNs || timeNs >= cachedToNs) {
            final long day = Math.floorDiv(timeNs, DAY_NS);
            cachedFromNs = day * DAY_NS;
            cachedToNs = cachedFromNs + DAY_NS;
            cached = byDay.computeIfAbsent(day, _ -> new Totals());
        }
        return cached;
    }

    /** Oldest first. */
    public List<Row> days() {
        final List<Row> rows = new ArrayList<>();
        byDay.forEach((day, totals) ->
                rows.add(new Row(LocalDate.ofEpochDay(day), totals.profitUnits, totals.trades, totals.turnover)));
        return rows;
    }

    /** Oldest first, each dated on its first day. */
    public List<Row> months() {
        return List.copyOf(days().stream()
                .map(day -> new Row(day.from.withDayOfMonth(1), day.profitUnits, day.trades, day.turnover))
                .collect(Collectors.toMap(Row::from, row -> row, Row::plus, TreeMap::new))
                .values());
    }
}
