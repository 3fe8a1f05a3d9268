package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Returns;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.market.Instrument;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Formats numbers and times for the terminal and the report. */
public final class Words {
    private static final int UNITS = -8;

    /** Annualising a short test gives numbers that need an exponent. */
    private static final double HUGE = 1e7;

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MILLISECOND =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private Words() {}

    /** With two decimal places from 0.01 on, and with all places below that. */
    public static String signed(long units) {
        final String sign = units < 0 ? "−" : units > 0 ? "+" : "";
        return sign + DisplayAmounts.grouped(BigDecimal.valueOf(units, -UNITS).abs());
    }

    /** The style class of a gain or a loss. */
    public static String style(long value) {
        return value > 0 ? "up" : value < 0 ? "down" : "";
    }

    public static String money(long units, String asset) {
        return signed(units) + " " + asset;
    }

    public static String amount(double value, String asset) {
        return String.format(Locale.ROOT, value == 0 || value >= 100 ? "%,.0f %s" : "%.4g %s", value, asset);
    }

    public static String percent(double part) {
        if (!Double.isFinite(part)) {
            return "–";
        }
        return String.format(Locale.ROOT, Math.abs(part) < HUGE ? "%,.2f %%" : "%.2e %%", part * 100)
                .replace('-', '−');
    }

    public static String count(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** A dash stands for an undefined ratio. */
    public static String number(double value) {
        return !Double.isFinite(value)
                ? "–"
                : String.format(Locale.ROOT, Math.abs(value) < HUGE ? "%.2f" : "%.2e", value)
                        .replace('-', '−');
    }

    public static String minute(long timeNs) {
        return MINUTE.format(Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(timeNs)));
    }

    public static String millisecond(long timeNs) {
        return MILLISECOND.format(Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(timeNs)));
    }

    public static String span(long fromNs, long toNs) {
        return fromNs == 0
                ? "no strategy was started: the data has no price in the selected period"
                : minute(fromNs) + " to " + minute(toNs) + " UTC, " + UnitWords.duration(toNs - fromNs);
    }

    /** Spot and perpetual often have the same symbol. A result with several exchanges names the exchange too. */
    public static String name(Instrument instrument, Performance result) {
        final String exchange = exchange(instrument);
        final boolean isOneExchange = result.markets().stream()
                .allMatch(each -> exchange(each.instrument()).equals(exchange));
        return (isOneExchange ? "" : exchange + ":") + instrument.symbol() + " " + market(instrument);
    }

    private static String exchange(Instrument instrument) {
        return VenueRegistry.exchange(instrument.venue()).name();
    }

    public static String market(Instrument instrument) {
        return instrument.kind().isSpot() ? "spot" : "perpetual";
    }

    public static String period(Returns returns) {
        final long periodNs = returns.periodNs();
        return periodNs == TimeUnit.DAYS.toNanos(1)
                ? "daily"
                : periodNs == TimeUnit.HOURS.toNanos(1) ? "hourly" : "minutely";
    }
}
