package io.lockstep.backtest;

import io.lockstep.backtest.bot.BotBacktest;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.data.DataChoice;
import io.lockstep.backtest.data.LoggedCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.CellFile;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the command-line options into a plan. Invalid options throw an IOException or an IllegalArgumentException. */
final class Setup {
    private static final String DEFAULT_CAPITAL = "10000";
    private static final long MAX_WARM_UP_DAYS = 36_500;

    private Setup() {}

    static Backtest.Span span(Arguments options) {
        final long fromNs = options.from == null ? Backtest.Span.ALL.fromNs() : OptionText.moment(options.from);
        final String to = options.lastDay.orExclusive(options.to);
        final long toNs = to == null ? Backtest.Span.ALL.toNs() : OptionText.moment(to);
        if (fromNs >= toNs) {
            throw new IllegalArgumentException("--from " + options.from + " must be before --to " + to);
        }
        final long warmUpNs = options.warmUp == null ? 0 : OptionText.duration(options.warmUp);
        if (warmUpNs > TimeUnit.DAYS.toNanos(MAX_WARM_UP_DAYS)) {
            throw new IllegalArgumentException(
                    "--warm-up must be at most " + MAX_WARM_UP_DAYS + "d, but is " + options.warmUp);
        }
        return new Backtest.Span(fromNs, toNs, warmUpNs);
    }

    /** Null if the pairs are fixed. */
    static @Nullable PairRule pairList(Arguments options) throws IOException {
        if (options.pairList != null) {
            return PairRule.parse(options.pairList, "--pair-list");
        }
        final BotBacktest bot = options.bot.backtest();
        if (bot == null) {
            return options.deployment.pairList();
        }
        return bot.spec().pairList().isEmpty()
                ? null
                : PairRule.parse(bot.spec().pairList(), bot.spec().symbolsLocation());
    }

    /** @param parameters those that have a single value */
    static Plan plan(Arguments options, Map<String, String> parameters, PastMarket market, Consumer<String> warnings)
            throws IOException {
        final DeployedCell deployed = options.deployment.selected();
        if (deployed != null) {
            return new DeployedPlan(deployed, options, market).plan(parameters);
        }
        final BotBacktest bot = options.bot.backtest();
        if (bot != null) {
            final List<FeedInstrument> legs = inLegOrder(market.instruments(), options.symbols);
            return new Plan(
                    BotArguments.cell(bot.spec(), options.cell, legs, market),
                    parameters,
                    bot,
                    options.fills.fees(),
                    options.fills.latency(),
                    capital(options, PerExchange.all(Map.of()), market));
        }
        final boolean hasChoice = options.strategy != null || options.cell != null;
        final LoggedCell logged = hasChoice ? null : market.cell();
        if (!hasChoice && logged == null) {
            throw new IllegalArgumentException(
                    "no strategy is selected: use --strategy KIND, --strategy FILE.jar,"
                            + " --bot FILE.py, --cell FILE or --deployment. Only a cell's data directory brings its own strategies");
        }
        if (options.legs != null && (options.cell != null || logged != null)) {
            throw new IllegalArgumentException("--legs does not apply to a cell, whose strategies name their shards");
        }
        final StrategyChoice choice = options.strategyChoice();
        return new Plan(
                logged == null
                        ? cell(options, choice, market, warnings)
                        : CellFile.fit(logged.config(), market.instruments()),
                parameters,
                logged == null ? choice.jars() : logged.strategies(),
                options.fills.fees(),
                options.fills.latency(),
                capital(options, logged == null ? PerExchange.all(Map.of()) : logged.capitalUnits(), market));
    }

    /** @param ofCell the balances of a log or a deployment; may be empty */
    static PerExchange<Map<String, Long>> capital(
            Arguments options, PerExchange<Map<String, Long>> ofCell, PastMarket market) {
        final String asset = market.instruments().getFirst().terms().settleAsset();
        final PerExchange<Map<String, Long>> defaults =
                ofCell.common().isEmpty() ? PerExchange.all(OptionText.amounts(DEFAULT_CAPITAL, asset)) : ofCell;
        return ExchangeOption.parse("--capital", options.capital, defaults, text -> OptionText.amounts(text, asset));
    }

    private static CellConfig cell(
            Arguments options, StrategyChoice choice, PastMarket market, Consumer<String> warnings) throws IOException {
        final List<FeedInstrument> instruments = market.instruments();
        if (options.cell != null) {
            return choice.resolve(CellFile.load(options.cell, instruments), instruments);
        }
        if (choice.isPortfolio()) {
            if (options.legs != null) {
                throw new IOException(
                        choice.name() + " is a portfolio strategy, which trades all instruments: leave out --legs");
            }
            return PlainCell.portfolio(
                    inLegOrder(instruments, options.symbols), choice.kind(), choice.name(), market.pauseNs());
        }
        final int legs = legs(options.legs, choice, instruments, warnings);
        // The included pairs expect spot as their first leg.
        final boolean isAcrossExchanges = instruments.stream().allMatch(each -> each.kind() != InstrumentKind.SPOT)
                && instruments.getFirst().venue() != instruments.getLast().venue();
        final List<String> order =
                Strategies.isIncluded(choice.name()) && !isAcrossExchanges ? List.of() : options.symbols;
        return PlainCell.of(
                legs == 2 ? inLegOrder(instruments, order) : instruments,
                choice.kind(),
                choice.name(),
                legs,
                market.pauseNs());
    }

    private static int legs(
            @Nullable Integer option,
            StrategyChoice choice,
            List<FeedInstrument> instruments,
            Consumer<String> warnings)
            throws IOException {
        if (option != null && option != 1 && option != 2) {
            throw new IllegalArgumentException("--legs must be 1 or 2, but is " + option);
        }
        final boolean wantsTwo = option == null ? choice.usesSecondLeg() : option == 2;
        if (wantsTwo && instruments.size() == 2) {
            return 2;
        }
        final boolean needsTwo = choice.usesSecondLeg() && !choice.acceptsOneLeg(instruments.getFirst());
        if (needsTwo && !wantsTwo) {
            throw new IOException(choice.name() + " needs two legs: leave out --legs 1");
        }
        if (needsTwo || (wantsTwo && option != null)) {
            throw new IOException(choice.name() + " trades two instruments, but the data has " + instruments.size()
                    + (instruments.size() < 2
                            ? ": add the second instrument to --source"
                            : ": select two with --symbol FIRST,SECOND, or define the pairs with --cell"));
        }
        if (wantsTwo) {
            warnings.accept(choice.name() + " uses a second leg, but runs without one: select exactly two instruments"
                    + " with --source and --symbol, or confirm one leg with --legs 1");
        }
        return 1;
    }

    /** In the order of the symbols, then spot before perpetual. */
    static List<FeedInstrument> inLegOrder(List<FeedInstrument> instruments, List<String> symbols) {
        final List<FeedInstrument> spotFirst = instruments.stream()
                .sorted(Comparator.comparing(each -> each.kind() != InstrumentKind.SPOT))
                .toList();
        return Stream.concat(DataChoice.of(symbols).select(spotFirst, Sources::name).stream(), spotFirst.stream())
                .distinct()
                .toList();
    }
}
