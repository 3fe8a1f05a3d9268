package io.lockstep.backtest.cell;

import static io.lockstep.statemachine.engine.order.Side.BUY;
import static io.lockstep.statemachine.engine.order.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.strategy.Bars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Orders and timers that begin or end inside a candle. */
@Tag("slow")
final class TimeWithinCandleTest {
    private static final String FLAT = "100 100 100 100";
    private static final int HOURS = 60;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final List<String> fills = new ArrayList<>();

    @TempDir
    private Path folder;

    private CandleRun run;

    @BeforeEach
    void createRun() {
        run = new CandleRun(folder);
    }

    private void repeat(String candle) throws IOException {
        run.hourly("XYZUSDT", Collections.nCopies(HOURS + 1, candle).toArray(String[]::new));
    }

    /** At each close, places a limit order that expires after some minutes. */
    private Result placeEachHour(Side side, double distance, long minutes) throws IOException {
        fills.clear();
        return run.play(context -> new Script(context, fills, _ -> {}) {
            @Override
            public void onBar(Bars bars) {
                order(side, 1)
                        .limit(ticks(100 - side.sign() * distance))
                        .terms()
                        .timeInForce(TimeInForce.GTD, context.nowNs() + minutes * MINUTE_NS);
            }
        });
    }

    /** Acts at the first close, and again some minutes later. */
    private Result play(Consumer<Script> atClose, long minutes, Consumer<Script> atTimer) throws IOException {
        final Consumer<Script> schedule = s -> s.context.schedule(minutes * MINUTE_NS, 0);
        return run.play(context -> new Script(context, fills, atClose.andThen(schedule)) {
            @Override
            public void onTimer(int tag) {
                atTimer.accept(this);
            }
        });
    }

    private double lastPrice() {
        return Double.parseDouble(fills.getLast().split(" ", -1)[1]);
    }

    @ParameterizedTest
    @EnumSource(Side.class)
    void shouldFillANearOrderBeforeItsTimeout(Side side) throws IOException {
        repeat("100 101 99 100");

        final Result result = placeEachHour(side, 0.05, 10);

        assertThat(fills).hasSizeGreaterThan(HOURS * 3 / 4);
        assertThat(result.warnings()).noneMatch(each -> each.contains("expired or were cancelled unfilled"));
        assertThat(result.notes())
                .anyMatch(each -> each.matches("orders that a timer inside a candle affected: .* 1m candles .*"));
    }

    @Test
    void shouldFillMoreOftenTheLongerAnOrderLives() throws IOException {
        repeat("100 101 99 100");

        final Result brief = placeEachHour(BUY, 0.8, 5);
        final int briefFills = fills.size();
        placeEachHour(BUY, 0.8, 55);

        assertThat(briefFills).isLessThan(HOURS / 4);
        assertThat(fills).hasSizeGreaterThan(HOURS * 3 / 4);
        assertThat(brief.warnings())
                .anyMatch(each -> each.matches("\\d+ of \\d+ limit orders expired or were cancelled unfilled.*"));
        assertThat(brief.range().bestUnits()).isGreaterThanOrEqualTo(Math.round(0.79 * HOURS) * CandleRun.UNIT);
    }

    @Test
    void shouldNeverFillBeyondTheCandle() throws IOException {
        repeat("100 101 99 100");

        final Result result = placeEachHour(BUY, 1, 30);

        assertThat(fills).isEmpty();
        assertThat(result.range().timedOrders()).isZero();
    }

    /** Funding comes before the candle's close in the data, and advances the clock past the timeout. */
    @Test
    void shouldReadAheadOfOtherEventsInsideTheCandle() throws IOException {
        repeat("100 101 99 100");
        placeEachHour(BUY, 0.3, 10);
        final List<String> expected = List.copyOf(fills);
        final StringBuilder rates = new StringBuilder("time,funding_rate\n");
        for (int hour = 0; hour < HOURS; hour++) {
            rates.append(CandleRun.START_MS + hour * CandleRun.HOUR_MS + CandleRun.HOUR_MS / 2)
                    .append(",0.0001\n");
        }
        Files.writeString(folder.resolve("XYZUSDT-funding.csv"), rates);

        placeEachHour(BUY, 0.3, 10);

        assertThat(fills).isNotEmpty().isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 100.1, 105", "59, 105, 109.9"})
    void shouldTradeAtThePriceOfATimer(long minute, double from, double to) throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 110 100 110", "110 110 110 110");

        final Result result = play(_ -> {}, minute, s -> s.order(BUY, 1).market());

        assertThat(lastPrice()).isBetween(from, to);
        assertThat(result.range().worstUnits() / 1e8).isBetween(-0.1, 0.1);
        assertThat(result.range().bestUnits() / 1e8).isBetween(9.9, 10.1);
    }

