package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TriggerBy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ExitRangeTest {
    private static final String FLAT = "100 100 100 100";

    @TempDir
    private Path folder;

    private Result play(String candle, Consumer<Script> orders) throws IOException {
        return new CandleRun(folder)
                .hourly("XYZUSDT", FLAT, candle)
                .play(context -> new Script(context, new ArrayList<>(), orders));
    }

    private static void assertProfits(Result result, double... worstAssumedAndBest) {
        assertThat(new double[] {
                    result.range().worstUnits() / 1e8,
                    result.money().profitUnits() / 1e8,
                    result.range().bestUnits() / 1e8
                })
                .containsExactly(worstAssumedAndBest, within(0.05));
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100 105 97 100, -2, 4",
        "SELL, 100 103 95 100, -2, 4",
        "BUY, 100 103 97 103, -2, -2",
        "BUY, 100 105 99 99, 4, 4",
        "BUY, 95 105 94 100, -5, -5"
    })
    void shouldSpanStopAndTargetIfBothAreReached(Side side, String candle, double worst, double best)
            throws IOException {
        final Result result = play(
                candle,
                s -> s.order(side, 1)
                        .market()
                        .stopAt(s.ticks(100 - 2 * side.sign()))
                        .takeAt(s.ticks(100 + 4 * side.sign())));

        assertProfits(result, worst, worst, best);
        assertThat(result.warnings())
                .filteredOn(each -> each.matches(
                        "the sign of the profit depends .* 1m candles or trades of XYZUSDT from 2024-01-01 01:00 .*"))
                .hasSize(worst == best ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"BUY, 100 104.01 99 101", "SELL, 100 101 95.99 99"})
    void shouldSpanTheCloseIfATargetIsOnlyJustReached(Side side, String candle) throws IOException {
        final Result result = play(candle, s -> s.order(side, 1).market().takeAt(s.ticks(100 + 4 * side.sign())));
        assertProfits(result, 1, 4, 4);
    }

    /** The price advances by 5.25 * (exp(1 / 5.25) - 1) = 1.10 before it pulls back by 1%. */
    @ParameterizedTest
    @CsvSource({"BUY, 100 110 99.5 105, 0.09, 8.9", "SELL, 100 100.5 90 95, 0.11, 9.1"})
    void shouldExitATightTrailingStopAtItsFirstPullback(Side side, String candle, double assumed, double best)
            throws IOException {
        final Result result = play(candle, s -> {
            s.order(side, 1).market();
            s.order(side.opposite(), 1).terms().type(OrderType.TRAILING_STOP, 0).trigger(TriggerBy.LAST, 0, 10_000);
        });

        assertProfits(result, -0.5, assumed, best);
    }
}
