package io.lockstep.gatewayingress.command;

import com.typesafe.config.Config;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.SetLimit;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the settings of {@code cell.conf} that are limits of the whole cell. */
final class CellLimits {
    private CellLimits() {}

    /** By setting, without the empty ones. */
    static Map<String, SetLimit> of(Config config) {
        final Map<String, SetLimit> limits = new TreeMap<>();
        for (final Setting each : List.of(
                new Setting("backstop", RiskLimit.BACKSTOP_PPM, CellLimits::backstop),
                new Setting("backstop-owners", RiskLimit.BACKSTOP_OWNERS, CellLimits::backstopOwners),
                new Setting("daily-loss", RiskLimit.DAILY_LOSS_UNITS, UnaryOperator.identity()),
                new Setting("max-exposure", RiskLimit.GROSS_EXPOSURE_UNITS, UnaryOperator.identity()),
                permission(config, "resting-entries", RiskLimit.RESTING_ENTRIES),
                permission(config, "resume-next-day", RiskLimit.RESUME_NEXT_DAY),
                permission(config, "single-operator", RiskLimit.SINGLE_OPERATOR))) {
            final String text = config.getString(each.name()).strip();
            if (!text.isEmpty()) {
                limits.put(each.name(), new SetLimit(each.limit(), each.parser().apply(text), false, null, null, null));
            }
        }
        return Collections.unmodifiableMap(limits);
    }

    /** Deleting the line of a permission does not revoke it, which is easy to miss. */
    static List<String> unlistedPermissions(Map<String, SetLimit> ofFile, Map<RiskLimit, Long> ofCell) {
        return Stream.of(RiskLimit.values())
                .filter(limit -> limit.isPermission() && ofCell.getOrDefault(limit, 0L) == 1)
                .map(limit -> limit.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .filter(name -> !ofFile.containsKey(name))
                .map(name -> "cell." + name + " is not in the file, but stays on: set it to false to turn it off")
                .toList();
    }

    private record Setting(String name, RiskLimit limit, UnaryOperator<String> parser) {}

    private static Setting permission(Config config, String name, RiskLimit limit) {
        return new Setting(name, limit, _ -> ConfigFiles.flag(config, name) ? "1" : "0");
    }

    /** A bare number would be in ppm, and put the backstop right at the stop. */
    private static String backstop(String distance) {

        if (!Character.isDigit(distance.charAt(0))
                || Character.isDigit(distance.charAt(distance.length() - 1))
                || !RiskLimit.BACKSTOP_PPM.permits(Unit.PPM.parse("backstop", distance))) {
            throw new IllegalArgumentException("backstop must be above 0% and at most 50%, with its unit, but is \""
                    + distance + "\". To turn backstops off, see ops/docs/trading/backstops.md");
        }
        return distance;
    }

    private static String backstopOwners(String count) {
        if (!count.matches("([1-9][0-9]{0,3})?")) {
            throw new IllegalArgumentException(
                    "backstop-owners must be a whole number from 1 to 9999, but is \"" + count + "\"");
        }
        return count;
    }
}
