package io.lockstep.gatewayingress.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings that all members share, in user units; {@code ops/config/cell.conf} documents them. Quantities
 * and money are decimal text, durations nanoseconds, parameters as {@link Unit} reads them.
 *
 * @param limits of the whole cell, by setting; one that is absent stays as it is in the engine
 */
public record CellConfig(
        List<Instrument> instruments, List<Shard> shards, List<Strategy> strategies, Map<String, SetLimit> limits) {
    /** In place of a number where a strategy has one leg only. */
    public static final int NO_SHARD = 65_535;

    private static final Logger LOG = LoggerFactory.getLogger(CellConfig.class);

    /**
     * An instrument and its number.
     *
     * @param quote as {@link InstrumentKey#quoteAsset}
     */
    public record Instrument(int id, Venue venue, String symbol, String quote) {
        public Instrument {
            if (!quote.isEmpty() && !VenueRegistry.market(venue).hasQuoteChoice()) {
                throw new IllegalArgumentException("instruments: quote = " + quote + " is set for instrument " + id
                        + ", but " + venue + " has no choice of quote asset. Remove it");
            }
        }

        public Instrument(int id, Venue venue, String symbol) {
            this(id, venue, symbol, "");
        }

        public InstrumentKey key() {
            return new InstrumentKey(id, venue, symbol, quote);
        }
    }

    /** Which account may trade which instrument, and within which limits. */
    public record Shard(
            int id,
            int accountId,
            int instrumentId,
            Limits limits,
            PositionSide positionSide,
            @Nullable SetLeverage leverage) {
        /** A shard that leaves the venue's leverage as it is. */
        public Shard(int id, int accountId, int instrumentId, Limits limits, PositionSide positionSide) {
            this(id, accountId, instrumentId, limits, positionSide, null);
        }

        /** A shard of an account in one-way mode. */
        public Shard(int id, int accountId, int instrumentId, Limits limits) {
            this(id, accountId, instrumentId, limits, PositionSide.NET);
        }

        boolean overlaps(int otherAccountId, int otherInstrumentId, PositionSide otherSide) {
            return accountId == otherAccountId
                    && instrumentId == otherInstrumentId
                    && DefineShard.overlap(positionSide, otherSide);
        }
    }

    /** @param maxPositionNotional empty leaves the shard's gross exposure limit as it is */
    public record Limits(
            String maxOrder,
            String maxOrderNotional,
            long priceCollarPpm,
            String maxPosition,
            long maxOrders,
            long windowNs,
            long staleAfterNs,
            long placeWithinNs,
            String maxPositionNotional) {
        /** Only the mandatory limits. */
        public Limits(
                String maxOrder,
                String maxOrderNotional,
                long priceCollarPpm,
                String maxPosition,
                long maxOrders,
                long windowNs,
                long staleAfterNs,
                long placeWithinNs) {
            this(
                    maxOrder,
                    maxOrderNotional,
                    priceCollarPpm,
                    maxPosition,
                    maxOrders,
                    windowNs,
                    staleAfterNs,
                    placeWithinNs,
                    "");
        }
    }

    /**
     * A strategy.
     *
     * @param parameters by name, each with or without a unit
     */
    public record Strategy(
            int id, String name, String kind, List<Integer> shardIds, boolean start, Map<String, String> parameters) {
        public Strategy {
            shardIds = List.copyOf(shardIds);
            if (shardIds.isEmpty()) {
                throw new IllegalArgumentException(
                        "strategies: the shards of " + name + " are empty. List at least one");
            }
        }

        /** With one leg, or with two. */
        public Strategy(
                int id,
                String name,
                String kind,
                int shardId,
                int otherShardId,
                boolean start,
                Map<String, String> parameters) {
            this(
                    id,
                    name,
                    kind,
                    otherShardId == NO_SHARD ? List.of(shardId) : List.of(shardId, otherShardId),
                    start,
                    parameters);
        }

        public int shardId() {
            return shardIds.getFirst();
        }

        /** {@link #NO_SHARD} unless it has exactly two. */
        public int otherShardId() {
            return isPair() ? shardIds.getLast() : NO_SHARD;
        }

        /** Whether it has another leg. */
        public boolean isPair() {
            return shardIds.size() == 2;
        }
    }

    public CellConfig {
        instruments = List.copyOf(instruments);
        shards = List.copyOf(shards);
        strategies = List.copyOf(strategies);
    }

    public CellConfig(List<Instrument> instruments, List<Shard> shards, List<Strategy> strategies) {
        this(instruments, shards, strategies, Map.of());
    }

    /** @throws RuntimeException that names the invalid setting */
    public static CellConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("cell", file, settings);
        return new CellConfig(
                instrumentsOf(config),
                config.getConfigList("shards").stream().map(CellConfig::shard).toList(),
                config.getConfigList("strategies").stream()
                        .map(CellConfig::strategy)
                        .toList(),
                CellLimits.of(config));
    }

    /** Reads only the instruments, for a feed, which rereads the file while it runs. */
    public static List<Instrument> instruments(@Nullable Path file) {
        return instrumentsOf(ConfigFiles.load("cell", file, List.of()));
    }

    private static List<Instrument> instrumentsOf(Config config) {
        return config.getConfigList("instruments").stream()
                .map(i -> new Instrument(
                        i.getInt("id"),
                        i.getEnum(Venue.class, "venue"),
                        i.getString("symbol"),
                        i.hasPath("quote") ? i.getString("quote") : ""))
                .toList();
    }

    private static Shard shard(Config config) {
        return new Shard(
                config.getInt("id"),
                config.getInt("account"),
                config.getInt("instrument"),
                shardLimits(config.getConfig("limits")),
                config.hasPath("position-side")
                        ? config.getEnum(PositionSide.class, "position-side")
                        : PositionSide.NET,
                leverage(config));
    }

    /** Reads the object {@code limits} of a shard. */
    public static Limits shardLimits(Config limits) {
        return new Limits(
                limits.getString("max-order"),
                limits.getString("max-order-notional"),
                ppm(limits, "price-collar-ppm"),
                limits.getString("max-position"),
                limits.getLong("max-orders"),
                durationNs(limits, "window"),
                durationNs(limits, "stale-after"),
                durationNs(limits, "place-within"),
                limits.hasPath("max-position-notional") ? limits.getString("max-position-notional") : "");
    }

    private static @Nullable SetLeverage leverage(Config shard) {
        if (!shard.hasPath("leverage") && !shard.hasPath("margin")) {
            return null;
        }
        final String mode = shard.hasPath("margin") ? shard.getString("margin") : "";
        final String leverage = shard.hasPath("leverage") ? shard.getString("leverage") : "";
        if (!mode.matches("(?i)cross|isolated") || !leverage.matches("[1-9][0-9]{0,2}|1000")) {
            throw new IllegalArgumentException("shard " + shard.getInt("id")
                    + " needs both margin (cross or isolated) and leverage (1 to 1000), but has \"" + mode + "\" and \""
                    + leverage + "\"");
        }
        return new SetLeverage(
                shard.getString("id"), MarginMode.valueOf(mode.toUpperCase(Locale.ROOT)), leverage, false);
    }

    private static long ppm(Config config, String path) {
        return config.getValue(path).valueType() == ConfigValueType.NUMBER
                ? config.getLong(path)
                : Unit.PPM.parse(path, config.getString(path));
    }

    private static long durationNs(Config config, String path) {
        Unit.MILLISECONDS.warning(path, config.getString(path)).ifPresent(LOG::warn);
        return config.getDuration(path).toNanos();
    }

    private static Strategy strategy(Config config) {
        final Config given = config.getConfig("parameters");
        final Map<String, String> parameters = new TreeMap<>();
        given.root().keySet().forEach(name -> parameters.put(name, given.getString(name)));
        parameters.forEach((name, value) -> Unit.of(name).warning(name, value).ifPresent(LOG::warn));
        return new Strategy(
                config.getInt("id"),
                config.getString("name"),
                config.getString("kind"),
                shardIds(config),
                ConfigFiles.flag(config, "start"),
                parameters);
    }

    private static List<Integer> shardIds(Config strategy) {
        if (!strategy.hasPath("shards")) {
            return strategy.hasPath("other-shard")
                    ? List.of(strategy.getInt("shard"), strategy.getInt("other-shard"))
                    : List.of(strategy.getInt("shard"));
        }
        if (strategy.hasPath("shard") || strategy.hasPath("other-shard")) {
            throw new IllegalArgumentException("strategies: " + strategy.getString("name")
                    + " has shards, and also shard or other-shard. Keep only shards");
        }
        return strategy.getIntList("shards");
    }

    /** The distance of backstops from their stops; empty if the file does not set it. */
    public String backstop() {
        final SetLimit limit = limits.get("backstop");
        return limit == null ? "" : String.valueOf(limit.value());
    }

    /** Null for a number that no instrument has. */
    public @Nullable Instrument instrument(int id) {
        return instruments.stream()
                .filter(instrument -> instrument.id() == id)
                .findFirst()
                .orElse(null);
    }

    /** @throws IllegalArgumentException for a number that no shard has */
    public Shard shard(int id) {
        return shards.stream()
                .filter(shard -> shard.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "shard " + id + " is not in cell.conf. Add it to shards, or correct the strategy"));
    }

    /** Leaves out a shard whose instrument the file does not list. */
    List<DisplayNames.Market> markets() {
        final Map<Integer, Instrument> byId = new HashMap<>();
        instruments.forEach(each -> byId.put(each.id(), each));
        return shards.stream()
                .flatMap(shard -> Stream.ofNullable(byId.get(shard.instrumentId()))
                        .map(each -> DisplayNames.Market.of(
                                shard.id(),
                                ShardName.of(each.venue(), each.symbol(), shard.positionSide(), shard.accountId()))))
                .toList();
    }
}
