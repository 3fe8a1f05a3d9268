package io.lockstep.backtest;

import io.lockstep.backtest.bot.BotBacktest;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.run.CellFile;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Fits the selected strategies of a deployment, with its limits, fees and capital, to the market data. */
final class DeployedPlan {
    private static final String CAPITAL = "capital";

    /** These supervise a bot's process, which a backtest waits for. */
    private static final Set<String> LIVE_PARAMETERS = Set.of("maxSignalAgeNs", "heartbeatTimeoutNs");

    private final DeployedCell deployed;
    private final Arguments options;
    private final PastMarket market;
    private final @Nullable BotBacktest bot;
    private final StrategyChoice code;
    private final List<String> notes = new ArrayList<>();
    private boolean limitOrdersTake;

    DeployedPlan(DeployedCell deployed, Arguments options, PastMarket market) throws IOException {
        this.deployed = deployed;
        this.options = options;
        this.market = market;
        bot = options.bot.backtest();
        code = options.strategy != null
                ? options.strategyChoice()
                : new StrategyChoice(
                        "",
                        "",
                        StrategyJars.of(deployed.entries().stream()
                                .flatMap(each -> each.jars().stream())
                                .distinct()
                                .toArray(Path[]::new)));
    }

    /** The name of a jar's strategy, without the version. */
    static String unversioned(String kind) {
        return kind.replaceFirst("@.*", "");
    }

    /** @param given the parameters of the command line, which override those of the deployment */
    Plan plan(Map<String, String> given) throws IOException {
        final List<CellConfig.Strategy> listed = deployed.strategies();
        final boolean isOnePortfolio = listed.size() == 1 && isPortfolio(listed.getFirst());
        final CellConfig fitted = isOnePortfolio ? onAllInstruments(listed.getFirst()) : onOwnInstruments(listed);
        final CellConfig cell = bot == null ? code.resolve(fitted, market.instruments()) : fitted;
        final Map<String, String> parameters = new LinkedHashMap<>();
        if (isOnePortfolio) {
            parameters.putAll(listed.getFirst().parameters());
            parameters.keySet().removeIf(name -> bot != null && LIVE_PARAMETERS.contains(name));
            if (!options.capital.isEmpty()) {
                parameters.remove(CAPITAL);
            }
        }
        given.keySet().forEach(parameters::remove); // the last value of a parameter applies, however it is spelled
        parameters.putAll(given);
        final Map<String, Map<String, Long>> stakes = new HashMap<>();
        deployed.entries()
                .forEach(entry -> entry.copies().forEach(each -> stakes.put(each.name(), entry.stakeUnits())));
        notes.addFirst("the deployment supplies " + DeploymentArguments.names(deployed.entries()) + ", with its"
                + " parameters, limits, fees and capital, unless an option sets them");
        return new Plan(
                        new CellConfig(
                                cell.instruments(),
                                cell.shards(),
                                cell.strategies(),
                                deployed.cell().limits()),
                        parameters,
                        bot == null ? code.jars() : bot,
                        fees(cell.strategies()),
                        options.fills.latency(),
                        Setup.capital(options, capital(cell.strategies()), market))
                .with(new Plan.Deployed(stakes, limitOrdersTake, List.copyOf(notes)));
    }

    private boolean isPortfolio(CellConfig.Strategy strategy) {
        final StrategyKind kind = code.jars().newest(unversioned(strategy.kind()));
        return bot != null || (kind != null && kind.isPortfolio());
    }

    private String kind(CellConfig.Strategy strategy) {
        return options.strategy == null ? strategy.kind() : unversioned(strategy.kind());
    }

    /** A pair list or {@code --symbol} can add instruments. Each gets the settings of the most similar shard, as a selected pair does live. */
    private CellConfig onAllInstruments(CellConfig.Strategy strategy) {
        final CellConfig plain = PlainCell.portfolio(
                Setup.inLegOrder(market.instruments(), options.symbols),
                kind(strategy),
                strategy.name(),
                market.pauseNs());
        final List<CellConfig.Shard> templates = deployed.shards();
        final List<CellConfig.Shard> shards = new ArrayList<>();
        for (final CellConfig.Shard shard : plain.shards()) {
            final FeedInstrument traded = market.instruments().get(shard.instrumentId());
            shards.add(like(
                    shard,
                    templates.stream()
                            .max(Comparator.comparingInt(each -> similarity(deployed.instrument(each), traded)))
                            .orElseThrow()));
        }
        return new CellConfig(plain.instruments(), shards, plain.strategies());
    }

    private static int similarity(CellConfig.Instrument listed, FeedInstrument traded) {
        return (VenueRegistry.isSpot(listed.venue()) == VenueRegistry.isSpot(traded.venue()) ? 4 : 0)
                + (listed.symbol().equals(traded.symbol()) ? 2 : 0)
                + (listed.venue() == traded.venue() ? 1 : 0);
    }

