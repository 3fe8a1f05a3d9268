package io.lockstep.gatewayegress;

import com.typesafe.config.Config;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where exchanges are, by the names that the setting {@code hosts} gives them: each has a place for real money and one to try
 * things.
 */
record VenueAddresses(Map<String, VenueHosts> live, Map<String, VenueHosts> testnet) {
    static VenueAddresses of(Config hosts) {
        final Map<String, VenueHosts> live = new TreeMap<>();
        final Map<String, VenueHosts> testnet = new TreeMap<>();
        hosts.root().keySet().forEach(name -> {
            live.put(name, hosts(hosts.getConfig(name + ".live")));
            testnet.put(name, hosts(hosts.getConfig(name + ".testnet")));
        });
        return new VenueAddresses(live, testnet);
    }

    private static VenueHosts hosts(Config addresses) {
        final String orders = addresses.getString("orders");
        return VenueHosts.of(
                addresses.getString("rest"), orders, addresses.hasPath("user") ? addresses.getString("user") : orders);
    }

    boolean has(String name) {
        return live.containsKey(name);
    }

    VenueHosts get(String name, Environment environment) {
        final VenueHosts hosts = (environment == Environment.LIVE ? live : testnet).get(name);
        if (hosts == null) {
            throw new IllegalArgumentException("the setting hosts needs an entry for " + name);
        }
        return hosts;
    }
}
