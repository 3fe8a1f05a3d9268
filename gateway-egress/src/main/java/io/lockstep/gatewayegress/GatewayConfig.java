package io.lockstep.gatewayegress;

import com.typesafe.config.Config;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.account.AccountSettings;
import io.lockstep.gatewayegress.discovery.Elections;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An order gateway's settings; {@code ops/config/gateway.conf} says what each means. Durations are in nanoseconds. */
public record GatewayConfig(
        int id,
        int cell,
        Path dataDir,
        ClusterAddress cluster,
        PrincipalsSource principals,
        String principal,
        int sourceId,
        List<Account> accounts,
        Duration keyRefresh,
        Environment environment,
        VenueAddresses addresses,
        URI venueUrl,
        VenueRoute route,
        boolean mayTradeRealMoney,
        boolean liveWithoutFlag,
        long maxClockDifferenceNs,
        long answerTimeoutNs,
        long absenceMarginNs,
        long deadManSwitchNs,
        long openOrdersEveryNs,
        ForeignOrders foreignOrders,
        GracefulShutdown.Policy onShutdown,
        long wireJournalMaxBytes,
        Elections.Settings elections,
        Path killFile,
        GateLimits gateLimits,
        String httpHost,
        int httpPort) {

    /** Which venue it speaks to. */
    public enum Environment {
        /** One of our own, at one address. */
        PAPER,
        /** The exchange's own place to try things. */
        TESTNET,
        /** The exchange. */
        LIVE
    }

    /** What an order on the account's books that is none of ours means. */
    public enum ForeignOrders {
        /** It is in the log. */
        TELL,
        /** It is in the log, and the account is halted. */
        HALT
    }

    /**
     * An account that this gateway may act for.
     *
     * @param hosts the name of its entry in the setting {@code hosts}
     */
    public record Account(int id, Venue venue, Credentials credentials, String hosts) {
        static Account of(Config account, Secrets secrets) {
            final Venue venue = account.getEnum(Venue.class, "venue");
            final VenueAdapter adapter = VenueAdapter.of(venue);
            return new Account(
                    account.getInt("id"),
                    venue,
                    Credentials.of(account, secrets),
                    account.hasPath("hosts") ? account.getString("hosts") : adapter.defaultHosts(venue));
        }

        public VenueAdapter adapter() {
            return VenueAdapter.of(venue);
        }

        @Override
        public String toString() {
            return "Account[" + id + ", " + venue + "]";
        }
    }

    private static final int UNIT_EXPONENT = -8;

    /** Four of the files that it comes in. */
    private static final long MIN_JOURNAL = 64L * 1024 * 1024;

    private static final long MIN_DEAD_MAN_NS = TimeUnit.SECONDS.toNanos(10);

    public GatewayConfig {
        accounts = List.copyOf(accounts);
        check(id >= 0 && id < 65_535, "id must be 0 to 65534, but is " + id);
        check(!accounts.isEmpty(), "accounts is empty: a gateway needs at least one account");
        check(
                List.of("http", "https").contains(String.valueOf(venueUrl.getScheme())) && venueUrl.getPort() > 0,
                "venue-url must be http://HOST:PORT or https://HOST:PORT, but is \"" + venueUrl + "\"");
        check(
                wireJournalMaxBytes >= MIN_JOURNAL,
                "wire-journal-max-size must be at least 64MiB, but is " + wireJournalMaxBytes + " bytes");
        check(
                maxClockDifferenceNs > 0,
                "max-clock-difference must be positive, but is " + millis(maxClockDifferenceNs));
        check(
                deadManSwitchNs == 0 || deadManSwitchNs >= MIN_DEAD_MAN_NS,
                "dead-man-switch must be 0s (off) or at least 10s, so that a standby gateway can take over in time, but is "
                        + millis(deadManSwitchNs));
        check(
                openOrdersEveryNs == 0 || openOrdersEveryNs >= TimeUnit.SECONDS.toNanos(1),
                "open-orders-every must be 0s (off) or at least 1s, but is " + millis(openOrdersEveryNs));
        for (final Account account : accounts) {
            final String missing = account.credentials().missingSetting(account.adapter());
            check(
                    environment == Environment.PAPER || missing == null,
                    "accounts: account " + account.id() + " needs a " + missing + " to authenticate at "
                            + account.venue() + " in the environment " + environment);
            check(
                    addresses.has(account.hosts()),
                    "accounts: hosts of account " + account.id() + " must be one of "
                            + addresses.live().keySet() + ", but is \"" + account.hosts() + "\"");
        }
    }

    private static String millis(long durationNs) {
        return TimeUnit.NANOSECONDS.toMillis(durationNs) + "ms";
    }

    private static void check(boolean isGood, String otherwise) {
        if (!isGood) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Where an account's venue is. */
    public VenueHosts hosts(Account account) {
        return environment == Environment.PAPER ? VenueHosts.at(venueUrl) : addresses.get(account.hosts(), environment);
    }

    /** What the gateway of each account goes by. */
    AccountSettings accountSettings() {
        return new AccountSettings(
                cell, absenceMarginNs, deadManSwitchNs, openOrdersEveryNs, foreignOrders == ForeignOrders.HALT);
    }

    /** @throws IllegalArgumentException or a ConfigException that says what is wrong */
    public static GatewayConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("gateway", file, settings);
        final Secrets secrets = Secrets.of(config);
        return new GatewayConfig(
                config.getInt("id"),
                config.getInt("cell"),
                Path.of(config.getString("data-dir")),
                ClusterAddress.of(config),
                PrincipalsSource.of(config, secrets),
                config.getString("principal"),
                config.getInt("source-id"),
                config.getConfigList("accounts").stream()
                        .map(account -> Account.of(account, secrets))
                        .toList(),
                config.getDuration("key-refresh"),
                config.getEnum(Environment.class, "venue-environment"),
                VenueAddresses.of(config.getConfig("hosts")),
                URI.create(config.getString("venue-url")),
                VenueRoute.of(config, secrets),
                config.getBoolean("i-understand-this-trades-real-money"),
                config.getBoolean("live-without-flag"),
                config.getDuration("max-clock-difference").toNanos(),
                config.getDuration("answer-timeout").toNanos(),
                config.getDuration("absence-margin").toNanos(),
                config.getDuration("dead-man-switch").toNanos(),
                config.getDuration("open-orders-every").toNanos(),
                config.getEnum(ForeignOrders.class, "foreign-orders"),
                config.getEnum(GracefulShutdown.Policy.class, "on-shutdown"),
                config.getBytes("wire-journal-max-size"),
                new Elections.Settings(
                        config.getString("zookeeper"),
                        config.getDuration("election.session-timeout").toNanos(),
                        config.getBoolean("election.preferred"),
                        config.getDuration("election.unreachable-after").toNanos()),
                Path.of(config.getString("kill-file")),
                gateLimits(config),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    private static GateLimits gateLimits(Config config) {
        final String notional = config.getString("max-notional-per-minute");
        final long units = Decimals.parse(notional, UNIT_EXPONENT);
        check(
                units != Decimals.INVALID,
                "max-notional-per-minute must be an amount with at most eight decimals, but is \"" + notional + "\"");
        return new GateLimits(
                config.getInt("max-orders-per-second"),
                config.getInt("max-orders-per-minute"),
                units,
                config.getInt("max-leverage"));
    }
}
