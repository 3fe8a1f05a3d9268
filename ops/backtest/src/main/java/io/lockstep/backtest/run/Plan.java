package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.AccountTerms;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.SampleListener;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is tested, but for the market.
 *
 * @param cell shards, limits and strategies; these are started when their instruments have a price
 * @param parameters by name, as people write them, for every strategy that has one of the name; {@code strategy.name} is for one
 * @param latency of orders on their way to the venue, and of its answers
 * @param capitalUnits what each account begins with, by asset, in 10^-8 of it
 * @param samples set for a report, whose result then also keeps all trades and fills
 */
public record Plan(
        CellConfig cell,
        Map<String, String> parameters,
        StrategyFactory strategies,
        PerExchange<Fees> fees,
        PerExchange<Latency.Bounds> latency,
        PerExchange<Map<String, Long>> capitalUnits,
        @Nullable SampleListener samples,
        PerExchange<AccountTerms> terms,
        @Nullable PairRule pairList,
        Deployed deployed) {
    /**
     * What a deployment adds to a plan.
     *
     * @param stakeUnits by strategy, the value of each quantity parameter that is set at the first price, in 10^-8 of the quote asset
     * @param limitOrdersTake whether limit orders wait in the engine, so that each fill is a taker's
     * @param notes for the result
     */
    public record Deployed(Map<String, Map<String, Long>> stakeUnits, boolean limitOrdersTake, List<String> notes) {
        static final Deployed NONE = new Deployed(Map.of(), false, List.of());
    }

    public Plan(
            CellConfig cell,
            Map<String, String> parameters,
            StrategyFactory strategies,
            Fees fees,
            Latency.Bounds latency,
            Map<String, Long> capitalUnits) {
        this(
                cell,
                parameters,
                strategies,
                PerExchange.all(fees),
                PerExchange.all(latency),
                PerExchange.all(capitalUnits));
    }

    public Plan(
            CellConfig cell,
            Map<String, String> parameters,
            StrategyFactory strategies,
            PerExchange<Fees> fees,
            PerExchange<Latency.Bounds> latency,
            PerExchange<Map<String, Long>> capitalUnits) {
        this(
                cell,
                parameters,
                strategies,
                fees,
                latency,
                capitalUnits,
                null,
                PerExchange.all(AccountTerms.DEFAULT),
                null,
                Deployed.NONE);
    }

    /** The same with other parameters beside, or instead. */
    public Plan with(Map<String, String> more) {
        final Map<String, String> all = new LinkedHashMap<>(parameters);
        all.putAll(more);
        return new Plan(cell, all, strategies, fees, latency, capitalUnits, samples, terms, pairList, deployed);
    }

    public Plan with(StrategyFactory otherStrategies) {
        return new Plan(
                cell, parameters, otherStrategies, fees, latency, capitalUnits, samples, terms, pairList, deployed);
    }

    public Plan with(Deployed other) {
        return new Plan(cell, parameters, strategies, fees, latency, capitalUnits, samples, terms, pairList, other);
    }

    public Plan reportingTo(@Nullable SampleListener listener) {
        return new Plan(cell, parameters, strategies, fees, latency, capitalUnits, listener, terms, pairList, deployed);
    }

    public Plan with(PerExchange<AccountTerms> otherTerms) {
        return new Plan(
                cell, parameters, strategies, fees, latency, capitalUnits, samples, otherTerms, pairList, deployed);
    }

    public Plan selectingBy(@Nullable PairRule rule) {
        return new Plan(cell, parameters, strategies, fees, latency, capitalUnits, samples, terms, rule, deployed);
    }

    /** The plan for a cell whose strategies are not started yet. */
    public PaperCell.Settings settings(PastMarket market) {
        return new PaperCell.Settings(
                market.instruments(),
                Run.stopped(cell),
                fees,
                latency.map(bounds -> new Latency(bounds, 1)),
                capitalUnits,
                terms,
                market.longerCandles());
    }
}
