package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.strategyapi.Timeframe;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time frame with the bars of every instrument and their indicators. */
final class HostedTimeframe implements Timeframe {
    private static final Pattern LENGTH = Pattern.compile(" *([1-9][0-9]{0,5}) *(s|m|min|h|H|d|D|w|W) *");
    private static final Duration MAX_LENGTH = Duration.ofDays(366);

    private final BarPeriod period;
    private final Duration length;
    private final String warmupName;
    private final HostedBars[] bars;
    private final Indicators indicators = new Indicators(this);

    /** While indicators are replayed, this many of the latest bars are hidden. */
    private int hiddenBars;

    HostedTimeframe(HostedPortfolio portfolio, BarPeriod period) {
        this.period = period;
        length = Duration.ofNanos(period.lengthNs());
        warmupName = "warm-up bars of " + this;
        bars = new HostedBars[portfolio.all().length];
        for (HostedInstrument instrument : portfolio.all()) {
            bars[instrument.index()] = new HostedBars(portfolio, instrument, this);
        }
    }

    static long parseNs(String text) {
        final Matcher parts = LENGTH.matcher(text);
        if (parts.matches()) {
            final Duration unit = switch (parts.group(2)) {
                case "s" -> Duration.ofSeconds(1);
                case "m", "min" -> Duration.ofMinutes(1);
                case "h", "H" -> Duration.ofHours(1);
                case "d", "D" -> Duration.ofDays(1);
                default -> Duration.ofDays(7);
            };
            final Duration length = unit.multipliedBy(Long.parseLong(parts.group(1)));
            if (length.compareTo(MAX_LENGTH) <= 0) {
                return length.toNanos();
            }
        }
        throw new IllegalArgumentException(
                "a time frame must be a whole number of s, m, h, d or w, such as 15m, and at most 366d, but is \""
                        + text + '"');
    }

    /** To be called once the engine has allocated the bars. */
    void bind() {
        for (HostedBars each : bars) {
            each.bind();
        }
    }

    HostedBars of(HostedInstrument instrument) {
        return bars[instrument.index()];
    }

    /** The most closed bars that any instrument has. */
    int size() {
        int size = 0;
        for (HostedBars each : bars) {
            size = Math.max(size, each.size());
        }
        return size;
    }

    /** False while the engine catches up with bars that closed during an outage, on which the strategy must not trade. */
    boolean isCurrent(long nowNs) {
        return nowNs - period.openNs() < period.lengthNs();
    }

    long revision() {
        return period.revision();
    }

    int hiddenBars() {
        return hiddenBars;
    }

    void hide(int count) {
        hiddenBars = count;
    }

    BarPeriod period() {
        return period;
    }

    Indicators indicators() {
        return indicators;
    }

    String warmupName() {
        return warmupName;
    }

    @Override
    public Duration length() {
        return length;
    }

    @Override
    public int warmup() {
        return period.warmup();
    }

    @Override
    public String toString() {
        return length.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
