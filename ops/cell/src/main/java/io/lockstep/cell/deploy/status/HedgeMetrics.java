package io.lockstep.cell.deploy.status;

import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.headline.MarginNeed;
import io.lockstep.statemachine.headline.NetPosition;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads hedged positions, net positions and needed margin from the leader's metrics. */
final class HedgeMetrics {
    private static final Pattern SAMPLE =
            Pattern.compile("(?m)^lockstep_((?:hedge|funding|net|margin|liquidation)_\\w+)\\{(.*)} (-?\\d\\S*)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*+)\"");

    private record Sample(String name, Map<String, String> labels, BigDecimal value) {
        String label(String key) {
            return labels.getOrDefault(key, "");
        }
    }

    private final List<Sample> samples;

    HedgeMetrics(String metrics) {
        samples = SAMPLE.matcher(metrics)
                .results()
                .map(each -> new Sample(
                        each.group(1), labels(each.group(2)), new BigDecimal(each.group(3)).stripTrailingZeros()))
                .toList();
    }

    private static Map<String, String> labels(String text) {
        return LABEL.matcher(text)
                .results()
                .collect(Collectors.toMap(
                        each -> each.group(1), each -> each.group(2).replaceAll("\\\\(.)", "$1")));
    }

    List<NetPosition> netPositions() {
        return all("net_position")
                .map(each -> new NetPosition(each.label("coin"), each.value()))
                .toList();
    }

    List<HedgeFigures> hedges() {
        return all("hedge_imbalance").map(this::hedge).toList();
    }

    List<HedgeProblem> problems() {
        return all("hedge_imbalance").flatMap(each -> problem(each).stream()).toList();
    }

    Optional<MarginNeed> marginNeed(String shard) {
        return find("margin_needed", "", shard)
                .map(each -> new MarginNeed(
                        Integer.parseInt(each.label("account")),
                        amount("liquidation_distance_ratio", "", shard),
                        each.value(),
                        each.label("asset")));
    }

    private HedgeFigures hedge(Sample imbalance) {
        final String owner = imbalance.label("owner");
        final String shard = imbalance.label("shard");
        return new HedgeFigures(
                owner,
                imbalance.label("coin"),
                leg(owner, shard),
                leg(owner, imbalance.label("second")),
                optional("hedge_target", owner, shard),
                imbalance.value(),
                optional("hedge_basis_ratio", owner, shard),
                amount("hedge_unhedged_seconds", owner, shard),
                amount("hedge_longest_unhedged_seconds", owner, shard),
                amount("hedge_slippage", owner, shard),
                amount("hedge_traded_value", owner, shard),
                problem(imbalance).orElse(null));
    }

    private HedgeFigures.Leg leg(String owner, String shard) {
        return new HedgeFigures.Leg(
                shard,
                amount("hedge_leg_position", owner, shard),
                find("hedge_leg_funding", owner, shard)
                        .map(each -> each.label("asset"))
                        .orElse(""),
                amount("hedge_leg_funding", owner, shard),
                optional("funding_rate_ratio", "", shard),
                optional("funding_interval_seconds", "", shard),
                optional("liquidation_distance_ratio", "", shard));
    }

    private Optional<HedgeProblem> problem(Sample imbalance) {
        return find("hedge_problem", imbalance.label("owner"), imbalance.label("shard"))
                .map(each -> new HedgeProblem(
                        kind(each.label("problem")),
                        each.label("owner"),
                        each.label("shard"),
                        imbalance.label("second"),
                        each.label("leg"),
                        each.label("cause"),
                        imbalance.value(),
                        imbalance.label("coin")));
    }

    /** A newer leader may have kinds that this release does not. */
    private static HedgeProblem.Kind kind(String name) {
        return Stream.of(HedgeProblem.Kind.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(HedgeProblem.Kind.BLOCKED);
    }

    private Stream<Sample> all(String name) {
        return samples.stream().filter(each -> each.name().equals(name));
    }

    private Optional<Sample> find(String name, String owner, String shard) {
        return all(name)
                .filter(each ->
                        each.label("owner").equals(owner) && each.label("shard").equals(shard))
                .findFirst();
    }

    private @Nullable BigDecimal optional(String name, String owner, String shard) {
        return find(name, owner, shard).map(Sample::value).orElse(null);
    }

    private BigDecimal amount(String name, String owner, String shard) {
        return Objects.requireNonNullElse(optional(name, owner, shard), BigDecimal.ZERO);
    }
}