    @Test
    void shouldShowAStrategyNoDrawnPrice() throws IOException {
        run.hourly("XYZUSDT", FLAT, "101 110 101 110");
        final List<String> seen = new ArrayList<>();

        play(_ -> {}, 30, s -> {
            final Shard shard = s.context.shard();
            seen.add(s.price(shard, shard.book().bidTicks()));
        });

        assertThat(seen).containsExactly("101.0");
    }

    /** The open is beyond the new stop, but the price at the timer is not. */
    @ParameterizedTest
    @CsvSource({"BUY, 100 110 100 110", "SELL, 100 100 90 90"})
    void shouldTestATimersStopAgainstThePriceAtTheTimer(Side side, String candle) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle);
        final Result result = play(
                s -> s.order(side, 1).market(),
                55,
                s -> s.order(side.opposite(), 1).stop(s.ticks(100 + side.sign())));
        assertThat(fills).hasSize(1);
        assertThat(result.range().worstUnits() / 1e8)
                .as("the stop may have been due")
                .isLessThan(1);
        assertThat(result.range().timedOrders()).isOne();
    }

    @Test
    void shouldTakeAStopThatNoTimerChangesForCertain() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 101 90 95");
        final Result result = play(s -> s.order(BUY, 1).market().stopAt(s.ticks(92)), 1, _ -> {});
        assertThat(fills).endsWith("SELL 92.0 in hour 1");
        assertThat(result.range().timedOrders()).isZero();
    }

    @Test
    void shouldNotFillALateOrderAtAnEarlierPrice() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 110 100 110");

        play(_ -> {}, 55, s -> s.order(BUY, 1).limit(s.ticks(101)));

        assertThat(fills).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"BUY, 100 110 97 97, SELL 98.0", "SELL, 100 103 90 103, BUY 102.0"})
    void shouldLetAStopInALaterPartWinAgainstATarget(Side side, String candle, String exit) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle);

        play(
                s -> s.order(side, 1)
                        .market()
                        .stopAt(s.ticks(100 - 2 * side.sign()))
                        .takeAt(s.ticks(100 + side.sign())),
                30,
                _ -> {});

        assertThat(fills).endsWith(exit + " in hour 1");
    }

    /** Prices that are drawn separately for each leg would show a spread that never existed. */
    @Test
    void shouldNotSplitTheCandlesOfTwoLegs() throws IOException {
        run.hourly("AAAUSDT", FLAT, "100 110 90 101");
        run.hourly("BBBUSDT", FLAT, "100 109 89 101");
        run.isPair = true;

        play(_ -> {}, 30, s -> {
            final Shard other = Objects.requireNonNull(s.context.otherShard());
            s.order(BUY, 1).market();
            s.context.submit(other, SELL, 1).market();
        });

        assertThat(fills).containsExactly("BUY 100.0 in hour 1", "SELL 100.0 in hour 1");
    }

    @Test
    void shouldTradeTwoLegsAtTheNextOpensAndWithinTheirLimits() throws IOException {
        run.hourly("AAAUSDT", "100 100 99 99", "100 101 100 101");
        run.hourly("BBBUSDT", "100 101 100 101", "100 101 100 101");
        run.isPair = true;
        final Consumer<Script> atClose = s -> {
            s.order(BUY, 1).market();
            s.order(BUY, 1).limit(s.ticks(99.5)).terms().timeInForce(TimeInForce.IOC, 0);
            s.context
                    .submit(Objects.requireNonNull(s.context.otherShard()), SELL, 1)
                    .market();
        };
        play(atClose, 30, _ -> {});
        assertThat(fills).containsExactly("BUY 100.0 in hour 1", "SELL 100.0 in hour 1");
    }

    /** The stop moves out of the range with the addition, so the path reaches the high with the larger position. */
    @ParameterizedTest
    @CsvSource({"BUY, 100 110 97 99", "SELL, 100 103 90 101"})
    void shouldNotLetAnAdditionProfitFromTheOtherExtreme(Side side, String candle) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle);

        run.play(context -> new Script(context, fills, _ -> {}) {
            private long stopId;

            @Override
            public void onBar(Bars bars) {
                if (fills.isEmpty()) {
                    order(side, 1).market();
                    order(side, 4).limit(ticks(100 - side.sign()));
                    stopId = order(side.opposite(), 1)
                            .stop(ticks(100 - 2 * side.sign()))
                            .orderId();
                }
            }

            @Override
            public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
                super.onFill(order, priceTicks, quantityLots);
                if (fills.size() == 2) {
                    context.cancel(Objects.requireNonNull(context.openOrder(stopId)));
                    order(side.opposite(), 5)
                            .terms()
                            .type(OrderType.TRAILING_STOP, 0)
                            .trigger(TriggerBy.LAST, 0, 50_000);
                }
            }
        });

        assertThat(fills).hasSize(2);
    }
}
