package io.lockstep.cell.demo;

import io.lockstep.cell.Harness;
import io.lockstep.cell.OwnStrategies;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.history.cache.Symbol;
import io.lockstep.marketfiles.events.Market;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The demo's options for instruments, capital and risk limits. */
final class DemoCellOptions {
    /** For a portfolio strategy, if no instruments are named. */
    private static final List<String> PORTFOLIO_SYMBOLS =
            List.of("BTCUSDT", "ETHUSDT", "SOLUSDT", "BNBUSDT", "XRPUSDT");

    private static final String PORTFOLIO_CAPITAL = "10000";
    private static final List<String> CELL_LIMITS = List.of("daily-loss", "drawdown");
    private static final List<String> SHARD_LIMITS =
            List.of("max-order", "max-order-notional", "max-position", "max-orders", "price-collar");

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description = "Take instruments, risk limits and strategies from a file like ops/config/cell.conf.")
    private @Nullable Path file;

    @Option(
            names = {"--symbols", "--symbol"},
            split = ",",
            paramLabel = "SYMBOL",
            description =
                    "With --strategy-jar or --bot: the instruments, as SOLUSDT or SOLUSDT.usdm (default: those of the bot, five on spot for a portfolio"
                            + " strategy, otherwise BTCUSDT).")
    private List<String> symbols = new ArrayList<>();

    @Option(
            names = "--capital",
            paramLabel = "AMOUNT",
            description =
                    "Starting balance of each account, in USDT (default: 10000 with --symbols or a portfolio strategy;"
                            + " otherwise 1000000 USDT, 10 BTC and 100 ETH).")
    private @Nullable String capital;

    @Option(
            names = "--limit",
            paramLabel = "NAME=VALUE",
            description =
                    "A risk limit of every shard (max-order, max-order-notional, max-position, max-orders, price-collar) or of"
                            + " the cell (daily-loss, drawdown); may be repeated.")
    private Map<String, String> limits = new LinkedHashMap<>();

    /**
     * The result of these options.
     *
     * @param cell null leaves the named cell file unchanged
     * @param cellLimits values by the names of {@code --limit}
     */
    record Choice(
            @Nullable CellConfig cell, List<String> venueSettings, Map<String, String> cellLimits, DemoPython python) {
        static final Choice DEFAULT = new Choice(null, List.of(), Map.of(), DemoPython.NONE);
    }

    boolean hasFile() {
        return file != null;
    }

    /** @param named the cell that the other options select */
    Choice choose(CellConfig named, @Nullable OwnStrategies own, DemoPython python) {
        final DemoPython.Bot bot = python.bot();
        final Exchange exchange =
                VenueRegistry.exchange(named.instruments().getFirst().venue());
        check(own != null || bot != null, exchange);
        final boolean isGenerated = file == null
                && exchange.equals(VenueRegistry.DEFAULT)
                && (bot != null || (own != null && (!symbols.isEmpty() || own.hasPortfolio())));
        final String usdt = capital == null && isGenerated ? PORTFOLIO_CAPITAL : capital;
        final BigDecimal amount = usdt == null ? null : number("--capital", usdt.replaceFirst("(?i) ?USDT$", ""));
        final List<String> declared =
                bot == null ? List.of() : bot.definition().spec().symbols();
        final List<String> names = Stream.of(symbols, declared, PORTFOLIO_SYMBOLS)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElseThrow();
        final CellConfig standard =
                bot == null ? named : new CellConfig(named.instruments(), named.shards(), List.of());
        final CellConfig cell = isGenerated
                ? generate(names, Harness.DEMO.pairLimits(Objects.requireNonNull(amount)))
                : file == null ? standard : CellConfig.load(file, List.of());
        final Map<String, String> cellLimits = new TreeMap<>(limits);
        cellLimits.keySet().retainAll(CELL_LIMITS);
        cellLimits.replaceAll((name, value) -> number("--limit " + name, value).toPlainString());
        final CellConfig limited = new CellConfig(
                cell.instruments(),
                cell.shards().stream().map(this::limited).toList(),
                cell.strategies(),
                cell.limits());
        return new Choice(
                limited.equals(named) && file == null ? null : limited,
                amount == null
                        ? List.of()
                        : List.of("balances.USDT=" + amount.toPlainString(), "balances.BTC=0", "balances.ETH=0"),
                cellLimits,
                python);
    }

    private void check(boolean hasOwnCode, Exchange exchange) {
        if (!symbols.isEmpty() && (!hasOwnCode || file != null)) {
            throw new IllegalArgumentException(
                    hasOwnCode ? "--symbols and --cell cannot be combined" : "--symbols needs --strategy-jar or --bot");
        }
        limits.keySet().stream()
                .filter(name -> !CELL_LIMITS.contains(name) && !SHARD_LIMITS.contains(name))
                .findAny()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "--limit must be one of " + SHARD_LIMITS + " or " + CELL_LIMITS + ", but is " + name);
                });
        if (!symbols.isEmpty() && !exchange.equals(VenueRegistry.DEFAULT)) {
            throw new IllegalArgumentException(
                    "--symbols is not available at " + exchange.title() + ": name the instruments with --cell");
        }
    }

    /** Spot and perpetuals have one account each. */
    private static CellConfig generate(List<String> names, CellConfig.Limits limits) {
        final List<CellConfig.Instrument> instruments = new ArrayList<>();
        final List<CellConfig.Shard> shards = new ArrayList<>();
        for (final Symbol symbol : names.stream()
                .map(name -> Symbol.parse(name).orIn(Market.SPOT))
                .distinct()
                .toList()) {
            if (!symbol.exchange().isEmpty() && !symbol.exchange().equals(VenueRegistry.DEFAULT.name())) {
                throw new IllegalArgumentException("the demo's --symbols trade at " + VenueRegistry.DEFAULT.title()
                        + ", but one is " + symbol + ": use lockstep init for other exchanges");
            }
            final boolean isSpot = symbol.market() == Market.SPOT;
            final Venue venue = isSpot ? VenueRegistry.DEFAULT.spot() : VenueRegistry.DEFAULT.perpetual();
            final int id = instruments.size();
            instruments.add(new CellConfig.Instrument(id, venue, symbol.name()));
            shards.add(new CellConfig.Shard(id, isSpot ? 0 : 1, id, limits));
        }
        return new CellConfig(instruments, shards, List.of());
    }

    private CellConfig.Shard limited(CellConfig.Shard shard) {
        final CellConfig.Limits old = shard.limits();
        final String collar = limits.get("price-collar");
        return new CellConfig.Shard(
                shard.id(),
                shard.accountId(),
                shard.instrumentId(),
                new CellConfig.Limits(
                        limit("max-order", old.maxOrder()),
                        limit("max-order-notional", old.maxOrderNotional()),
                        collar == null ? old.priceCollarPpm() : Unit.PPM.parse("price-collar", collar),
                        limit("max-position", old.maxPosition()),
                        new BigDecimal(limit("max-orders", Long.toString(old.maxOrders()))).longValue(),
                        old.windowNs(),
                        old.staleAfterNs(),
                        old.placeWithinNs(),
                        old.maxPositionNotional()));
    }

    private String limit(String name, String old) {
        final String value = limits.get(name);
        return value == null ? old : number("--limit " + name, value).toPlainString();
    }

    private static BigDecimal number(String option, String text) {
        if (!text.matches("\\d{1,11}(\\.\\d{1,8})?") || new BigDecimal(text).signum() == 0) {
            throw new IllegalArgumentException(
                    option + " must be a positive number such as 5000 or 0.5, but is \"" + text + "\"");
        }
        return new BigDecimal(text);
    }

    /** Adds the cell's coins to the synthetic market. */
    static String source(String source, @Nullable CellConfig cell) {
        if (cell == null || !source.equals(SyntheticSource.NAME)) {
            return source;
        }
        final Set<String> standard = SyntheticSource.load().symbols(List.of());
        final String extra = cell.instruments().stream()
                .map(instrument -> Symbol.parse(instrument.symbol()).name())
                .filter(symbol -> !standard.contains(symbol))
                .distinct()
                .collect(Collectors.joining(","));
        return extra.isEmpty() ? source : source + ":" + extra;
    }
}
