package io.lockstep.codecs;

import io.lockstep.codecs.log.RiskLimit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of the risk limits in {@code lockstep.conf}. A limit that the file cannot set is named in the same style. */
public final class LimitNames {
    /** The limit that the file calls max-exposure for the whole cell. */
    public static final String EXPOSURE_OF_MARKET = "max-position-notional";

    private static final Map<RiskLimit, String> IRREGULAR = Map.of(
            RiskLimit.GROSS_EXPOSURE_UNITS, "max-exposure",
            RiskLimit.ORDERS_PER_WINDOW, "max-orders",
            RiskLimit.PRICE_COLLAR_PPM, "price-collar-ppm");

    /** By the engine's constant. */
    public static final Map<String, String> ALL = Stream.of(RiskLimit.values())
            .filter(each -> each != RiskLimit.NULL_VAL && !each.name().equals("SBE_UNKNOWN"))
            .collect(Collectors.toUnmodifiableMap(Enum::name, each -> IRREGULAR.getOrDefault(each, regular(each))));

    private LimitNames() {}

    private static String regular(RiskLimit limit) {
        return limit.name()
                .replaceFirst("_(LOTS|UNITS|NS|PPM)$", "")
                .replace('_', '-')
                .toLowerCase(Locale.ROOT);
    }

    /** Any other text than a limit's constant stays as it is. */
    public static String of(String constant, boolean isOfMarket) {
        return isOfMarket && constant.equals(RiskLimit.GROSS_EXPOSURE_UNITS.name())
                ? EXPOSURE_OF_MARKET
                : ALL.getOrDefault(constant, constant);
    }

    /** The constant of a limit that is typed by its name or its constant, in any case. */
    public static Optional<String> parse(String text) {
        return ALL.keySet().stream()
                .filter(constant -> Stream.of(constant, of(constant, false), of(constant, true))
                        .anyMatch(text::equalsIgnoreCase))
                .findFirst();
    }
}
