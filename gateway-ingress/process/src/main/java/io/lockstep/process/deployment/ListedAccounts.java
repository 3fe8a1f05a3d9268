package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.log.Venue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The setting {@code gateway.accounts}, without reading a key.
 *
 * @param entries may refer to environment variables that only the gateways have
 */
public record ListedAccounts(List<Config> entries) {
    /** Empty if the list itself depends on such a variable. */
    public static Optional<ListedAccounts> of(Deployment deployment) {
        try {
            final Config gateway = ConfigFiles.loadPartly("gateway", deployment.file());
            final Config explicit = SettingsFile.read(deployment.file()).forSection("gateway");
            final Config derived = ConfigFactory.parseMap(
                    new DerivedMarkets(deployment, gateway, path -> ConfigFiles.isSet(explicit, "gateway." + path))
                            .gateway());
            final ListedAccounts accounts =
                    new ListedAccounts(List.copyOf(derived.withFallback(gateway).getConfigList("accounts")));
            final var _ = accounts.venues();
            return Optional.of(accounts);
        } catch (ConfigException.NotResolved _) {
            return Optional.empty();
        }
    }

    /** By account id, in the order of the list. */
    public Map<Integer, Venue> venues() {
        final Map<Integer, Venue> venues = new LinkedHashMap<>();
        entries.forEach(each -> venues.put(each.getInt("id"), each.getEnum(Venue.class, "venue")));
        return venues;
    }
}
