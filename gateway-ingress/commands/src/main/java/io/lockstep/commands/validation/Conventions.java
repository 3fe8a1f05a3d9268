package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import java.util.Map;

/**
 * The differences between interfaces that released programs rely on. A value with an explicit unit means the same everywhere.
 *
 * @param settingDurations the unit of a bare number in a strategy parameter or a limit that is a duration
 * @param orderDurations the unit of a bare number in an order's expiry or TWAP duration
 * @param labels how errors name a record component, if the interface spells it differently
 */
public record Conventions(Unit settingDurations, Unit orderDurations, Map<String, String> labels, boolean isStrict) {
    /** The HTTP API and other JSON interfaces. */
    public static final Conventions JSON = new Conventions(Unit.MILLISECONDS, Unit.MILLISECONDS, Map.of());

    public Conventions(Unit settingDurations, Unit orderDurations, Map<String, String> labels) {
        this(settingDurations, orderDurations, labels, false);
    }

    /** With {@code deployment.strict}, a duration needs its unit. */
    public Conventions strict(boolean strict) {
        return new Conventions(settingDurations, orderDurations, labels, strict);
    }

    public String label(String field) {
        return labels.getOrDefault(field, field);
    }
}
