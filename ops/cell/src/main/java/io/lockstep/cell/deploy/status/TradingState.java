package io.lockstep.cell.deploy.status;

import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.ClockLead;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.ShardGroup;
import io.lockstep.statemachine.headline.ShardWarning;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether a cell can trade. A gateway's own readiness does not show this, because a standby is ready too. */
public final class TradingState {
    static final String NO_ACCOUNTS = "the cell has no shards yet; lockstep command apply creates them";
    static final String NO_METRICS = "the leader did not return its metrics, so the state of trading is unknown";

    private static final Pattern ACCOUNT = Pattern.compile("(?m)^lockstep_account_leased\\{account=\"(\\d+)\"");
    private static final Pattern BOOK =
            Pattern.compile("(?m)^lockstep_market_data_state\\{instrument=\"(.*?)\",state=\"SYNCED\",?} (\\d)");
    private static final Pattern RESTRICTION =
            Pattern.compile("(?m)^lockstep_trading_restriction\\{scope=\"(.*?)\",state=\"(.*?)\",cause=\"(.*?)\"");

    private static final Pattern POSITION = Pattern.compile(
            "(?m)^lockstep_owned_position\\{shard=\"(.*?)\",owner=\"(.*?)\",stop_state=\"(.*?)\",?} (\\S+)");
    private static final Pattern UNIT = Pattern.compile("(?m)^lockstep_position\\{shard=\"(.*?)\",unit=\"(.*?)\"");
    private static final Pattern STOP =
            Pattern.compile("(?m)^lockstep_stop_price\\{shard=\"(.*?)\",owner=\"(.*?)\",?} (\\S+)");

    private static final Pattern BACKSTOP_PRICE =
            Pattern.compile("(?m)^lockstep_backstop_price\\{shard=\"(.*?)\",owner=\"(.*?)\",?} (\\S+)");
    private static final Pattern BACKSTOP = Pattern.compile(
            "(?m)^lockstep_backstop_quantity\\{shard=\"(.*?)\",owner=\"(.*?)\",state=\"(.*?)\",?} (\\S+)");

    private static final Pattern ENVIRONMENT =
            Pattern.compile("(?m)^lockstep_account_environment\\{.*?environment=\"(\\w+)\",?} 1");
    private static final Pattern STRATEGY_SHARDS = Pattern.compile(
            "(?m)^lockstep_strategy_shards\\{strategy=\"(.*?)\",account=\"(.*?)\",obstacle=\"(.*?)\",subject=\"(.*?)\",?} (\\d+)");

    private static final Pattern WARNING =
            Pattern.compile("(?m)^lockstep_shard_warning\\{shard=\"(.*?)\",warning=\"(\\w+)\"");

    private static final Pattern CLOCK_AHEAD = Pattern.compile("(?m)^lockstep_clock_ahead_seconds (\\S+)");

    private final @Nullable String metrics;
    private final HedgeMetrics hedges;

    /** For each account of the cell, its state at every gateway that is configured for it. */
    private final Map<Integer, Map<String, GatewayStatus.Account>> accounts = new TreeMap<>();

    /** @param metrics the leader's; null if it did not return them */
    public TradingState(@Nullable String metrics, List<CellStatus.Row> processes) {
        this.metrics = metrics;
        hedges = new HedgeMetrics(Objects.toString(metrics, ""));
        samples(ACCOUNT).forEach(sample -> accounts.put(Integer.valueOf(sample.group(1)), new LinkedHashMap<>()));
        for (final CellStatus.Row row : processes) {
            if (row.kind().equals(ProcessKind.GATEWAY.label()) && row.status() != null) {
                StatusJson.read(row.status().toString(), GatewayStatus.class).map(GatewayStatus::accounts).stream()
                        .flatMap(List::stream)
                        .forEach(account -> Optional.ofNullable(accounts.get(account.id()))
                                .ifPresent(gateways -> gateways.put(row.name(), account)));
            }
        }
    }

    private Stream<MatchResult> samples(Pattern metric) {
        return metric.matcher(Objects.toString(metrics, "")).results();
    }

    /** Empty if every account that has a gateway is traded, and the engine has market data. */
    List<String> obstacles() {
        if (metrics == null) {
            return List.of(NO_METRICS);
        }
        if (accounts.isEmpty()) {
            return List.of(NO_ACCOUNTS);
        }
        final List<String> obstacles = new ArrayList<>();
        if (accounts.values().stream().allMatch(Map::isEmpty)) {
            obstacles.add("no running gateway is configured for any of the accounts " + accounts.keySet());
        }
        accounts.forEach((id, gateways) -> {
            if (!gateways.isEmpty()
                    && gateways.values().stream()
                            .allMatch(account -> cause(account).isPresent())) {
                obstacles.add("no gateway trades account " + id + ": "
                        + gateways.entrySet().stream()
                                .map(gateway -> gateway.getKey() + " "
                                        + cause(gateway.getValue()).orElseThrow())
                                .collect(Collectors.joining("; ")));
            }
        });
        if (samples(BOOK).noneMatch(book -> book.group(2).equals("1"))) {
            obstacles.add("no order book is in sync; check the feeds");
        }
        return obstacles;
    }

    /** Empty until a gateway has recorded it. */
    Optional<VenueEnvironment> environment() {
        return samples(ENVIRONMENT)
                .map(each -> VenueEnvironment.valueOf(each.group(1)))
                .filter(each -> each != VenueEnvironment.UNKNOWN)
                .max(Comparator.naturalOrder());
    }

