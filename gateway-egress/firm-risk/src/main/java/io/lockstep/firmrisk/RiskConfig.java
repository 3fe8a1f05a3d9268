package io.lockstep.firmrisk;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.firmrisk.budget.FirmLimit;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import io.lockstep.statemachine.engine.market.Venue;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of the risk service; {@code ops/config/risk.conf} documents them. */
public record RiskConfig(
        int id, FirmPolicy policy, List<Cell> cells, Duration venueInterval, String httpHost, int httpPort) {
    private static final String SECTION = "risk";
    private static final int MAX_NAME_BYTES = 12;

    /** @param venues the settings of its gateways, with this service's keys */
    record Cell(
            String name,
            ClusterAddress cluster,
            PrincipalsSource principals,
            String principal,
            String strategies,
            GatewayConfig venues) {}

    /** @throws RuntimeException that names the invalid setting */
    public static RiskConfig load(@Nullable Path file, List<String> settings) {
        if (file == null) {
            throw new IllegalArgumentException("the risk service needs a deployment file: name one with --config FILE");
        }
        // One cell alone would be granted the whole of every limit.
        final Firm firm = Firm.load(FirmFile.withoutCell(file));
        firm.requireDisjointCells();
        final Config config = ConfigFiles.load(SECTION, firm.home().file(), settings);
        final List<String> withId = Stream.concat(settings.stream(), Stream.of("id=" + config.getInt("id")))
                .toList();
        final SortedMap<String, List<Integer>> accounts = new TreeMap<>();
        firm.directory().cells().forEach(cell -> accounts.put(cell.name(), cell.accounts()));
        final FirmPolicy policy = new FirmPolicy(
                config.getString("currency").toUpperCase(Locale.ROOT),
                limits(config),
                accounts,
                duration(config, "budget-lifetime", Duration.ofSeconds(2)).toNanos(),
                duration(
                                config,
                                "venue-timeout",
                                config.getDuration("venue-interval").multipliedBy(2))
                        .toNanos());
        return new RiskConfig(
                config.getInt("id"),
                policy,
                firm.cells().stream()
                        .map(cell -> cell(cell, withId, accounts.getOrDefault(cell.name(), List.of())))
                        .toList(),
                duration(config, "venue-interval", Duration.ofMillis(500)),
                config.getString("http-host"),
                config.getInt("http-port"));
    }

    private static Duration duration(Config config, String path, Duration min) {
        final Duration value = config.getDuration(path);
        if (value.compareTo(min) < 0 || value.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException(
                    path + " must be between " + min.toMillis() + "ms and 1h, but is " + value.toMillis() + "ms");
        }
        return value;
    }

    private static Cell cell(Deployment cell, List<String> settings, List<Integer> accountIds) {
        final Config config = ConfigFiles.load(SECTION, cell.file(), settings);
        return new Cell(
                cell.name(),
                ClusterAddress.of(config),
                PrincipalsSource.of(config, Secrets.of(config)),
                config.getString("principal"),
                config.getString("strategies"),
                venues(cell, config, accountIds));
    }

    private static GatewayConfig venues(Deployment cell, Config config, List<Integer> accountIds) {
        final List<DeployedProcess> gateways = cell.all(ProcessKind.GATEWAY);
        if (gateways.isEmpty()) {
            throw new IllegalArgumentException("the cell " + cell.name() + " has no entry in deployment.gateways");
        }
        final List<String> settings =
                new ArrayList<>(List.of("id=" + gateways.getFirst().id(), "egress-host=127.0.0.1"));
        final List<String> keys = config.getConfigList("accounts").stream()
                .filter(account -> accountIds.contains(account.getInt("id")))
                .map(account -> account.root().render(ConfigRenderOptions.concise()))
                .toList();
        if (!keys.isEmpty()) {
            settings.add("accounts=" + keys);
        }
        final GatewayConfig venues = GatewayConfig.load(cell.file(), settings);
        final boolean mayUseGatewayKeys = venues.environment() == GatewayConfig.Environment.PAPER;
        for (final int id : accountIds) {
            if ((keys.isEmpty() && !mayUseGatewayKeys)
                    || venues.accounts().stream().noneMatch(account -> account.id() == id)) {
                throw new IllegalArgumentException("risk.accounts has no key for account " + id + " of the cell "
                        + cell.name() + ": add a read-only one");
            }
        }
        return venues;
    }

    private static List<FirmLimit> limits(Config config) {
        final List<FirmLimit> limits = new ArrayList<>();
        new TreeMap<>(config.getObject("limits.assets").unwrapped())
                .forEach((name, value) ->
                        limits.add(FirmLimit.ofAsset(asset(name), amount("limits.assets." + name, value))));
        new TreeMap<>(config.getObject("limits.venues").unwrapped())
                .forEach((name, value) -> limits.add(venueLimit(name, amount("limits.venues." + name, value))));
        if (!config.getString("limits.daily-loss").isEmpty()) {
            limits.add(FirmLimit.ofDailyLoss(amount("limits.daily-loss", config.getAnyRef("limits.daily-loss"))));
        }
        final Set<String> seen = new HashSet<>();
        limits.stream()
                .filter(limit -> !seen.add(limit.kind() + limit.name()))
                .findAny()
                .ifPresent(limit -> {
                    throw new IllegalArgumentException(
                            "limits lists " + limit.name() + " twice, in different letter case: keep one");
                });
        return limits;
    }

    private static String asset(String name) {
        if (name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "limits.assets takes names of 1 to 12 bytes, such as BTC, but one is \"" + name + "\"");
        }
        return name.strip().toUpperCase(Locale.ROOT);
    }

    private static FirmLimit venueLimit(String name, long units) {
        final Exchange exchange = VenueRegistry.find(name.toLowerCase(Locale.ROOT));
        final List<Venue> venues = Stream.of(Venue.values())
                .filter(venue -> exchange == null
                        ? venue.name().equalsIgnoreCase(name)
                        : VenueRegistry.exchange(venue).equals(exchange))
                .toList();
        if (venues.isEmpty()) {
            throw new IllegalArgumentException("limits.venues takes the exchanges " + VenueRegistry.names()
                    + " and the markets " + List.of(Venue.values()) + ", but one is \"" + name + "\"");
        }
        return FirmLimit.ofVenues(exchange == null ? venues.getFirst().name() : exchange.name(), venues, units);
    }

    private static long amount(String path, Object value) {
        final String text = value instanceof Number number
                ? new BigDecimal(number.toString()).toPlainString()
                : String.valueOf(value).strip();
        final long units = Decimals.parse(text, -8);
        if (units == Decimals.INVALID || units < 0 || units > FirmLimit.MAX_UNITS) {
            throw new IllegalArgumentException(path
                    + " must be an amount from 0 to 2000000000 without separators or unit, but is \"" + text + "\"");
        }
        return units;
    }
}
