package io.lockstep.events.alerts;

import io.lockstep.codecs.Unit;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.Fill;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.stream.EventContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sums a UTC day's PnL and fills. Figures from before a restart are carried over. */
final class DailySummary {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int MAX_SHARD_LINES = 20;
    private static final Unit MONEY = Unit.money("");

    private final EventContext context;
    private final PnlAttribution attribution = new PnlAttribution();
    private MonitorState.Day carried;
    private long fills;

    /** @param restored null if the day's earlier figures are unknown */
    DailySummary(EventContext context, MonitorState.@Nullable Day restored) {
        this.context = context;
        attribution.onStart(context);
        final long nowNs = context.state().clock().nowNs();
        carried = restored != null
                ? restored
                : new MonitorState.Day(nowNs / DAY_NS, EpochNanos.toInstant(nowNs), 0, List.of());
    }

    /** Returns the summary of the previous day if this entry begins a new one. */
    @Nullable
    Alert onEntryStart(long position, long timeNs) {
        Alert summary = null;
        if (timeNs / DAY_NS > carried.epochDay()) {
            summary = carried.epochDay() == 0 ? null : summary(day()); // an engine's clock is 0 before the first entry
            carried = new MonitorState.Day(timeNs / DAY_NS, null, 0, List.of());
            fills = 0;
            attribution.onStart(context); // discards the finished day
        }
        attribution.onEntryStart(position, timeNs);
        return summary;
    }

    void onEvent(Event event) {
        attribution.onEvent(event);
        if (event instanceof Fill) {
            fills++;
        }
    }

    MonitorState.Day day() {
        final Map<List<String>, Pnl> sums = new HashMap<>();
        carried.shards().forEach(row -> sums.merge(List.of(row.shard(), row.asset()), row.pnl(), Pnl::plus));
        attribution.totals().forEach((key, pnl) -> {
            if (key.day().toEpochDay() == carried.epochDay()) {
                sums.merge(List.of(key.shard(), key.asset()), pnl, Pnl::plus);
            }
        });
        final List<MonitorState.ShardPnl> rows = sums.entrySet().stream()
                .filter(sum -> !sum.getValue().equals(Pnl.ZERO))
                .map(sum -> new MonitorState.ShardPnl(
                        sum.getKey().getFirst(), sum.getKey().getLast(), sum.getValue()))
                .sorted(Comparator.comparing(MonitorState.ShardPnl::shard).thenComparing(MonitorState.ShardPnl::asset))
                .toList();
        return new MonitorState.Day(carried.epochDay(), carried.since(), carried.fills() + fills, rows);
    }

    private static Alert summary(MonitorState.Day day) {
        final Map<String, Pnl> byAsset = new TreeMap<>();
        day.shards().forEach(row -> byAsset.merge(row.asset(), row.pnl(), Pnl::plus));
        final List<String> totals = new ArrayList<>();
        final List<String> lines = new ArrayList<>();
        final Instant since = day.since();
        lines.add("Fills: " + day.fills() + "."
                + (since == null ? "" : " The figures begin at " + since.truncatedTo(ChronoUnit.SECONDS) + "."));
        byAsset.forEach((asset, pnl) -> {
            totals.add(signed(pnl.totalUnits()) + " " + asset);
            lines.add(asset + ": realised " + signed(pnl.realisedUnits()) + ", unrealised "
                    + signed(pnl.unrealisedUnits()) + ", fees " + signed(-pnl.feesUnits()) + ", funding "
                    + signed(pnl.fundingUnits()));
        });
        day.shards().stream()
                .limit(MAX_SHARD_LINES)
                .forEach(row -> lines.add(row.shard() + ": " + signed(row.pnl().totalUnits()) + " " + row.asset()));
        if (day.shards().size() > MAX_SHARD_LINES) {
            lines.add("\"lockstep pnl\" lists the other shards.");
        }
        final String date = LocalDate.ofEpochDay(day.epochDay()).toString();
        return new Alert(
                Topic.DAILY_SUMMARY,
                date,
                Severity.INFO,
                List.of(),
                "Daily summary for " + date + ": net PnL " + (totals.isEmpty() ? "0" : String.join(", ", totals)),
                String.join("\n", lines));
    }

    private static String signed(long units) {
        return (units > 0 ? "+" : "") + MONEY.number(units);
    }
}
