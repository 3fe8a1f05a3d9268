package io.lockstep.statemachine.hosting;

/** Gregorian arithmetic on days since 1970-01-01. Unlike {@code LocalDate}, it allocates nothing. */
final class EpochDays {
    static final long SECONDS = 86_400;

    /** From 1 March of the year 0, which puts each leap day at the end of a year. */
    private static final long DAYS_BEFORE_1970 = 719_468;

    private EpochDays() {}

    /** @param month 1 is January */
    static long firstOf(long year, int month) {
        final long years = month <= 2 ? year - 1 : year;
        final int monthsSinceMarch = (month + 9) % 12;
        return 365 * years
                + years / 4
                - years / 100
                + years / 400
                + (153 * monthsSinceMarch + 2) / 5
                - DAYS_BEFORE_1970;
    }

    static long year(long day) {
        long year = 1970 + Math.floorDiv(day, 365) + 1;
        while (firstOf(year, 1) > day) {
            year--;
        }
        return year;
    }

    static long dayOfMonth(long day) {
        final long year = year(day);
        int month = 12;
        while (firstOf(year, month) > day) {
            month--;
        }
        return day - firstOf(year, month) + 1;
    }

    /** 0 is Monday. */
    static int weekday(long day) {
        return Math.floorMod(day + 3, 7);
    }
}
