package io.lockstep.statemachine.hosting;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time zone with the daylight saving rules in force since 2009. The JDK's zone database is not used, because it differs between
 * JDK updates: members would disagree, and old logs would replay differently. A change of the law needs a behaviour level.
 */
record ZoneRule(int standardSeconds, Saving saving) {
    /** Whose daylight saving dates apply. */
    enum Saving {
        NONE,
        NORTH_AMERICA,
        EUROPE,
        AUSTRALIA
    }

    private static final int HOUR = 3_600;
    private static final Pattern OFFSET = Pattern.compile("UTC([+-])(0?[0-9]|1[0-4])(?::([0-5][0-9]))?");

    static final Map<String, ZoneRule> ZONES = Map.ofEntries(
            zone("UTC", 0, Saving.NONE),
            zone("America/New_York", -5, Saving.NORTH_AMERICA),
            zone("America/Toronto", -5, Saving.NORTH_AMERICA),
            zone("America/Chicago", -6, Saving.NORTH_AMERICA),
            zone("America/Los_Angeles", -8, Saving.NORTH_AMERICA),
            zone("Europe/London", 0, Saving.EUROPE),
            zone("Europe/Amsterdam", 1, Saving.EUROPE),
            zone("Europe/Berlin", 1, Saving.EUROPE),
            zone("Europe/Paris", 1, Saving.EUROPE),
            zone("Europe/Zurich", 1, Saving.EUROPE),
            zone("Asia/Dubai", 4, Saving.NONE),
            Map.entry("Asia/Kolkata", new ZoneRule(5 * HOUR + HOUR / 2, Saving.NONE)),
            zone("Asia/Hong_Kong", 8, Saving.NONE),
            zone("Asia/Shanghai", 8, Saving.NONE),
            zone("Asia/Singapore", 8, Saving.NONE),
            zone("Asia/Seoul", 9, Saving.NONE),
            zone("Asia/Tokyo", 9, Saving.NONE),
            zone("Australia/Sydney", 10, Saving.AUSTRALIA));

    private static Map.Entry<String, ZoneRule> zone(String name, int hours, Saving saving) {
        return Map.entry(name, new ZoneRule(hours * HOUR, saving));
    }

    static ZoneRule parse(String name) {
        final ZoneRule known = ZONES.get(name);
        if (known != null) {
            return known;
        }
        final Matcher parts = OFFSET.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "unknown time zone \"" + name + "\": use an offset such as UTC+05:30, or one of "
                            + String.join(", ", ZONES.keySet().stream().sorted().toList()));
        }
        final int seconds = Integer.parseInt(parts.group(2)) * HOUR
                + (parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)) * 60);
        return new ZoneRule(parts.group(1).equals("-") ? -seconds : seconds, Saving.NONE);
    }

    int offsetSeconds(long epochSecond) {
        return standardSeconds + (isSummer(epochSecond) ? HOUR : 0);
    }

    /** A local time that the clocks skip is taken an hour later, and one that they repeat is taken the first time. */
    long epochSecond(long localSecond) {
        final long inSummer = localSecond - standardSeconds - HOUR;
        return isSummer(inSummer) ? inSummer : inSummer + HOUR;
    }

    private boolean isSummer(long second) {
        final long year = EpochDays.year(Math.floorDiv(second, EpochDays.SECONDS));
        final long standard = second + standardSeconds;
        return switch (saving) {
            case NONE -> false;
            case NORTH_AMERICA -> standard >= sunday(year, 3, 8, 2) && standard < sunday(year, 11, 1, 1);
            case EUROPE -> second >= sunday(year, 3, 25, 1) && second < sunday(year, 10, 25, 1);
            case AUSTRALIA -> standard < sunday(year, 4, 1, 2) || standard >= sunday(year, 10, 1, 2);
        };
    }

    private static long sunday(long year, int month, int fromDay, int hour) {
        return EpochDays.sundayFrom(year, month, fromDay) * EpochDays.SECONDS + (long) hour * HOUR;
    }
}
