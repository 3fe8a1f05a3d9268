package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The table {@code gateway.hosts}, with the settings {@code network.sites} and {@code network.servers}. */
final class ExchangeHosts {
    static final String LIVE = "live";
    static final String TESTNET = "testnet";
    static final String REST = "rest";
    static final String MARKET_REST = "market-rest";
    static final String STREAMS = "streams";

    private static final String ORDERS = "orders";
    private static final String USER = "user";
    private static final List<String> ADDRESSES = List.of(REST, ORDERS, USER, MARKET_REST, STREAMS);
    private static final int MAX_PORT = 65_535;

    private final Config table;

    /** By the default entry that each replaces. */
    private final Map<String, String> sites = new HashMap<>();

    /** By their paths below {@code network.servers}, such as {@code okx.testnet}. */
    private final Map<String, Map<String, String>> servers = new HashMap<>();

    /** @throws IllegalArgumentException if a site or a server is invalid */
    ExchangeHosts(Config table, Config network) {
        this.table = table;
        for (final String site : network.getStringList("sites")) {
            require(
                    has(site),
                    "network.sites must be among " + new TreeSet<>(table.root().keySet()),
                    site);
            final String other = sites.put(defaultEntry(site), site);
            require(
                    other == null || other.equals(site),
                    "network.sites may have only one site for a market",
                    other + ", " + site);
        }
        network.getConfig("servers")
                .entrySet()
                .forEach(each ->
                        addServer(each.getKey(), String.valueOf(each.getValue().unwrapped())));
    }

    private void addServer(String path, String url) {
        final List<String> keys = ConfigUtil.splitPath(path);
        require(
                (keys.size() == 2 || (keys.size() == 3 && ADDRESSES.contains(keys.getLast())))
                        && (VenueRegistry.names().contains(keys.getFirst()) || has(keys.getFirst()))
                        && List.of(LIVE, TESTNET).contains(keys.get(1)),
                "a path in network.servers must be an exchange " + VenueRegistry.names()
                        + " or an entry of gateway.hosts, then live or testnet, then optionally one of " + ADDRESSES,
                path);
        final String scheme = keys.size() == 2 || keys.getLast().endsWith(REST) ? "http" : "ws";
        require(
                isAddress(url, scheme),
                "network.servers." + path + " must be a URL without a path, such as " + scheme + "s://HOST:PORT",
                url);
        final Map<String, String> server =
                servers.computeIfAbsent(keys.getFirst() + "." + keys.get(1), _ -> new HashMap<>());
        for (final String address : keys.size() == 2 ? ADDRESSES : keys.subList(2, 3)) {
            server.put(address, address.endsWith(REST) ? url : url.replaceFirst("^http", "ws"));
        }
    }

    private static boolean isAddress(String url, String scheme) {
        try {
            final URI uri = new URI(url);
            return url.matches(scheme + "s?://[^/?#@]+/?") && uri.getHost() != null && uri.getPort() <= MAX_PORT;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    private static void require(boolean isValid, String rule, String value) {
        if (!isValid) {
            throw new IllegalArgumentException(rule + ", but is \"" + value + "\": see ops/config/network.conf");
        }
    }

    boolean has(String entry) {
        return table.root().containsKey(entry);
    }

    /** The entry of an account without the setting {@code hosts}: the market's own, or else the exchange's. */
    String defaultEntry(Venue venue) {
        return defaultEntry(venue.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** A site's name begins with that of the default entry. */
    private String defaultEntry(String site) {
        return table.root().keySet().stream()
                .filter(entry -> site.startsWith(entry + "-"))
                .min(Comparator.comparingInt(String::length))
                .orElse(site);
    }

    private Map<String, String> listed(String entry, String environment) {
        final Map<String, String> addresses = new HashMap<>();
        final Config site = table.getConfig(sites.getOrDefault(entry, entry) + "." + environment);
        site.root().keySet().forEach(name -> addresses.put(name, site.getString(name)));
        return addresses;
    }

    /** The more specific name takes precedence. */
    private Map<String, String> replaced(String entry, String environment) {
        final Map<String, String> addresses = new HashMap<>();
        Stream.of(entry.split("-", 2)[0], defaultEntry(entry), sites.getOrDefault(entry, entry))
                .forEach(name -> addresses.putAll(servers.getOrDefault(name + "." + environment, Map.of())));
        return addresses;
    }

    /** An entry as the gateway uses it. */
    Map<String, String> account(String entry, String environment) {
        final Map<String, String> addresses = listed(entry, environment);
        addresses.putAll(replaced(entry, environment));
        addresses.keySet().retainAll(List.of(REST, ORDERS, USER));
        return addresses;
    }

    /** {@link #MARKET_REST} and {@link #STREAMS}, each only if it replaces the default of {@code live.conf}. */
    Map<String, String> marketData(String entry, String environment) {
        final Map<String, String> addresses = new HashMap<>();
        if (environment.equals(TESTNET) || !sites.getOrDefault(entry, entry).equals(defaultEntry(entry))) {
            final Map<String, String> site =
                    environment.equals(TESTNET) ? account(entry, TESTNET) : listed(entry, LIVE);
            addresses.put(MARKET_REST, site.getOrDefault(REST, ""));
            // A host called ws-api takes only requests; its market data is on the host called stream.
            addresses.put(
                    STREAMS,
                    site.getOrDefault(USER, site.getOrDefault(ORDERS, "")).replace("ws-api.", "stream."));
        }
        addresses.putAll(replaced(entry, environment));
        addresses.keySet().retainAll(List.of(MARKET_REST, STREAMS));
        return addresses;
    }
}
