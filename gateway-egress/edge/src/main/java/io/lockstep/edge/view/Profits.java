package io.lockstep.edge.view;

import io.lockstep.edge.model.DailyPnl;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.Performance;
import io.lockstep.edge.model.PnlAmounts;
import io.lockstep.edge.model.TotalPnl;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.Table;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.statemachine.engine.EngineState;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Presents the shared PnL attribution by day and in total, and samples it once a second for the curves of PnL and account value. */
public final class Profits {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final PnlAttribution attribution;
    private final Curves curves = new Curves("curve-");
    private final Curves values = new Curves("value-");
    private long sampledSecondNs;

    Profits(PnlAttribution attribution) {
        this.attribution = attribution;
    }

    void sample(EngineState state) {
        final long nowNs = state.clock().nowNs();
        if (nowNs - sampledSecondNs >= SECOND_NS) {
            sampledSecondNs = nowNs - nowNs % SECOND_NS;
            final Map<String, Pnl> totals = byAsset();
            totals.forEach((asset, pnl) -> curves.onValue(asset, nowNs, pnl.totalUnits()));
            // A new cell's balances and prices arrive one by one, which must not look like a gain.
            AccountValue.of(state)
                    .filter(value -> value.isComplete() || !totals.isEmpty())
                    .ifPresent(value -> values.onValue(value.asset(), nowNs, value.units()));
        }
    }

    /** Like the other queries, it must be called between two log entries. */
    public Map<String, Pnl> byAsset() {
        return attribution.totalsByAsset();
    }

    /** The newest day first. */
    List<DailyPnl> byDay() {
        final List<DailyPnl> rows = new ArrayList<>();
        attribution
                .totals()
                .forEach((key, pnl) -> rows.add(new DailyPnl(
                        key.day(), key.strategy(), key.shard(), key.account(), amounts(key.asset(), pnl))));
        rows.sort(Comparator.comparing(DailyPnl::day)
                .reversed()
                .thenComparing(DailyPnl::strategy)
                .thenComparing(DailyPnl::shard));
        return rows;
    }

    List<Performance.Profit> byStrategy() {
        final Map<String, Map<String, Long>> today = byStrategyAndAsset(attribution.totalsSince(attribution.today()));
        final List<Performance.Profit> rows = new ArrayList<>();
        byStrategyAndAsset(attribution.totals())
                .forEach((strategy, assets) -> assets.forEach((asset, units) -> rows.add(new Performance.Profit(
                        strategy,
                        asset,
                        Decimal.money(units),
                        Decimal.money(today.getOrDefault(strategy, Map.of()).getOrDefault(asset, 0L))))));
        return rows;
    }

    private static Map<String, Map<String, Long>> byStrategyAndAsset(Map<PnlKey, Pnl> rows) {
        final Map<String, Map<String, Long>> units = new TreeMap<>();
        rows.forEach((key, pnl) -> units.computeIfAbsent(key.strategy(), _ -> new TreeMap<>())
                .merge(key.asset(), pnl.totalUnits(), Long::sum));
        return units;
    }

    /** One row for each asset. */
    public List<TotalPnl> totals() {
        final Map<String, Pnl> today = new TreeMap<>();
        attribution.totalsSince(attribution.today()).forEach((key, pnl) -> today.merge(key.asset(), pnl, Pnl::plus));
        final List<TotalPnl> rows = new ArrayList<>();
        byAsset()
                .forEach((asset, pnl) -> rows.add(new TotalPnl(
                        amounts(asset, pnl),
                        Decimal.money(today.getOrDefault(asset, Pnl.ZERO).totalUnits()),
                        attribution.todaySinceNs() == 0 ? null : Json.time(attribution.todaySinceNs()),
                        Decimal.money(Math.max(peak(asset), pnl.totalUnits())))));
        return rows;
    }

    private static PnlAmounts amounts(String asset, Pnl pnl) {
        return new PnlAmounts(
                asset,
                Decimal.money(pnl.totalUnits()),
                Decimal.money(pnl.realisedUnits()),
                Decimal.money(pnl.unrealisedUnits()),
                Decimal.money(pnl.feesUnits()),
                Decimal.money(pnl.fundingUnits()));
    }

    /** The cumulative PnL in 10^-8 of an asset; null if it has none. */
    public @Nullable Bars curve(String asset) {
        final Curves.Curve curve = curves.find(asset);
        return curve == null ? null : curve.recent();
    }

    public Curves pnlCurves() {
        return curves;
    }

    public Curves valueCurves() {
        return values;
    }

    private long peak(String asset) {
        final Bars bars = curve(asset);
        return bars == null
                ? 0
                : bars.latest(MINUTE_NS, Integer.MAX_VALUE).stream()
                        .mapToLong(Bars.Bar::high)
                        .reduce(0, Math::max);
    }

    void save(HistoryStore store) {
        final Table<List<PnlAttribution.Row>> days = days(store);
        attribution.rowsSince(days.lastKey()).forEach(days::put);
        store.write("pnl", attribution.state());
        curves.save(store);
        values.save(store);
    }

    void restore(HistoryStore store, long nowNs) {
        sampledSecondNs = nowNs - nowNs % SECOND_NS;
        final Table<List<PnlAttribution.Row>> days = days(store);
        attribution.restore(
                store.read("pnl", PnlAttribution.State.class),
                days.keys().stream().collect(Collectors.toMap(day -> day, days::get)));
        curves.restore(store, this::dailyCurve);
        values.restore(store, _ -> new LifetimeCurve());
    }

    /** The cumulative PnL at the start of each day. */
    private LifetimeCurve dailyCurve(String asset) {
        final Map<LocalDate, Long> days = new TreeMap<>();
        attribution
                .totals()
                .forEach((key, pnl) ->
                        days.merge(key.day(), key.asset().equals(asset) ? pnl.totalUnits() : 0, Long::sum));
        final LifetimeCurve curve = new LifetimeCurve();
        long units = 0;
        for (final Map.Entry<LocalDate, Long> day : days.entrySet()) {
            curve.onValue(TimeUnit.DAYS.toNanos(day.getKey().toEpochDay()), units);
            units += day.getValue();
        }
        return curve;
    }

    private static Table<List<PnlAttribution.Row>> days(HistoryStore store) {
        return store.table("pnl-days", List.class, PnlAttribution.Row.class);
    }
}
