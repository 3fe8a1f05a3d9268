package io.lockstep.statemachine.hosting;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the running JDK's time zones in the format of {@link ZoneTable}, as the table of a new behaviour level. */
final class ZoneTableWriter {
    private static final Instant SINCE = Instant.parse("2000-01-01T00:00:00Z");

    private ZoneTableWriter() {}

    public static void main(String[] args) {
        System.out.println(
                "# The IANA time zone database "
                        + ZoneRulesProvider.getVersions("UTC").lastKey()
                        + " (public domain) from the year 2000, written by ZoneTableWriter. Old logs depend on it: never edit it.");
        System.out.println("# names, the first offset in seconds, changes as epochSecond:offset,"
                + " and yearly rules as month:fromDay:weekday:second:clock:standardOffset:offsetBefore:offsetAfter");
        final Map<String, List<String>> names = new LinkedHashMap<>();
        ZoneId.getAvailableZoneIds().stream()
                .filter(name -> !name.startsWith("SystemV/"))
                .sorted()
                .forEach(name -> names.computeIfAbsent(line(ZoneId.of(name).getRules()), _ -> new ArrayList<>())
                        .add(name));
        names.forEach((line, zones) -> System.out.println(String.join(",", zones) + " " + line));
    }

    private static String line(ZoneRules rules) {
        final StringBuilder line =
                new StringBuilder().append(rules.getOffset(SINCE).getTotalSeconds());
        final List<ZoneOffsetTransition> changes = new ArrayList<>(rules.getTransitions());
        changes.removeIf(change -> !change.getInstant().isAfter(SINCE));
        if (changes.isEmpty() && !rules.getTransitionRules().isEmpty()) {
            changes.add(rules.nextTransition(SINCE));
        }
        changes.forEach(change -> line.append(
                " " + change.toEpochSecond() + ":" + change.getOffsetAfter().getTotalSeconds()));
        for (final ZoneOffsetTransitionRule rule : rules.getTransitionRules()) {
            line.append(" %d:%d:%d:%d:%s:%d:%d:%d"
                    .formatted(
                            rule.getMonth().getValue(),
                            rule.getDayOfMonthIndicator(),
                            rule.getDayOfWeek().getValue(),
                            rule.isMidnightEndOfDay()
                                    ? 86_400
                                    : rule.getLocalTime().toSecondOfDay(),
                            rule.getTimeDefinition(),
                            rule.getStandardOffset().getTotalSeconds(),
                            rule.getOffsetBefore().getTotalSeconds(),
                            rule.getOffsetAfter().getTotalSeconds()));
        }
        return line.toString();
    }
}
