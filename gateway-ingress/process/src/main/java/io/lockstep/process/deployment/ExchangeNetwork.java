package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Derives each process's connections to exchanges from a deployment's section {@code network}. A feed follows the system that receives
 * the orders. The paper venue, recordings and the history cache always take the live exchange's data.
 */
public final class ExchangeNetwork {
    public static final String SECTION = "network";

    private static final String GATEWAY = "gateway";
    private static final String FEED = "feed";
    private static final List<String> USERS = List.of(GATEWAY, FEED, "venue", "history", "record");

    private final SettingsFile file;
    private final Config network;
    private final Config gateway;
    private final Map<String, Object> derived = new HashMap<>();

    private ExchangeNetwork(SettingsFile file) {
        this.file = file;
        network = file.sections().contains(SECTION)
                ? ConfigFiles.loadUnderived(SECTION, file)
                : ConfigFiles.load(SECTION, null, List.of());
        gateway = ConfigFiles.loadPartly(GATEWAY, file);
    }

    /** Whether a deployment's feeds take their rules and prices from test systems. */
    public static boolean followsTestnet(Path deployment) {
        return new ExchangeNetwork(SettingsFile.read(deployment)).followsTestnet();
    }

    /** The REST addresses of the systems that receive a deployment's orders; none in a dry run. */
    public static List<URI> orderSystems(Path deployment) {
        final ExchangeNetwork own = new ExchangeNetwork(SettingsFile.read(deployment));
        if (!own.isIn(Mode.LIVE) && !own.isIn(Mode.TESTNET)) {
            return List.of();
        }
        final String environment = own.isIn(Mode.LIVE) ? ExchangeHosts.LIVE : ExchangeHosts.TESTNET;
        final ExchangeHosts hosts =
                new ExchangeHosts(own.gateway.getConfig("hosts").resolve(), own.network);
        return own.accounts()
                .map(account -> visible(() -> account.getString("hosts"))
                        .orElseGet(() -> hosts.defaultEntry(account.getEnum(Venue.class, "venue"))))
                .map(entry -> hosts.account(entry, environment).getOrDefault(ExchangeHosts.REST, ""))
                .filter(url -> !url.isEmpty())
                .distinct()
                .map(URI::create)
                .toList();
    }

    /** The gateways' {@code proxy} or {@code certificates}; empty for none. */
    public static String routeSetting(Path deployment, String name) {
        final ExchangeNetwork own = new ExchangeNetwork(SettingsFile.read(deployment));
        return visible(() -> own.gateway.getString(name))
                .filter(value -> !value.isEmpty())
                .orElseGet(() -> own.network.getString(name));
    }

    /**
     * @param settings the section without derived values
     * @throws RuntimeException that names an invalid setting
     */
    static Config derive(String section, SettingsFile file, Config settings, Predicate<String> isExplicit) {
        if (!USERS.contains(section)) {
            return ConfigFactory.empty();
        }
        final ExchangeNetwork own = new ExchangeNetwork(file);
        if (section.equals(GATEWAY)) {
            own.deriveRoute("");
            own.deriveAccountHosts(settings.getConfig("hosts"));
        } else {
            own.deriveRoute("live.");
            own.deriveMarkets(section.equals(FEED), isExplicit);
            own.derived.keySet().removeIf(path -> !settings.hasPath(path));
        }
        return ConfigFactory.parseMap(own.derived, "the section network");
    }

    private void deriveRoute(String prefix) {
        Stream.of("proxy", "certificates")
                .filter(name -> !network.getString(name).isEmpty())
                .forEach(name -> derived.put(prefix + name, network.getString(name)));
    }

    private void deriveAccountHosts(Config table) {
        final ExchangeHosts hosts = new ExchangeHosts(table, network);
        for (final String entry : table.root().keySet()) {
            Stream.of(ExchangeHosts.LIVE, ExchangeHosts.TESTNET)
                    .forEach(environment ->
                            derived.put("hosts." + entry + "." + environment, hosts.account(entry, environment)));
        }
    }

