package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings that follow from the exchanges of a deployment's instruments: feed sources, paper markets and paper accounts. */
final class DerivedMarkets {
    private static final String SOURCE = "source";
    private static final String SYMBOLS = "symbols";

    private final Deployment deployment;
    private final Config settings;
    private final Predicate<String> isExplicit;
    private final ExchangeList listed;

    DerivedMarkets(Deployment deployment, Config settings, Predicate<String> isExplicit) {
        this.deployment = deployment;
        this.settings = settings;
        this.isExplicit = isExplicit;
        listed = ExchangeList.of(deployment);
    }

    /** Every exchange gets a source, but a feed connects only to those of its instruments. */
    Map<String, Object> feed() {
        final Map<String, Object> derived = bans();
        final Map<String, String> sources = new HashMap<>();
        final String given = isExplicit.test(SOURCE) ? settings.getString(SOURCE) : "";
        final Mode mode = deployment.environment();
        for (final String name : VenueRegistry.names()) {
            feedSource(name, given, mode).ifPresent(source -> sources.put(name, source));
        }
        derived.put("sources", sources);
        listed.names().stream()
                .limit(1)
                .filter(sources::containsKey)
                .forEach(first -> derived.put(SOURCE, sources.get(first)));
        return derived;
    }

    /** @param given the explicit source, or empty. Other exchanges get a source of the same kind */
    private Optional<String> feedSource(String name, String given, @Nullable Mode mode) {
        if (!given.isEmpty()
                && (!isLive(given) || ExchangeList.protocolOf(given).equals(name))) {
            return Optional.empty();
        } else if (given.startsWith("http")) {
            return Optional.of(name + ":" + given);
        }
        final boolean isGivenExchange = VenueRegistry.find(given) != null;
        final List<String> paperVenue = deployment.addresses(ProcessKind.VENUE);
        if (!isGivenExchange && !paperVenue.isEmpty()) {
            return Optional.of(name + ":http://" + paperVenue.getFirst());
        } else if (mode == Mode.TESTNET) { // a listed URL stands for the live exchange
            return Optional.of(name);
        }
        return isGivenExchange || mode == Mode.LIVE || !listed.isEmpty()
                ? Optional.of(listed.source(name))
                : Optional.empty();
    }

    private static boolean isLive(String source) {
        return VenueRegistry.find(ExchangeList.protocolOf(source)) != null;
    }

    private Map<String, Object> bans() {
        return new HashMap<>(
                listed.isEmpty()
                        ? Map.of()
                        : Map.of(
                                "live.bans",
                                deployment.dataDir().resolve("bans").toString()));
    }

    /** Instruments that a pair list has released stay, because the venue's ledger needs all that it has traded. */
    Map<String, Object> paperVenue() {
        final Map<String, List<Config>> instruments = Stream.of(
                        ConfigFiles.loadPartly("cell", deployment.file()),
                        SelectedInstruments.of(deployment).content())
                .<Config>flatMap(each -> each.getConfigList("instruments").stream())
                .collect(Collectors.groupingBy(DerivedMarkets::exchangeOf, LinkedHashMap::new, Collectors.toList()));
        final Map<String, Map<String, Object>> markets = new HashMap<>();
        instruments.forEach(
                (name, own) -> markets.put(name, paperMarket(name, paperSymbols(own), instruments.keySet())));
        final Map<String, Object> derived = bans();
        instruments.values().stream()
                .flatMap(List::stream)
                .min(Comparator.comparingInt(each -> each.getInt("id")))
                .map(DerivedMarkets::exchangeOf)
                .ifPresent(first -> {
                    derived.putAll(markets.getOrDefault(first, Map.of()));
                    derived.put("first-exchange", first);
                });
        if (listed.isEmpty()) {
            ListedAccounts.of(deployment)
                    .ifPresent(accounts ->
                            accounts.entries().forEach(each -> markets.putIfAbsent(exchangeOf(each), Map.of())));
        }
        derived.put("exchanges", markets);
        return derived;
    }

    /** A market inherits an explicit source, unless that is another of the cell's exchanges. */
    private Map<String, Object> paperMarket(String name, List<String> symbols, Set<String> exchanges) {
        final Map<String, Object> market = new HashMap<>();
        final String given = settings.getString(SOURCE);
        if (exchanges.contains(given)) {
            market.put(SOURCE, name);
        } else if (!isExplicit.test(SOURCE) && !listed.isEmpty()) {
            market.put(
                    SOURCE,
                    deployment.isSynthetic()
                            ? "synthetic:" + String.join(",", symbols).replaceAll("spot:|usdm:", "")
                            : listed.source(name));
        }
        if (!isExplicit.test(SYMBOLS)
                && (!market.isEmpty() || isLive(given) || isExplicit.test("exchanges." + name + ".source"))) {
            market.put(SYMBOLS, symbols);
        }
        return market;
    }

    /** OKX's symbols keep their hyphens where the quote asset cannot be recognised without them. */
    private static List<String> paperSymbols(List<Config> instruments) {
        return instruments.stream()
                .filter(each -> VenueRegistry.market(venueOf(each)).kind() != VenueMarket.Kind.FUTURES)
                .map(each -> (VenueRegistry.isSpot(venueOf(each)) ? "spot:" : "usdm:")
                        + each.getString("symbol").replaceAll("-(USD[TC]?|EUR|BTC|ETH)(-SWAP)?$", "$1"))
                .distinct()
                .toList();
    }

    /** Every shard gets its paper account. The default accounts stay while the cell has their exchange, and their ids are free. */
    Map<String, Object> gateway() {
        if (isExplicit.test("accounts")
                || deployment.all(ProcessKind.VENUE).isEmpty()
                || deployment.environment() != Mode.PAPER) {
            return Map.of();
        }
        final Map<Integer, Venue> needed;
        try {
            needed = accountsOfShards();
        } catch (ConfigException _) {
            return Map.of(); // apply and doctor report an invalid section cell, which must not stop a gateway
        }
        final Map<Integer, Map<String, Object>> accounts = new TreeMap<>();
        needed.forEach(
                (id, venue) -> accounts.put(id, Map.of("id", id, "venue", venue.name(), "api-key", "paper-" + id)));
        if (needed.isEmpty() || needed.values().stream().anyMatch(VenueRegistry.DEFAULT.venues()::contains)) {
            settings.getConfigList("accounts").stream()
                    .filter(each -> needed.getOrDefault(each.getInt("id"), venueOf(each)) == venueOf(each))
                    .forEach(each -> accounts.put(each.getInt("id"), each.root().unwrapped()));
        }
        return Map.of("accounts", List.copyOf(accounts.values()));
    }

    private Map<Integer, Venue> accountsOfShards() {
        final Config cell = ConfigFiles.loadPartly("cell", deployment.file());
        final Map<Integer, Venue> venues = new HashMap<>();
        cell.getConfigList("instruments").forEach(each -> venues.put(each.getInt("id"), venueOf(each)));
        final Map<Integer, Venue> accounts = new HashMap<>();
        for (final Config shard : cell.getConfigList("shards")) {
            Optional.ofNullable(venues.get(shard.getInt("instrument")))
                    .ifPresent(venue -> accounts.putIfAbsent(shard.getInt("account"), venue));
        }
        return accounts;
    }

    private static Venue venueOf(Config entry) {
        return entry.getEnum(Venue.class, "venue");
    }

    private static String exchangeOf(Config entry) {
        return VenueRegistry.exchange(venueOf(entry)).name();
    }
}
