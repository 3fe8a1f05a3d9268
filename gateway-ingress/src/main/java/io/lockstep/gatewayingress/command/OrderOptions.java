package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Algorithm;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TriggerBy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of an order, apart from its side and quantity. */
final class OrderOptions {
    private static final long MAX_DURATION_NS = TimeUnit.DAYS.toNanos(36_500);

    /** The largest value of the message's 16-bit fields. */
    private static final int MAX_COUNT = 65_534;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Expected order type: ${COMPLETION-CANDIDATES}. The order is not sent if the other options"
                    + " describe another type, for example because --price is missing.")
    @Nullable
    Type expectedType;

    @Option(
            names = "--price",
            paramLabel = "PRICE",
            description = "Limit price in the quote asset. Without it: a market order.")
    @Nullable
    String price;

    @Option(
            names = "--stop",
            paramLabel = "PRICE",
            description = "Stop: wait until the price has risen (BUY) or fallen (SELL) to this.")
    @Nullable
    String stop;

    @Option(
            names = "--take-profit",
            paramLabel = "PRICE",
            description = "Take-profit: wait until the price has fallen (BUY) or risen (SELL) to this.")
    @Nullable
    String takeProfit;

    @Option(
            names = "--trail-ppm",
            paramLabel = "PPM",
            description = "Trailing stop: distance from the best price so far, such as 0.5%% or 5000 (ppm).")
    @Nullable
    String trail;

    @Option(
            names = "--trigger-by",
            paramLabel = "LAST|MARK|QUOTE",
            description = "Which price triggers it: the last trade's, the mark price, or the best quote (default:"
                    + " ${DEFAULT-VALUE}).")
    Trigger triggerBy = Trigger.LAST;

    @Option(names = "--ioc", description = "Immediate or cancel.")
    boolean ioc;

    @Option(names = "--fok", description = "Fill or kill.")
    boolean fok;

    @Option(
            names = "--for-seconds",
            paramLabel = "SECONDS",
            description = "Cancel the order after this time, such as 90 (seconds) or 5min.")
    @Nullable
    String lifetime;

    @Option(names = "--post-only", description = "Reject it if it would trade at once.")
    boolean postOnly;

    @Option(names = "--reduce-only", description = "Only reduce the position, never through zero.")
    boolean reduceOnly;

    @Option(names = "--show", paramLabel = "QUANTITY", description = "Iceberg: show only this quantity at a time.")
    @Nullable
    String show;

    @Option(
            names = "--twap-seconds",
            paramLabel = "SECONDS",
            description = "TWAP: spread the order over this time, such as 90 (seconds) or 5min, in --slices parts.")
    @Nullable
    String twap;

    @Option(names = "--slices", paramLabel = "N", description = "Parts for --twap-seconds (default: ${DEFAULT-VALUE}).")
    int slices = 10;

    @Option(
            names = "--retries",
            paramLabel = "N",
            description = "Further attempts for what was not filled (default: ${DEFAULT-VALUE}).")
    int retries;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Rejects values that would be ignored or truncated, and options that exclude each other.
     *
     * @throws ParameterException that names the options
     */
    void check() {
        final String limit = price == null ? "" : "--price";
        final String trailing = trail == null ? "" : "--trail-ppm";
        atMostOne(stop == null ? "" : "--stop", takeProfit == null ? "" : "--take-profit", trailing);
        atMostOne(limit, trailing); // it is sent at market
        atMostOne(ioc ? "--ioc" : "", fok ? "--fok" : "", lifetime == null ? "" : "--for-seconds");
        atMostOne(show == null ? "" : "--show", twap == null ? "" : "--twap-seconds");
        trailingPpm();
        lifetimeNs();
        twapNs();
        if (Math.min(slices, retries) < 0 || Math.max(slices, retries) > MAX_COUNT) {
            throw usage("--slices and --retries must be between 0 and " + MAX_COUNT + ", but are " + slices + " and "
                    + retries);
        }
        if (expectedType != null && !expectedType.name().equals(type().name())) {
            throw usage("--type " + expectedType + " takes " + expectedType.options
                    + ", but the options given describe a " + type() + " order");
        }
    }

    long trailingPpm() {
        return positive(Unit.PPM, "--trail-ppm", trail, Long.MAX_VALUE);
    }

    long lifetimeNs() {
        return positive(Unit.SECONDS, "--for-seconds", lifetime, MAX_DURATION_NS);
    }

    long twapNs() {
        return positive(Unit.SECONDS, "--twap-seconds", twap, MAX_DURATION_NS);
    }

    /** 0 if the option is not given. */
    private long positive(Unit unit, String option, @Nullable String text, long max) {
        try {
            return text == null ? 0 : unit.parse(option, text, 1, max);
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(Objects.requireNonNull(command).commandLine(), message);
    }

    private void atMostOne(String... options) {
        final List<String> given =
                Stream.of(options).filter(option -> !option.isEmpty()).toList();
        if (given.size() > 1) {
            throw usage("One order cannot have " + String.join(" and ", given) + ": submit two, or leave one out");
        }
    }

    /** The order types, each with the options that describe it. */
    enum Type {
        MARKET("no price and no trigger"),
        LIMIT("--price"),
        STOP_MARKET("--stop"),
        STOP_LIMIT("--stop and --price"),
        TAKE_PROFIT_MARKET("--take-profit"),
        TAKE_PROFIT_LIMIT("--take-profit and --price"),
        TRAILING_STOP("--trail-ppm");

        private final String options;

        Type(String options) {
            this.options = options;
        }
    }

    /** The prices that can trigger an order. */
    enum Trigger {
        LAST,
        MARK,
        QUOTE
    }

    OrderType type() {
        final boolean isPriced = price != null;
        if (stop != null) {
            return isPriced ? OrderType.STOP_LIMIT : OrderType.STOP_MARKET;
        }
        if (takeProfit != null) {
            return isPriced ? OrderType.TAKE_PROFIT_LIMIT : OrderType.TAKE_PROFIT_MARKET;
        }
        if (trail != null) {
            return OrderType.TRAILING_STOP;
        }
        return isPriced ? OrderType.LIMIT : OrderType.MARKET;
    }

    /** The order's prices and durations with their units, for the confirmation. */
    String text(Unit prices, long priceTicks, long triggerTicks) {
        return (price == null ? " at market" : " at " + prices.format(priceTicks))
                + (trigger() == null
                        ? ""
                        : (stop == null ? ", take-profit at " : ", stop at ") + prices.format(triggerTicks))
                + (trail == null ? "" : ", trailing by " + Unit.PPM.format(trailingPpm()))
                + (twap == null ? "" : ", TWAP over " + Unit.SECONDS.format(twapNs()))
                + (lifetime == null ? "" : ", expires after " + Unit.SECONDS.format(lifetimeNs()));
    }

    /** @return null where nothing triggers it */
    @Nullable
    String trigger() {
        return stop != null ? stop : takeProfit;
    }

    TriggerBy triggeredBy() {
        return TriggerBy.valueOf(triggerBy.name());
    }

    TimeInForce timeInForce() {
        if (lifetime != null) {
            return TimeInForce.GTD;
        }
        if (fok) {
            return TimeInForce.FOK;
        }
        return ioc || price == null ? TimeInForce.IOC : TimeInForce.GTC;
    }

    Algorithm algorithm() {
        if (twap != null) {
            return Algorithm.TWAP;
        }
        return show == null ? Algorithm.NONE : Algorithm.ICEBERG;
    }
}
