package io.lockstep.edge.hooks;

import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.log.SignalReceivedEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts a signal to the units of its shard. Charts calculate in floating point, so values are rounded. The engine decides whether it trades. */
public final class SignalValidator {
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(?:[0-9]{1,20}(?:\\.[0-9]{0,30})?|\\.[0-9]{1,30})(?:[eE][+-]?[0-9]{1,2})?");
    private static final BigDecimal MAX_VALUE = BigDecimal.TEN.pow(18);
    private static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(5);

    /** Removes the error of a double, which would round 0.29999999999999993 down by a whole step. */
    private static final MathContext SIGNIFICANT = new MathContext(14);

    private final EngineState state;
    private final Shard shard;
    private final long timeNs;

    private SignalValidator(EngineState state, Shard shard, long timeNs) {
        this.state = state;
        this.shard = shard;
        this.timeNs = timeNs;
    }

    /** @throws Problem that names the invalid field */
    public static ValidCommand validate(EngineState state, StrategySlot hook, Signal signal) {
        final Shard shard = shard(new Names(state), hook, signal.symbol().strip());
        final long timeNs = timeNs(signal);
        final SignalValidator values = new SignalValidator(state, shard, timeNs);
        final long lots = values.lots(signal.position());
        final long stopTicks = values.ticks("stop", signal.stop(), -Long.signum(lots));
        final long takeTicks = values.ticks("takeProfit", signal.takeProfit(), Long.signum(lots));
        final LogInput input = writer -> writer.begin(new SignalReceivedEncoder())
                .strategyId(hook.strategyId())
                .shardId(shard.shardId())
                .timeNs(timeNs)
                .positionLots(lots)
                .stopTicks(stopTicks)
                .takeProfitTicks(takeTicks)
                .target(TargetDigest.strategy(hook.name()));
        // It is urgent, because the engine itself recognises a repetition.
        return new ValidCommand(
                List.of(input),
                "signal",
                "",
                "",
                List.of(),
                Map.of(RejectReason.WRONG_STATE, "Start or resume the hook's strategy."),
                true);
    }

    /** A close needs no price. */
    public static boolean isClose(Signal signal) {
        return number("position", signal.position()).signum() == 0;
    }

    private static long timeNs(Signal signal) {
        final String text = signal.time().strip();
        final String sequence = Objects.requireNonNullElse(signal.sequence(), "0");
        if (!sequence.matches("[0-9]{1,6}")) {
            throw invalid("sequence", "from 0 to 999999", sequence);
        }
        try {
            final Instant time = text.matches("[0-9]{10}(?:[0-9]{3})?")
                    ? Instant.ofEpochMilli(Long.parseLong(text) * (text.length() == 10 ? 1_000 : 1))
                    : Instant.parse(text);
            return ChronoUnit.NANOS.between(Instant.EPOCH, time.plusNanos(Long.parseLong(sequence)));
        } catch (DateTimeException | ArithmeticException _) {
            throw invalid("time", "like 2026-01-31T12:00:00Z, or Unix seconds or milliseconds", text);
        }
    }

    /** TradingView's suffix .P decides only between a spot market and a perpetual that the hook both trades. */
    private static Shard shard(Names names, StrategySlot hook, String symbol) {
        final List<Shard> shards = IntStream.range(0, hook.shards().end())
                .mapToObj(hook.shards()::get)
                .toList();
        final boolean isPerpetual = symbol.matches("(?i).*(\\.P|-SWAP)");
        final List<Shard> named = shards.stream()
                .filter(each -> names.shard(each.shardId()).equalsIgnoreCase(symbol)
                        || pair(each.instrument().symbol()).equals(pair(symbol)))
                .toList();
        final List<Shard> ofMarket = named.stream()
                .filter(each -> named.size() == 1 || each.instrument().kind().isSpot() != isPerpetual)
                .toList();
        // The prefix is the exchange of the chart, so it counts only if the symbol alone does not decide.
        final List<Shard> matches = ofMarket.size() == 1
                ? ofMarket
                : ShardName.select(
                        symbol.replaceFirst("(?i)\\.P$", ".perp"),
                        ofMarket.isEmpty() ? shards : ofMarket,
                        each -> names.shard(each.shardId()));
        if (matches.size() != 1) {
            throw invalid(
                    "symbol",
                    "exactly one of "
                            + shards.stream()
                                    .map(each -> names.shard(each.shardId()))
                                    .toList(),
                    symbol);
        }
        return matches.getFirst();
    }

    private static String pair(String symbol) {
        return symbol.toUpperCase(Locale.ROOT).replaceAll("^\\w+:|\\.P$|-SWAP$|[-/]", "");
    }

    private long lots(String text) {
        final Instrument instrument = shard.instrument();
        final BigDecimal quantity = number("position", text).round(SIGNIFICANT);
        final long lots = whole(
                        "position",
                        text,
                        quantity.divide(
                                BigDecimal.valueOf(instrument.unitsPerLot(), -Instrument.UNIT_EXPONENT),
                                0,
                                RoundingMode.DOWN))
                / instrument.quantityStepLots()
                * instrument.quantityStepLots();
        final long units = instrument.notionalUnits(shard.book().askTicks(), Math.abs(lots));
        if (quantity.signum() < 0 && instrument.kind().isSpot()) {
            throw invalid("position", "0 or more on a spot market", text);
        } else if (quantity.signum() != 0 && (lots == 0 || (units > 0 && units < instrument.minNotionalUnits()))) {
            throw invalid("position", "0 or at least the venue's minimum order", text);
        }
        return lots;
    }

    /** @param direction of the exit from the market; 0 for a close, whose alert may carry any placeholder */
    private long ticks(String field, @Nullable String text, int direction) {
        if (text == null || direction == 0) {
            return 0;
        }
        final BigDecimal exact;
        if (text.strip().endsWith("%")) {
            final BigDecimal distance =
                    number(field, text.substring(0, text.lastIndexOf('%'))).movePointLeft(2);
            if (distance.signum() <= 0) {
                throw invalid(field, "a positive distance", text);
            }
            exact = BigDecimal.valueOf(midTicks())
                    .multiply(BigDecimal.ONE.add(direction < 0 ? distance.negate() : distance));
        } else {
            exact = number(field, text).movePointLeft(shard.instrument().priceExponent());
        }
        final long ticks = whole(field, text, exact.setScale(0, RoundingMode.HALF_UP));
        if (ticks <= 0) {
            throw invalid(field, "a positive price", text);
        }
        return ticks;
    }

    /** A replica that is still reading the log would give an old price. */
    private long midTicks() {
        if (shard.book().twiceMidTicks() == 0 || state.clock().nowNs() + MAX_LAG_NS < timeNs) {
            throw new Problem(
                            ProblemType.NOT_READY,
                            "a percentage needs a price at the signal's time, but the edge has none")
                    .withRemedy("Check the signal's time, and that the cell and its feed run.");
        }
        return shard.book().twiceMidTicks() / 2;
    }

    private static BigDecimal number(String field, String text) {
        if (!NUMBER.matcher(text.strip()).matches()) {
            throw invalid(field, "a number such as 1234.5", text);
        }
        return new BigDecimal(text.strip());
    }

    private static long whole(String field, String text, BigDecimal value) {
        if (value.abs().compareTo(MAX_VALUE) > 0) {
            throw invalid(field, "within the instrument's range", text);
        }
        return value.longValue();
    }

    private static Problem invalid(String field, String rule, String text) {
        return Problem.invalid(field, "must be " + rule + ", but is \"" + text + '"', "Correct the alert's message.");
    }
}
