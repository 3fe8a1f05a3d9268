package io.lockstep.statemachine.hosting;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time of day on certain days, in a time zone.
 *
 * @param weekdays one bit for each day, Monday first
 * @param dayOfMonth 1 to 28, {@link #LAST_DAY} or {@link #ANY_DAY}
 */
record CalendarRule(int weekdays, int dayOfMonth, int secondOfDay, ZoneRule zone) {
    private static final int ANY_DAY = 0;
    private static final int LAST_DAY = -1;
    private static final int ALL_WEEK = 0x7F;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final List<String> DAYS = List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN");
    private static final String DAY = "(?:" + String.join("|", DAYS) + ")";
    private static final String RANGE = DAY + "(?:-" + DAY + ")?";
    private static final Pattern RULE = Pattern.compile("(?i)(daily|last day|day ([1-9]|1[0-9]|2[0-8])|" + RANGE
            + "(?:, ?" + RANGE + "){0,6}) +([01]?[0-9]|2[0-3]):([0-5][0-9]) +(\\S+)");

    static CalendarRule parse(String text) {
        final Matcher parts = RULE.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a schedule must be DAYS HH:MM ZONE, such as \"MON-FRI 09:30 America/New_York\", but is \"" + text
                            + "\". DAYS is daily, weekdays such as MON,THU or MON-FRI, day 1 to day 28, or last day");
        }
        final String days = parts.group(1).toUpperCase(Locale.ROOT);
        final int dayOfMonth = parts.group(2) != null
                ? Integer.parseInt(parts.group(2))
                : days.equals("LAST DAY") ? LAST_DAY : ANY_DAY;
        return new CalendarRule(
                dayOfMonth != ANY_DAY || days.equals("DAILY") ? ALL_WEEK : weekdays(days),
                dayOfMonth,
                Integer.parseInt(parts.group(3)) * 3_600 + Integer.parseInt(parts.group(4)) * 60,
                ZoneRule.parse(parts.group(5)));
    }

    /** A range may wrap around the weekend, as in SUN-THU. */
    private static int weekdays(String list) {
        int bits = 0;
        for (String range : list.split(", ?", -1)) {
            final int last = DAYS.indexOf(range.substring(range.length() - 3));
            for (int day = DAYS.indexOf(range.substring(0, 3)); day != last; day = (day + 1) % 7) {
                bits |= 1 << day;
            }
            bits |= 1 << last;
        }
        return bits;
    }

    /** The first time that is later than a time. */
    long nextAfter(long timeNs) {
        final long second = Math.floorDiv(timeNs, SECOND_NS);
        for (long day = Math.floorDiv(second, EpochDays.SECONDS) - 1; ; day++) {
            final long due = zone.epochSecond(day * EpochDays.SECONDS + secondOfDay);
            if (due > second && includes(day)) {
                return due > Long.MAX_VALUE / SECOND_NS ? Long.MAX_VALUE : due * SECOND_NS;
            }
        }
    }

    private boolean includes(long day) {
        return switch (dayOfMonth) {
            case ANY_DAY -> (weekdays & (1 << EpochDays.weekday(day))) != 0;
            case LAST_DAY -> EpochDays.dayOfMonth(day + 1) == 1;
            default -> EpochDays.dayOfMonth(day) == dayOfMonth;
        };
    }
}