    private void deriveMarkets(boolean isFeed, Predicate<String> isExplicit) {
        final Config defaults = ConfigFiles.load(GATEWAY, null, List.of()).getConfig("hosts");
        final Config table = visible(() -> gateway.getConfig("hosts").resolve()).orElse(defaults);
        final ExchangeHosts ofAccounts = new ExchangeHosts(table, network);
        final boolean isTestnet = isFeed && followsTestnet();
        final boolean isLive = isFeed && isIn(Mode.LIVE);
        // A live address in gateway.hosts can be a relay for orders only, whose prices the engine would not accept.
        final ExchangeHosts hosts = isTestnet ? ofAccounts : new ExchangeHosts(defaults, network);
        for (final Exchange exchange : VenueRegistry.EXCHANGES) {
            final String prefix = "live." + exchange.name() + ".";
            for (final String market : exchange.venues().stream()
                    .map(hosts::defaultEntry)
                    .distinct()
                    .toList()) {
                final Config account = firstAccount(hosts, market);
                final String entry = visible(() -> account.getString("hosts"))
                        .filter(hosts::has)
                        .orElse(market);
                final String path =
                        prefix + (market + "-").substring(exchange.name().length() + 1);
                hosts.marketData(entry, isTestnet ? ExchangeHosts.TESTNET : ExchangeHosts.LIVE)
                        .forEach((name, url) -> derived.put(path + name.replace("market-", ""), url));
                derived.put(path + "demo", isTestnet && !isExplicit.test(path + ExchangeHosts.STREAMS));
                if (isLive) {
                    derived.put(
                            path + "delistings.rest",
                            ofAccounts.account(entry, ExchangeHosts.LIVE).getOrDefault(ExchangeHosts.REST, ""));
                    derived.put(path + "delistings.api-key", apiKey(account));
                }
            }
        }
    }

    private Stream<Config> accounts() {
        return ExchangeNetwork.<List<? extends Config>>visible(() -> gateway.getConfigList("accounts"))
                .or(() -> visible(() -> file.forSection(GATEWAY)
                        .resolve(ConfigResolveOptions.defaults().appendResolver(new EmptyValues()))
                        .getConfigList("gateway.accounts")))
                .stream()
                .flatMap(List::stream);
    }

    private Config firstAccount(ExchangeHosts hosts, String market) {
        return accounts()
                .filter(account -> visible(() -> hosts.defaultEntry(account.getEnum(Venue.class, "venue")))
                        .orElse("")
                        .equals(market))
                .findFirst()
                .orElse(ConfigFactory.empty());
    }

    /** As a secret reference. The key that signs requests stays with the gateway. */
    private static String apiKey(Config account) {
        return visible(() -> account.getString("api-key-file"))
                .filter(name -> !name.isEmpty())
                .map(name -> name.matches("(file|env|vault):.*") ? name : "file:" + name)
                .or(() -> visible(() -> account.getString("api-key")))
                .orElse("");
    }

    private boolean followsTestnet() {
        return network.getBoolean("testnet-market-data") && isIn(Mode.TESTNET);
    }

    private boolean isIn(Mode mode) {
        final String label = ConfigFiles.loadPartly(Deployment.SECTION, file).getString("mode");
        return mode.label()
                .equalsIgnoreCase(
                        label.isEmpty()
                                ? visible(() -> gateway.getString("venue-environment"))
                                        .orElse("")
                                : label);
    }

    /** Empty if a gateway's setting is missing, is invalid, or needs its environment variables. That must not stop another process. */
    private static <T> Optional<T> visible(Supplier<T> setting) {
        try {
            return Optional.of(setting.get());
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }

    /** Stands in for a gateway's own variables, one of which would otherwise hide the whole list of accounts. */
    private record EmptyValues() implements ConfigResolver {
        @Override
        public ConfigValue lookup(String path) {
            return ConfigValueFactory.fromAnyRef("");
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
