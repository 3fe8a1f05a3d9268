package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.process.secrets.SecretWatch;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** Hands rotated keys to the accounts' sessions. Secrets are read in the background, so a slow or sealed Vault delays no order. */
final class KeyRotation extends Collector implements AutoCloseable {
    private static final class Account {
        private final SecretWatch<VenueKey> watch;
        private final ProtocolSession session;
        private VenueKey applied;

        private Account(SecretWatch<VenueKey> watch, Function<VenueKey, ProtocolSession> opener) {
            this.watch = watch;
            applied = watch.current();
            session = opener.apply(applied);
        }
    }

    private final Duration interval;
    private final Map<Integer, Account> accounts = new ConcurrentSkipListMap<>();

    KeyRotation(Duration interval) {
        this.interval = interval;
    }

    /** Loads an account's key, and starts to watch it. */
    SecretWatch<VenueKey> watch(GatewayConfig.Account account) throws IOException {
        return account.credentials().watch("the key of account " + account.id(), interval);
    }

    /** Opens a session with the current key, and keeps that key up to date. */
    ProtocolSession open(int accountId, SecretWatch<VenueKey> watch, Function<VenueKey, ProtocolSession> opener) {
        final Account account = new Account(watch, opener);
        accounts.put(accountId, account);
        return account.session;
    }

    /** To be called on the sessions' thread. */
    @SuppressWarnings("ReferenceEquality") // the watch returns the same object until a secret changes
    void poll(long nowNs) {
        for (final Account account : accounts.values()) {
            final VenueKey latest = account.watch.current();
            if (latest != account.applied) {
                account.applied = latest;
                account.session.rotateKey(nowNs, latest);
            }
        }
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final GaugeMetricFamily stale = new GaugeMetricFamily(
                "lockstep_gateway_key_stale", "1 while the account's key cannot be read again", List.of("account"));
        accounts.forEach((id, account) -> stale.addMetric(List.of(id.toString()), account.watch.isStale() ? 1 : 0));
        return List.of(stale);
    }

    @Override
    public void close() {
        accounts.values().forEach(account -> account.watch.close());
    }
}
