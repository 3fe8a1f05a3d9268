package io.lockstep.cell.deploy.trading;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An included strategy that {@code trading.strategies} can list, with the parameters that {@code init} writes for it. */
public enum IncludedKind {
    PERP_PERP(
            Map.of("targetLots", 1),
            Map.of(
                    "firstFeePpm",
                    "2bp",
                    "secondFeePpm",
                    "5bp",
                    "forecastNs",
                    "14d",
                    "holdNs",
                    "14d",
                    "staleAfterNs",
                    "10s")),
    SPOT_PERP(
            Map.of("targetLots", 1),
            Map.of(
                    "firstFeePpm",
                    "10bp",
                    "secondFeePpm",
                    "5bp",
                    "forecastNs",
                    "14d",
                    "holdNs",
                    "30d",
                    "staleAfterNs",
                    "10s")),
    MARKET_MAKER(
            Map.of("maxPositionLots", 1, "quantityLots", 4),
            Map.of("halfSpreadPpm", "3bp", "skewPpm", "1bp", "requotePpm", "2bp", "requoteIntervalNs", "10s")),
    MOMENTUM(Map.of("maxPositionLots", 1, "quantityLots", 2), Map.of("thresholdPpm", "2bp", "cooldownNs", "30s"));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, Integer> sizes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, String> parameters;

    IncludedKind(Map<String, Integer> sizes, Map<String, String> parameters) {
        this.sizes = sizes;
        this.parameters = parameters;
    }

    public static Optional<IncludedKind> find(String label) {
        return Stream.of(values()).filter(each -> each.label().equals(label)).findFirst();
    }

    public static List<String> labels() {
        return Stream.of(values()).map(IncludedKind::label).toList();
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean hasTwoLegs() {
        return this == PERP_PERP || this == SPOT_PERP;
    }

    /** The parameters that follow from the stake, each with the number by which it divides the stake. */
    Map<String, Integer> sizes() {
        return sizes;
    }

    /** They allow for the paper venue's fees, which are higher on spot. */
    public Map<String, String> initialParameters(boolean tradesSpot) {
        final Map<String, String> initial = new TreeMap<>(parameters);
        if (this == MARKET_MAKER && tradesSpot) {
            initial.putAll(Map.of("halfSpreadPpm", "12bp", "skewPpm", "4bp"));
        }
        return initial;
    }
}
