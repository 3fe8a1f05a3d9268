package io.lockstep.cell.deploy.status;

import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.ShardGroup;
import io.lockstep.statemachine.headline.ShardWarning;
import io.lockstep.statemachine.headline.TradingStatus;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a {@link TradingStatus} from the metrics of a leader of release 0.5.0 or older. Later features do not belong here. */
final class LegacyMetrics {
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

    private final String metrics;

    private LegacyMetrics(String metrics) {
        this.metrics = metrics;
    }

    static TradingStatus parse(String metrics) {
        return new LegacyMetrics(metrics).status();
    }

    private TradingStatus status() {
        return new TradingStatus(
                samples(ENVIRONMENT)
                        .map(each -> VenueEnvironment.valueOf(each.group(1)))
                        .max(Comparator.naturalOrder())
                        .orElse(VenueEnvironment.UNKNOWN),
                samples(ACCOUNT).map(each -> Integer.valueOf(each.group(1))).toList(),
                samples(BOOK)
                        .map(each -> new TradingStatus.Market(
                                each.group(1), each.group(2).equals("1")))
                        .toList(),
                samples(RESTRICTION)
                        .map(each -> new TradingStatus.Restriction(
                                each.group(1), TradingState.valueOf(each.group(2)), each.group(3)))
                        .toList(),
                strategies(),
                List.of(),
                warnings(),
                positions(),
                List.of(),
                List.of(),
                null);
    }

    private Stream<MatchResult> samples(Pattern metric) {
        return metric.matcher(metrics).results();
    }

    private @Nullable List<ShardGroup> strategies() {
        final List<ShardGroup> groups = samples(STRATEGY_SHARDS)
                .map(each -> new ShardGroup(
                        each.group(1),
                        Integer.parseInt(each.group(2)),
                        obstacle(each.group(3)),
                        each.group(4),
                        Integer.parseInt(each.group(5)),
                        null))
                .toList();
        return groups.isEmpty() && metrics.contains("lockstep_strategy_state{") ? null : groups;
    }

    /** A newer leader may have obstacles that this release does not. */
    private static Obstacle obstacle(String name) {
        return Stream.of(Obstacle.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(Obstacle.RESTRICTED);
    }

    private List<String> warnings() {
        return samples(WARNING)
                .flatMap(sample -> Stream.of(ShardWarning.values())
                        .filter(each -> each.name().equals(sample.group(2)))
                        .map(each -> each.title(sample.group(1)) + ". " + each.advice()))
                .toList();
    }

    private List<TradingStatus.Position> positions() {
        final var stops = byOwner(STOP, each -> plain(each.group(3)));
        final var states = byOwner(BACKSTOP, each -> BackstopState.valueOf(each.group(3)));
        final var prices = byOwner(BACKSTOP_PRICE, each -> plain(each.group(3)));
        final var quantities = byOwner(BACKSTOP, each -> plain(each.group(4)));
        final Map<String, String> units = samples(UNIT)
                .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2), (first, _) -> first));
        return samples(POSITION)
                .map(each -> {
                    final QuantityUnit unit = QuantityUnit.ofLabel(units.getOrDefault(each.group(1), ""));
                    return new TradingStatus.Position(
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
        return samples(metric).collect(Collectors.toMap(LegacyMetrics::owner, value, (first, _) -> first));
    }

    private static List<String> owner(MatchResult sample) {
        return List.of(sample.group(1), sample.group(2));
    }

    private static String plain(String sample) {
        return new BigDecimal(sample).stripTrailingZeros().toPlainString();
    }
}