    private CellConfig onOwnInstruments(List<CellConfig.Strategy> listed) throws IOException {
        final List<CellConfig.Strategy> started = listed.stream()
                .map(each -> new CellConfig.Strategy(
                        each.id(), each.name(), kind(each), each.shardIds(), true, each.parameters()))
                .toList();
        final CellConfig cell = CellFile.fit(
                new CellConfig(deployed.cell().instruments(), deployed.shards(), started), market.instruments());
        started.stream()
                .filter(each -> !cell.strategies().contains(each))
                .forEach(
                        each -> notes.add(each.name() + " is left out, because the data lacks one of its instruments"));
        return new CellConfig(
                cell.instruments(),
                cell.shards().stream().map(each -> like(each, each)).toList(),
                cell.strategies());
    }

    /** The limits on the age of prices and orders assume a live feed, so they are widened to the data's interval. */
    private CellConfig.Shard like(CellConfig.Shard shard, CellConfig.Shard template) {
        final FeedInstrument instrument = market.instruments().get(shard.instrumentId());
        final CellConfig.Limits wide = PlainCell.limits(instrument, market.pauseNs());
        final CellConfig.Limits own = template.limits();
        final SetLeverage leverage = VenueRegistry.isSpot(instrument.venue()) ? null : template.leverage();
        return new CellConfig.Shard(
                shard.id(),
                shard.accountId(),
                shard.instrumentId(),
                new CellConfig.Limits(
                        own.maxOrder(),
                        own.maxOrderNotional(),
                        own.priceCollarPpm(),
                        own.maxPosition(),
                        own.maxOrders(),
                        own.windowNs(),
                        Math.max(own.staleAfterNs(), wide.staleAfterNs()),
                        Math.max(own.placeWithinNs(), wide.placeWithinNs()),
                        own.maxPositionNotional()),
                shard.positionSide(),
                leverage == null
                        ? null
                        : new SetLeverage(String.valueOf(shard.id()), leverage.mode(), leverage.leverage(), false));
    }

    /** A backtest has no backstops, so its limit orders rest. The fee is the part of waiting in the engine that it can represent. */
    private PerExchange<Fees> fees(List<CellConfig.Strategy> strategies) {
        final PerExchange<Fees> fees = options.fills.feesOr(deployed.fees());
        final SetLimit resting = deployed.cell().limits().get("resting-entries");
        final boolean makersPayLess = market.instruments().stream().anyMatch(each -> {
            final Market traded = Objects.requireNonNull(Market.of(each.venue()));
            return fees.at(each.venue()).makerPpm(traded)
                    < fees.at(each.venue()).takerPpm(traded);
        });
        if (deployed.cell().backstop().isEmpty()
                || !makersPayLess
                || strategies.stream().noneMatch(this::isPortfolio)) {
            return fees;
        } else if (resting != null && "1".equals(resting.value())) {
            if (market.instruments().stream().anyMatch(each -> VenueRegistry.isSpot(each.venue()))) {
                notes.add("with backstops, the limit sale of a spot position with a stop waits in the engine and pays"
                        + " the taker fee. This backtest charges it the maker fee");
            }
            return fees;
        }
        final String waiting = "with backstops, the limit entries of bots and portfolio strategies wait in the engine"
                + " and pay the taker fee, unless cell.resting-entries is true. ";
        if (!strategies.stream().allMatch(this::isPortfolio)) {
            notes.add(waiting + "This backtest charges them the maker fee: test them alone with --strategy NAME");
            return fees;
        }
        notes.add(waiting + "This backtest charges that fee for every limit order, also for exits and other orders"
                + " that would rest at the exchange");
        limitOrdersTake = true;
        return fees.map(each -> new Fees(
                each.spotTakerPpm(),
                each.spotTakerPpm(),
                each.usdmTakerPpm(),
                each.usdmTakerPpm(),
                each.isSpotBuyFeeInBase(),
                each.slippagePpm()));
    }

    /** Strategies with their own capital on one account are measured against its sum, whatever else the wallet holds. */
    private PerExchange<Map<String, Long>> capital(List<CellConfig.Strategy> running) {
        final Set<String> names =
                running.stream().map(CellConfig.Strategy::name).collect(Collectors.toSet());
        final Unit money = Unit.of(CAPITAL + Unit.DECIMAL_SUFFIX);
        final List<Long> units = deployed.strategies().stream()
                .filter(each -> names.contains(each.name()))
                .map(each -> isPortfolio(each)
                        ? money.parse(CAPITAL, each.parameters().getOrDefault(CAPITAL, "0"), 0, Long.MAX_VALUE)
                        : 0)
                .toList();
        final boolean hasOneAccount = (bot != null && bot.spec().freqtrade().isPresent())
                || market.instruments().stream()
                                .map(FeedInstrument::venue)
                                .distinct()
                                .count()
                        == 1;
        return units.contains(0L) || !hasOneAccount
                ? deployed.walletUnits()
                : PerExchange.all(Map.of(
                        market.instruments().getFirst().terms().settleAsset(),
                        units.stream().mapToLong(Long::longValue).sum()));
    }
}