    Headline headline(VenueEnvironment environment) {
        final List<ShardGroup> groups = samples(STRATEGY_SHARDS)
                .map(each -> new ShardGroup(
                        each.group(1),
                        Integer.parseInt(each.group(2)),
                        obstacle(each.group(3)),
                        each.group(4),
                        Integer.parseInt(each.group(5))))
                .toList();
        if (metrics == null) {
            return Headline.unknown(environment, NO_METRICS);
        } else if (groups.isEmpty() && metrics.contains("lockstep_strategy_state{")) {
            return Headline.unknown(environment, "the leader's release does not report whether strategies can trade");
        }
        return Headline.of(
                        environment,
                        groups,
                        accounts.entrySet().stream()
                                .filter(each -> !each.getValue().isEmpty()
                                        && each.getValue().values().stream()
                                                .allMatch(account ->
                                                        cause(account).isPresent()))
                                .map(Map.Entry::getKey)
                                .collect(Collectors.toSet()))
                .with(hedges.problems());
    }

    HedgeMetrics hedges() {
        return hedges;
    }

    /** A newer leader may have obstacles that this release does not. */
    private static Obstacle obstacle(String name) {
        return Stream.of(Obstacle.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(Obstacle.RESTRICTED);
    }

    /** Why a gateway sends no orders for an account; empty if it does. */
    private static Optional<String> cause(GatewayStatus.Account account) {
        if (!account.venue().up()) {
            return Optional.of("is not connected to the venue"
                    + (account.venue().condition().isEmpty()
                            ? ""
                            : " (" + account.venue().condition() + ")"));
        }
        if (account.epoch() == 0) {
            return Optional.of("does not hold the lease");
        }
        if (!account.killFiles().isEmpty()) {
            return Optional.of(
                    "is stopped by the kill file " + account.killFiles().getFirst());
        }
        if (account.gateClosed()) {
            return Optional.of("is blocked by its pre-trade check");
        }
        if (!account.problem().isEmpty()) {
            return Optional.of("reports that " + account.problem());
        }
        return account.trading() ? Optional.empty() : Optional.of("is reconciling with the venue");
    }

    /** Halts, and single accounts or instruments that are out of use. A retired one must not make the cell unready forever. */
    List<String> restrictions() {
        final List<String> all = new ArrayList<>();
        samples(RESTRICTION)
                .forEach(halt -> all.add(halt.group(1) + " is " + halt.group(2) + " (" + halt.group(3) + ")"));
        accounts.forEach((id, gateways) -> {
            if (gateways.isEmpty()) {
                all.add("account " + id + " has no running gateway");
            }
        });
        samples(BOOK)
                .filter(book -> book.group(2).equals("0"))
                .forEach(book -> all.add("the order book of " + book.group(1) + " is not in sync"));
        return all;
    }

    List<String> warnings() {
        final Stream<String> clock = samples(CLOCK_AHEAD)
                .map(sample -> new BigDecimal(sample.group(1)).movePointRight(9).longValue())
                .filter(aheadNs -> aheadNs > 0)
                .map(aheadNs -> ClockLead.TITLE + ". " + ClockLead.advice(aheadNs));
        final Stream<String> shards = samples(WARNING)
                .flatMap(sample -> Stream.of(ShardWarning.values())
                        .filter(each -> each.name().equals(sample.group(2)))
                        .map(each ->
                                each.title(sample.group(1)) + ". " + figures(each, sample.group(1)) + each.advice()));
        return Stream.concat(clock, shards).toList();
    }

    private String figures(ShardWarning warning, String shard) {
        return warning == ShardWarning.NEAR_LIQUIDATION
                ? hedges.marginNeed(shard).map(need -> need.text() + " ").orElse("")
                : "";
    }

    public List<CellStatus.Position> positions() {
        final var stops = byOwner(STOP, each -> plain(each.group(3)));
        final var states = byOwner(BACKSTOP, each -> BackstopState.valueOf(each.group(3)));
        final var prices = byOwner(BACKSTOP_PRICE, each -> plain(each.group(3)));
        final var quantities = byOwner(BACKSTOP, each -> plain(each.group(4)));
        final Map<String, String> units = samples(UNIT)
                .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2), (first, _) -> first));
        return samples(POSITION)
                .map(each -> {
                    final QuantityUnit unit = QuantityUnit.ofLabel(units.getOrDefault(each.group(1), ""));
                    return new CellStatus.Position(
                            each.group(1),
                            each.group(2),
                            plain(each.group(4)),
                            stops.get(owner(each)),
                            StopState.valueOf(each.group(3)),
                            states.getOrDefault(owner(each), BackstopState.NONE),
                            prices.get(owner(each)),
                            quantities.get(owner(each)),
                            unit.label(),
                            plain(unit.coins(new BigDecimal(each.group(4))).toString()),
                            unit.coin());
                })
                .toList();
    }

    private <T> Map<List<String>, T> byOwner(Pattern metric, Function<MatchResult, T> value) {
        return samples(metric).collect(Collectors.toMap(TradingState::owner, value, (first, _) -> first));
    }

    private static List<String> owner(MatchResult sample) {
        return List.of(sample.group(1), sample.group(2));
    }

    private static String plain(String sample) {
        return new BigDecimal(sample).stripTrailingZeros().toPlainString();
    }
}
