package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.backtest.DeployedCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CellValues;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a deployment for {@code backtest --deployment}. It needs no running cell, and changes no file. */
public final class BacktestSettings implements DeployedCell.Reader {
    private static final int MONEY_DECIMALS = 8;

    @Override
    public DeployedCell read(Path file) throws IOException {
        if (!Files.isRegularFile(FirmFile.withoutCell(file))) {
            throw new IOException("the deployment file " + file + " does not exist: create one with lockstep init");
        }
        final Trading trading = Trading.load(file);
        final boolean isDerived = !trading.exchange().isEmpty();
        final CellConfig cell =
                isDerived ? DerivedCell.afterLastApply(trading).cell() : CellConfig.load(file, List.of());
        CellValues.require(cell, file);
        final List<DeployedCell.Entry> entries = new ArrayList<>();
        for (final ListedStrategy strategy : trading.strategies()) {
            entries.add(
                    switch (strategy) {
                        case ListedStrategy.Bot bot -> entry(bot, trading, cell);
                        case ListedStrategy.Jar jar -> entry(jar, cell);
                        case IncludedStrategy included -> entry(included, trading.quote(), cell);
                    });
        }
        for (final CellConfig.Strategy each : isDerived ? List.<CellConfig.Strategy>of() : cell.strategies()) {
            final List<Path> jars = Strategies.isIncluded(each.kind())
                    ? List.of()
                    : jarsIn(Path.of(trading.deployment().strategies()));
            entries.add(new DeployedCell.Entry(each.name(), List.of(each), null, jars, null, Map.of()));
        }
        final PerExchange<Config> venues = paperVenues(file);
        return new DeployedCell(
                cell,
                entries,
                venues.map(each ->
                        VenueConfig.fees(each.getConfig("fees-ppm"), false).withSlippage(each.getLong("slippage-ppm"))),
                venues.map(BacktestSettings::wallet));
    }

    private static DeployedCell.Entry entry(ListedStrategy.Bot bot, Trading trading, CellConfig cell)
            throws IOException {
        final Config settings = trading.settings().getConfig(ConfigUtil.joinPath("strategies", bot.name()));
        final Path file = trading.deployment().file();
        final Path source = file.resolveSibling(settings.getString("bot"));
        final List<CellConfig.Shard> shards = trading.exchange().isEmpty()
                ? bot.code().spec().select(cell.shards(), shard -> name(cell, shard))
                : bot.pairs(trading.quote()).stream()
                        .map(pair -> pair.instrument(0))
                        .flatMap(wanted -> cell.shards().stream()
                                .filter(shard ->
                                        name(cell, shard).equals(InstrumentName.of(wanted.venue(), wanted.symbol()))))
                        .toList();
        return new DeployedCell.Entry(
                bot.name(),
                List.of(new CellConfig.Strategy(
                        0,
                        bot.name(),
                        "python",
                        shards.stream().map(CellConfig.Shard::id).toList(),
                        true,
                        bot.parameters())),
                new DeployedCell.Bot(
                        Files.isDirectory(source)
                                ? source.resolve(bot.code().content().manifest().entry())
                                : source,
                        settings.hasPath("freqtrade-config")
                                ? file.resolveSibling(settings.getString("freqtrade-config"))
                                : null),
                List.of(),
                bot.pairList(),
                Map.of());
    }

    private static InstrumentName name(CellConfig cell, CellConfig.Shard shard) {
        final CellConfig.Instrument instrument = Objects.requireNonNull(
                cell.instrument(shard.instrumentId()), "the instrument of shard " + shard.id() + " is not listed");
        return InstrumentName.of(instrument.venue(), instrument.symbol());
    }

    private static DeployedCell.Entry entry(ListedStrategy.Jar jar, CellConfig cell) {
        return new DeployedCell.Entry(
                jar.name(),
                named(cell, List.of(jar.name())),
                null,
                List.of(jar.kind().jar()),
                jar.pairList(),
                Map.of());
    }

    private static DeployedCell.Entry entry(IncludedStrategy included, String quote, CellConfig cell) {
        final Map<String, Long> stakeUnits = new TreeMap<>();
        final BigDecimal stake = Objects.requireNonNullElse(included.stake(), BigDecimal.ZERO);
        included.derivedSizes()
                .forEach((size, divisor) -> stakeUnits.put(
                        size, stake.movePointRight(MONEY_DECIMALS).longValue() / divisor));
        final List<String> names =
                included.copies(quote).stream().map(IncludedStrategy.Copy::name).toList();
        return new DeployedCell.Entry(included.name(), named(cell, names), null, List.of(), null, stakeUnits);
    }

    private static List<CellConfig.Strategy> named(CellConfig cell, List<String> names) {
        return cell.strategies().stream()
                .filter(each -> names.contains(each.name()))
                .toList();
    }

    private static List<Path> jarsIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(each -> each.toString().endsWith(".jar")).toList();
        }
    }

    /** Reads no secret, unlike {@link VenueConfig#load}. */
    private static PerExchange<Config> paperVenues(Path file) {
        final Config common = ConfigFiles.loadPartly("venue", file);
        final Config exchanges = common.getConfig("exchanges");
        final Map<String, Config> own = new TreeMap<>();
        exchanges
                .root()
                .keySet()
                .forEach(name -> own.put(name, exchanges.getConfig(name).withFallback(common)));
        return new PerExchange<>(common, own);
    }

    private static Map<String, Long> wallet(Config venue) {
        final Map<String, Long> units = VenueConfig.balances(venue.getConfig("balances"), false);
        units.values().removeIf(amount -> amount == 0);
        return units;
    }
}
