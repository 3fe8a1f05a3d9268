package io.lockstep.edge.view;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.LimitNames;
import io.lockstep.edge.model.Balance;
import io.lockstep.edge.model.CellBudget;
import io.lockstep.edge.model.Change;
import io.lockstep.edge.model.DailyPnl;
import io.lockstep.edge.model.GatewayLease;
import io.lockstep.edge.model.HopLatency;
import io.lockstep.edge.model.InstrumentRules;
import io.lockstep.edge.model.LimitType;
import io.lockstep.edge.model.LimitUsage;
import io.lockstep.edge.model.Member;
import io.lockstep.edge.model.OpenTrade;
import io.lockstep.edge.model.OpenTrades;
import io.lockstep.edge.model.Performance;
import io.lockstep.edge.model.Quote;
import io.lockstep.edge.model.Report;
import io.lockstep.edge.model.ScopeState;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.edge.model.StrategyInfo;
import io.lockstep.edge.model.Summary;
import io.lockstep.edge.model.TrialBalance;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.NetPosition;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All sections of the cell's current state, by name. */
public final class Sections {
    private final Map<String, Section<?>> byName = new LinkedHashMap<>();
    private final String mode;
    private final Profits profits;
    private final Members members;
    private final Trades trades;
    private final CellHistory history;
    private final Supplier<@Nullable Redundancy> redundancy;

    public Sections(CellHistory history, Members members, String mode) {
        this(history, members, mode, () -> null);
    }

    /** @param mode the setting of that name; see {@link Badge} */
    public Sections(CellHistory history, Members members, String mode, Supplier<@Nullable Redundancy> redundancy) {
        this.redundancy = redundancy;
        this.mode = mode;
        this.members = members;
        this.history = history;
        trades = history.trades();
        profits = history.profits();
        current("summary", "Get an overview of the cell", new TypeReference<Summary>() {}, this::summary);
        addEngineSections();
        current(
                "performance",
                "Get the account value, and the closed trades' results by strategy and tag",
                new TypeReference<Performance>() {},
                this::performance);
        historical(
                "hedges",
                "List the hedged positions. Quantities are in coins, and rates and distances are ratios",
                new TypeReference<List<HedgeFigures>>() {},
                HedgeFigures::of);
        historical(
                "net-positions",
                "List the net position in each coin, over all exchanges",
                new TypeReference<List<NetPosition>>() {},
                NetPosition::of);
        current(
                "trades",
                "List the open trades with their stops, and the money at risk",
                new TypeReference<OpenTrades>() {},
                trades::withRisk);
        current(
                "profit",
                "List PnL by day, strategy, shard and account",
                new TypeReference<List<DailyPnl>>() {},
                _ -> profits.byDay());
        current(
                "members",
                "List the status of the cluster members",
                new TypeReference<List<Member>>() {},
                _ -> members.latest());
        current(
                "latency",
                "Get order latency percentiles by hop",
                new TypeReference<List<HopLatency>>() {},
                _ -> history.latency().hops());
        current(
                "report",
                "Get PnL, fees, and counts of orders, fills, rejections and events",
                new TypeReference<Report>() {},
                _ -> new Report(
                        profits.totals(), profits.byDay(), history.statistics().counts()));
    }

    private void addEngineSections() {
        historical(
                "instruments",
                "List the instruments and their trading rules",
                new TypeReference<List<InstrumentRules>>() {},
                Quotes::instruments);
        historical(
                "quotes",
                "List the best bid and ask of each traded instrument",
                new TypeReference<List<Quote>>() {},
                Quotes::quotes);
        historical(
                "positions",
                "List the position and PnL of each shard",
                new TypeReference<List<ShardPosition>>() {},
                Accounts::positions);
        historical("balances", "List the account balances", new TypeReference<List<Balance>>() {}, Accounts::balances);
        historical("ledger", "Get the trial balance", new TypeReference<TrialBalance>() {}, Accounts::ledger);
        historical(
                "strategies",
                "List the strategies and their parameters",
                new TypeReference<List<StrategyInfo>>() {},
                Strategies::strategies);
        historical(
                "limits",
                "List the risk limits and their utilisation",
                new TypeReference<List<LimitUsage>>() {},
                Risks::limits);
        historical(
                "budget",
                "Get the cell's share of the firm's limits",
                new TypeReference<CellBudget>() {},
                CellBudget::of);
        historical(
                "limit-types",
                "List the risk limits that can be added",
                new TypeReference<List<LimitType>>() {},
                Risks::limitTypes);
        historical(
                "trading-states",
                "List the trading state of each scope",
                new TypeReference<List<ScopeState>>() {},
                Risks::states);
        historical(
                "changes",
                "List the changes that are pending approval",
                new TypeReference<List<Change>>() {},
                Risks::changes);
        historical(
                "gateways",
                "List the active gateway of each account",
                new TypeReference<List<GatewayLease>>() {},
                Accounts::leases);
    }

    private <T> void current(String name, String summary, TypeReference<T> type, Function<EngineState, T> reader) {
        byName.put(name, new Section<>(name, summary, type, reader, false));
    }

    private <T> void historical(String name, String summary, TypeReference<T> type, Function<EngineState, T> reader) {
        byName.put(name, new Section<>(name, summary, type, reader, true));
    }

    private Performance performance(EngineState state) {
        return new Performance(
                AccountValue.of(state).map(AccountValue::describe).orElse(null),
                trades.totals().all(),
                profits.byStrategy());
    }

    public Map<String, Section<?>> byName() {
        return byName;
    }

    public Members members() {
        return members;
    }

    public Summary summary(EngineState state) {
        final TradingStatus status = TradingStatus.of(state);
        final Map<String, String> names = new TreeMap<>(LimitNames.ALL);
        names.put("GROSS_EXPOSURE_UNITS of a market", LimitNames.EXPOSURE_OF_MARKET);
        names.putAll(status.displayNames().byIdentifier());
        return new Summary(
                Badge.of(state, mode),
                state.scopes().total().state(),
                state.disks().ofMajority(),
                state.orders().openCount(),
                Section.all(state.shards()).stream().mapToInt(Shard::inDoubt).sum(),
                profits.totals(),
                Accounts.positions(state),
                Quotes.quotes(state),
                Strategies.all(state)
                        .map(slot -> new Summary.Strategy(slot.name(), slot.state()))
                        .toList(),
                Risks.states(state).stream()
                        .filter(each -> each.state() != TradingState.ACTIVE)
                        .map(each -> new Summary.Restriction(each.scope().scope(), each.state()))
                        .toList(),
                Risks.changes(state),
                Accounts.leases(state),
                members.latest(),
                status.headline(Badge.of(state, mode), members.blockedAccounts()),
                state.scopes().allows(RiskLimit.SINGLE_OPERATOR),
                history.since(),
                redundancy.get(),
                names);
    }

    public List<OpenTrade> openTrades(EngineState state) {
        return trades.open(state);
    }
}
