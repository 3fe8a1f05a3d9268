package io.lockstep.venue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.Speed;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.secrets.Secrets;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.AccountKeys;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.faults.Deviation;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.RateLimit;
import io.lockstep.venue.server.RateLimit.Interval;
import io.lockstep.venue.server.RateLimit.Kind;
import io.lockstep.venue.server.Restrictions;
import io.lockstep.venue.server.ServerSettings;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The paper venue's settings; {@code ops/config/venue.conf} says what each means.
 *
 * @param symbols of a live market
 * @param startsAtOnce whether the market plays before somebody listens
 * @param checksFunds whether spot orders must be covered by the balance
 * @param balances what every account begins with, by asset, in 10^-8 of it
 * @param exchanges the settings of each exchange's market, by its name; empty if one market serves all protocols
 * @param isDeployed whether the settings are those of a deployment file
 */
public record VenueConfig(
        String host,
        int port,
        Path dataDir,
        String source,
        List<InstrumentKey> symbols,
        LiveSettings live,
        Speed speed,
        long seed,
        Latency.Bounds latency,
        Fees fees,
        Map<String, Long> balances,
        boolean checksFunds,
        List<Deviation> deviations,
        boolean startsAtOnce,
        AccountKeys keys,
        List<FrontEnd.Server> frontEnds,
        ServerSettings server,
        String httpHost,
        int httpPort,
        Map<String, VenueConfig> exchanges,
        String firstExchange,
        boolean isDeployed) {
    private static final List<String> PROCESS_SETTINGS =
            List.of("host", "port", "http-host", "http-port", "data-dir", "exchanges", "first-exchange");
    private static final int MONEY_EXPONENT = -8;
    private static final long CREDITS_UNITS = 100_00000000L;

    /** @throws RuntimeException that says what is wrong */
    public static VenueConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("venue", file, settings);
        final Config entries = config.getConfig("exchanges");
        entries.root().keySet().forEach(name -> requireExchange("an entry of exchanges", name));
        final Map<String, VenueConfig> exchanges = new LinkedHashMap<>();
        for (final String name : VenueRegistry.names()) {
            if (entries.hasPath(name)) {
                exchanges.put(name, ofExchange(name, entries.getConfig(name), config));
            }
        }
        final String first = config.getString("first-exchange");
        return of(
                config,
                exchanges,
                first.isEmpty()
                        ? exchanges.keySet().stream().findFirst().orElse("")
                        : requireExchange("first-exchange", first),
                SettingsFile.ifDeployment(file) != null);
    }

    private static String requireExchange(String setting, String name) {
        if (VenueRegistry.find(name) == null) {
            throw new IllegalArgumentException(
                    setting + " must be one of " + VenueRegistry.names() + ", but is \"" + name + '"');
        }
        return name;
    }

    private static VenueConfig ofExchange(String name, Config entry, Config common) {
        try {
            for (final String setting : PROCESS_SETTINGS) {
                if (entry.hasPath(setting)) {
                    throw new IllegalArgumentException(
                            setting + " applies to all exchanges. Set venue." + setting + " instead");
                }
            }
            ConfigFiles.requireKnownSettings("venue", new SettingsFile(entry.atKey("venue"), List.of()));
            return of(entry.withFallback(common), Map.of(), "", false);
        } catch (IllegalArgumentException | ConfigException e) {
            throw new IllegalArgumentException("exchanges." + name + ": " + e.getMessage(), e);
        }
    }

    /** The settings of each market. A single market for all protocols has the empty name. */
    Map<String, VenueConfig> markets() {
        return exchanges.isEmpty() ? Map.of("", this) : exchanges;
    }

    private static VenueConfig of(
            Config config, Map<String, VenueConfig> exchanges, String firstExchange, boolean isDeployed) {
        return new VenueConfig(
                config.getString("host"),
                config.getInt("port"),
                Path.of(config.getString("data-dir")),
                config.getString("source"),
                symbols(config.getString("source"), config.getStringList("symbols")),
                LiveSettings.of(config.getConfig("live"), Secrets.of(config)),
                Speed.parse(config.getString("speed")),
                config.getLong("seed"),
                latency(config.getConfig("latency")),
                fees(config.getConfig("fees-ppm"), config.getBoolean("spot-buy-fee-in-base"))
                        .withSlippage(config.getLong("slippage-ppm")),
                balances(config.getConfig("balances"), config.getBoolean("restrictions.usdm-credits-mode")),
                config.getBoolean("check-spot-balances"),
                config.getEnumList(Deviation.class, "deviations"),
                startsAtOnce(config.getString("start")),
                AccountKeyFiles.load(config.getConfigList("keys"), config.getBoolean("strangers"), Secrets.of(config)),
                VenueRegistry.EXCHANGES.stream()
                        .flatMap(exchange -> exchange.find(FrontEnd.class).stream())
                        .map(frontEnd -> frontEnd.configure(config))
                        .toList(),
                new ServerSettings(
                        limits(config.getConfig("limits")),
                        config.getDuration("connection-life").toNanos(),
                        config.getDuration("listen-key-life").toMillis(),
                        faults(config.getConfig("faults")),
                        Restrictions.of(config.getConfig("restrictions"))),
                config.getString("http-host"),
                config.getInt("http-port"),
                exchanges,
                firstExchange,
                isDeployed);
    }

    /** The instruments of a live source for the names in the setting {@code symbols}. */
    public static List<InstrumentKey> symbols(String source, List<String> names) {
        final Exchange exchange = Objects.requireNonNullElse(LiveFeeds.exchange(source), VenueRegistry.DEFAULT);
        if (exchange.equals(VenueRegistry.DEFAULT)) {
            return Symbols.parse(
                    names.stream().map(name -> name.replaceAll("-SWAP$|-", "")).toList(), exchange.venues());
        }
        return exchange.find(FrontEnd.class)
                .orElseThrow(() -> new IllegalArgumentException("source " + source
                        + " is not supported: the paper venue does not simulate " + exchange.title()))
                .parseSymbols(names);
    }

    private static boolean startsAtOnce(String start) {
        return switch (start) {
            case "at-once" -> true;
            case "listener" -> false;
            default -> throw new IllegalArgumentException("start must be at-once or listener, but is " + start);
        };
    }

    private static Map<Market, List<RateLimit>> limits(Config config) {
        final Map<Market, List<RateLimit>> limits = new EnumMap<>(Market.class);
        limits.put(
                Market.SPOT,
                List.of(
                        limit(config, "spot-weight-1m", Kind.REQUEST_WEIGHT, Interval.MINUTE, 1),
                        limit(config, "spot-orders-10s", Kind.ORDERS, Interval.SECOND, 10),
                        limit(config, "spot-orders-1d", Kind.ORDERS, Interval.DAY, 1)));
        limits.put(
                Market.USDM,
                List.of(
                        limit(config, "usdm-weight-1m", Kind.REQUEST_WEIGHT, Interval.MINUTE, 1),
                        limit(config, "usdm-orders-10s", Kind.ORDERS, Interval.SECOND, 10),
                        limit(config, "usdm-orders-1m", Kind.ORDERS, Interval.MINUTE, 1)));
        return limits;
    }

    private static RateLimit limit(Config config, String name, Kind kind, Interval interval, int intervals) {
        final int limit = config.getInt(name);
        if (limit < 0) {
            throw new IllegalArgumentException("limits." + name + " must not be negative; 0 means no limit");
        }
        return new RateLimit(kind, interval, intervals, limit);
    }

    private static FaultPlan faults(Config config) {
        final Map<Fault, Integer> rates = new EnumMap<>(Fault.class);
        for (final Fault fault : Fault.values()) {
            rates.put(fault, config.getInt("ppm." + fault.word()));
        }
        return new FaultPlan(config.getLong("seed"), rates);
    }

    private static Latency.Bounds latency(Config config) {
        return new Latency.Bounds(
                config.getDuration("entry").toNanos(),
                config.getDuration("entry-jitter").toNanos(),
                config.getDuration("response").toNanos(),
                config.getDuration("response-jitter").toNanos());
    }

    /** Reads the object {@code fees-ppm}. */
    public static Fees fees(Config config, boolean isSpotBuyFeeInBase) {
        return new Fees(
                config.getLong("spot-maker"),
                config.getLong("spot-taker"),
                config.getLong("usdm-maker"),
                config.getLong("usdm-taker"),
                isSpotBuyFeeInBase);
    }

    /** Reads the object {@code balances}. */
    public static Map<String, Long> balances(Config config, boolean isCreditsMode) {
        final Map<String, Long> units = new TreeMap<>(Comparator.naturalOrder());
        for (final String asset : config.root().keySet()) {
            final long amount = Decimals.parse(config.getString(asset), MONEY_EXPONENT);
            if (amount == Decimals.INVALID) {
                throw new IllegalArgumentException("balances." + asset
                        + " must be an amount of at most 92 billion with at most eight decimals, but is \""
                        + config.getString(asset) + "\". Add more with: lockstep venue-simulator deposit");
            }
            units.put(asset, amount);
        }
        if (isCreditsMode) {
            units.put("BNFCR", CREDITS_UNITS);
        }
        return units;
    }
}
