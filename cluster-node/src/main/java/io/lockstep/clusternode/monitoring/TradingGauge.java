package io.lockstep.clusternode.monitoring;

import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Locale;

/** The gauges that describe a cell's trading. Every label value is a name from the cell's configuration or a constant. */
enum TradingGauge {
    TRADING_STATE("1 for the current trading state of a scope, 0 for the others", "scope", "state"),
    TRADING_RESTRICTION("1 for each scope that is halted or reducing, with the cause", "scope", "state", "cause"),
    PENDING_APPROVALS("Changes that await four-eyes approval"),
    STRATEGY_STATE("1 for the current state of a strategy, 0 for the others", "strategy", "state"),
    STRATEGY_SHARDS(
            "Shards of a strategy, by what prevents an entry; NONE if nothing does",
            "strategy",
            "account",
            "obstacle",
            "subject"),
    SHARD_WARNING("1 for each condition of a shard that needs attention", "shard", "warning"),
    POSITION("Signed position of a shard", "shard", "unit"),
    OWNED_POSITION("Signed position of one owner, with the state of its stop", "shard", "owner", "stop_state"),
    STOP_PRICE("Trigger price of a position's nearest stop", "shard", "owner"),
    BACKSTOP_QUANTITY("Quantity of a position that a confirmed stop at the venue covers", "shard", "owner", "state"),
    BACKSTOP_PRICE("Trigger price of a position's confirmed stop at the venue", "shard", "owner"),
    POSITION_UNPROTECTED("1 for each position whose stop cannot work", "shard", "owner", "cause"),
    NET_POSITION("Sum of all positions in a coin", "coin"),
    LIQUIDATION_DISTANCE_RATIO("Distance from the mark price to a position's liquidation price", "shard"),
    LIQUIDATION_DISTANCE_UNKNOWN("1 for each position whose liquidation distance lacks a current price", "shard"),
    MARGIN_NEEDED("Margin that a position near its liquidation price needs", "shard", "account", "asset"),
    FUNDING_RATE_RATIO("Funding rate of a hedged leg, for one interval", "shard"),
    FUNDING_INTERVAL_SECONDS("Funding interval of a hedged leg", "shard"),
    HEDGE_PROBLEM("1 for each hedged position that needs attention", "owner", "shard", "problem", "leg", "cause"),
    HEDGE_IMBALANCE("Sum of a hedged position's legs, in coins", "owner", "shard", "second", "coin"),
    HEDGE_TARGET("Target of a hedged position's first leg, in coins", "owner", "shard"),
    HEDGE_LEG_POSITION("Signed position of a hedged leg, in coins", "owner", "shard"),
    HEDGE_LEG_FUNDING("Funding that the owner of a hedged leg has received", "owner", "shard", "asset"),
    HEDGE_BASIS_RATIO("Mid price of the second leg over that of the first, less 1", "owner", "shard"),
    HEDGE_UNHEDGED_SECONDS("Total duration of a hedged position's imbalances", "owner", "shard"),
    HEDGE_LONGEST_UNHEDGED_SECONDS("Duration of a hedged position's longest imbalance", "owner", "shard"),
    HEDGE_SLIPPAGE("Slippage of a position's hedges, against the best price when each became due", "owner", "shard"),
    HEDGE_TRADED_VALUE("Traded value of a position's hedges", "owner", "shard"),
    PNL("PnL of a scope since the log began, after fees and funding, as its loss limits measure it", "scope"),
    SHARD_PNL("Signed components of a shard's PnL: realised, unrealised, funding, fees", "shard", "asset", "component"),
    LIMIT("Value of a risk limit", "scope", "limit"),
    LIMIT_USED("Current use of a risk limit, in the unit of lockstep_limit", "scope", "limit"),
    ORDERS_IN_DOUBT("Orders whose outcome at the venue is unknown", "shard"),
    ACCOUNT_LEASED("1 while a gateway holds the account's lease", "account"),
    ACCOUNT_ENVIRONMENT("1 for what the account's gateway is connected to, 0 for the others", "account", "environment"),
    MARKET_DATA_ORIGIN("1 for where an instrument's prices come from, 0 for the others", "instrument", "origin"),
    MARKET_DATA_STATE("1 for the current state of an instrument's book, 0 for the others", "instrument", "state"),
    MARKET_DATA_AGE_SECONDS("Time since a feed last updated or confirmed an instrument's book", "instrument"),
    CLOCK_AHEAD_SECONDS("How far the engine's time is ahead of the leader's clock; normally 0"),
    LOG_TIME_SECONDS("Log time of the state that the trading gauges describe, since 1970");

    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> labels;

    TradingGauge(String help, String... labels) {
        this.help = help;
        this.labels = List.of(labels);
    }

    GaugeMetricFamily newFamily() {
        return new GaugeMetricFamily("lockstep_" + name().toLowerCase(Locale.ROOT), help, labels);
    }
}
