package io.lockstep.edge.view;

import io.lockstep.edge.model.DailyPnl;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.Pnl;
import io.lockstep.edge.model.TotalPnl;
import io.lockstep.edge.view.Earnings.Owner;
import io.lockstep.edge.view.Earnings.Profit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** PnL by day and in total. */
public final class Profits {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Earnings earnings;

    Profits(Earnings earnings) {
        this.earnings = earnings;
    }

    /** The newest day first. */
    public List<DailyPnl> byDay(EngineState state) {
        return earnings.now(state, new Names(state)).entrySet().stream()
                .map(row -> daily(row.getKey(), row.getValue()))
                .sorted(Comparator.comparing(DailyPnl::day)
                        .reversed()
                        .thenComparing(DailyPnl::strategy)
                        .thenComparing(DailyPnl::shard))
                .toList();
    }

    private static DailyPnl daily(Owner owner, Profit profit) {
        return new DailyPnl(owner.day(), owner.strategy(), owner.shard(), owner.account(), pnl(owner.asset(), profit));
    }

    private static Pnl pnl(String asset, Profit profit) {
        return new Pnl(
                asset,
                Decimal.money(profit.totalUnits()),
                Decimal.money(profit.closedUnits()),
                Decimal.money(profit.openUnits()),
                Decimal.money(profit.feesUnits()),
                Decimal.money(profit.fundingUnits()));
    }

    /** One row for each asset. */
    public List<TotalPnl> totals(EngineState state) {
        final Map<String, Profit> all = new TreeMap<>();
        final Map<String, Profit> today = new TreeMap<>();
        earnings.now(state, new Names(state)).forEach((owner, profit) -> {
            all.merge(owner.asset(), profit, Profit::plus);
            if (owner.day().equals(earnings.today())) {
                today.merge(owner.asset(), profit, Profit::plus);
            }
        });
        final List<TotalPnl> totals = new ArrayList<>();
        all.forEach((asset, profit) -> totals.add(new TotalPnl(
                pnl(asset, profit),
                Decimal.money(today.getOrDefault(asset, Profit.NOTHING).totalUnits()),
                earnings.todaySinceNs() == 0 ? null : Json.time(earnings.todaySinceNs()),
                Decimal.money(Math.max(peak(asset), profit.totalUnits())))));
        return totals;
    }

    /** The cumulative PnL in 10^-8 of an asset; null if it has none. */
    public @Nullable Bars curve(String asset) {
        return earnings.totals().get(asset);
    }

    private long peak(String asset) {
        final Bars bars = curve(asset);
        return bars == null
                ? 0
                : bars.latest(MINUTE_NS, Integer.MAX_VALUE).stream()
                        .mapToLong(Bars.Bar::high)
                        .reduce(0, Math::max);
    }
}
