package io.lockstep.statemachine.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The IANA time zones, from a copy of their database that is part of the engine. The JDK's copy changes with its updates: members
 * would disagree, and old logs would replay differently. For the same reason, newer rules need another table and a behaviour level.
 */
final class ZoneTable {
    static final String RESOURCE = "zones.txt";

    /** The log's time ends in this year. */
    private static final int LAST_YEAR = 2262;

    /** Each zone's line, without the names. */
    private static final Map<String, String> LINES = read();

    private ZoneTable() {}

    private static Map<String, String> read() {
        final Map<String, String> lines = new TreeMap<>();
        try (InputStream in = Objects.requireNonNull(ZoneTable.class.getResourceAsStream(RESOURCE))) {
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .forEach(parts -> Stream.of(parts[0].split(",", -1)).forEach(name -> lines.put(name, parts[1])));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + RESOURCE, e);
        }
        return Collections.unmodifiableMap(lines);
    }

    static Set<String> names() {
        return LINES.keySet();
    }

    /** @throws IllegalArgumentException if the name is unknown */
    static ZoneRule find(String name) {
        final String line = LINES.get(name);
        if (line == null) {
            final String city = "/"
                    + name.substring(name.lastIndexOf('/') + 1)
                            .replace(' ', '_')
                            .toLowerCase(Locale.ROOT);
            final String example = names().stream()
                    .filter(each -> ("/" + each).toLowerCase(Locale.ROOT).endsWith(city))
                    .findFirst()
                    .orElse("America/New_York");
            throw new IllegalArgumentException("unknown time zone \"" + name + "\": use an IANA name such as " + example
                    + ", or an offset such as UTC+05:30");
        }
        final String[] words = line.split(" ", -1);
        final NavigableMap<Long, Integer> changes = new TreeMap<>();
        final List<ZoneOffsetTransitionRule> rules = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
            final String[] fields = words[i].split(":", -1);
            if (fields.length == 2) {
                changes.put(Long.valueOf(fields[0]), Integer.valueOf(fields[1]));
            } else {
                rules.add(rule(fields));
            }
        }
        expand(rules, changes);
        return new ZoneRule(
                changes.keySet().stream().mapToLong(Long::longValue).toArray(),
                Stream.concat(Stream.of(Integer.valueOf(words[0])), changes.values().stream())
                        .mapToInt(Integer::intValue)
                        .toArray());
    }

    private static ZoneOffsetTransitionRule rule(String[] fields) {
        final int second = Integer.parseInt(fields[3]);
        return ZoneOffsetTransitionRule.of(
                Month.of(Integer.parseInt(fields[0])),
                Integer.parseInt(fields[1]),
                DayOfWeek.of(Integer.parseInt(fields[2])),
                LocalTime.ofSecondOfDay(second % EpochDays.SECONDS),
                second == EpochDays.SECONDS,
                ZoneOffsetTransitionRule.TimeDefinition.valueOf(fields[4]),
                ZoneOffset.ofTotalSeconds(Integer.parseInt(fields[5])),
                ZoneOffset.ofTotalSeconds(Integer.parseInt(fields[6])),
                ZoneOffset.ofTotalSeconds(Integer.parseInt(fields[7])));
    }

    /** The yearly rules apply after the last listed change. */
    private static void expand(List<ZoneOffsetTransitionRule> rules, NavigableMap<Long, Integer> changes) {
        final long listedUntil = changes.isEmpty() ? 0 : changes.lastKey();
        for (int year = (int) EpochDays.year(listedUntil / EpochDays.SECONDS); year <= LAST_YEAR; year++) {
            for (final ZoneOffsetTransitionRule rule : rules) {
                final ZoneOffsetTransition change = rule.createTransition(year);
                if (change.toEpochSecond() > listedUntil) {
                    changes.put(change.toEpochSecond(), change.getOffsetAfter().getTotalSeconds());
                }
            }
        }
    }
}
