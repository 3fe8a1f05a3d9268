package io.lockstep.backtest.result;

import static io.lockstep.backtest.result.QuoteBacktest.UNIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.Variable;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metrics on daily candles, where an error of one candle is an error of a whole day. */
final class CandleMetricsTest {
    @TempDir
    private Path folder;

    /** Buys at the close of 1 January. Each candle opens at the previous close. */
    private Result buyAndHold(long coins, int... closes) throws IOException {
        final StringBuilder rows = new StringBuilder("date,open,high,low,close,volume\n");
        for (int day = 0; day < closes.length; day++) {
            final int open = closes[Math.max(0, day - 1)];
            final int close = closes[day];
            rows.append(LocalDate.of(2024, 1, 1 + day))
                    .append(",%d,%d,%d,%d,100000\n"
                            .formatted(open, Math.max(open, close), Math.min(open, close), close));
        }
        final PastMarket market = Sources.open(
                List.of(Files.writeString(folder.resolve("ETHUSDT-1d.csv"), rows)
                        .toString()),
                List.of());
        final Plan plan = new Plan(
                PlainCell.of(market.instruments(), "test", "test", 1, market.pauseNs()),
                Map.of(),
                (_, context) -> buyOnce(context, coins),
                new Fees(0, 0, 0, 0),
                new Latency.Bounds(1_000_000, 0, 1_000_000, 0),
                Map.of("USDT", 10_000 * UNIT));
        return Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
    }

    private static Strategy buyOnce(StrategyContext context, long coins) {
        context.bars("1 d");
        final Variable bars = context.variable(0);
        return new Strategy() {
            @Override
            public void onBar(Bars bar) {
                bars.add(1);
                if (bars.get() == 1) {
                    context.buy(coins * UNIT / context.shard().instrument().unitsPerLot())
                            .market();
                }
            }
        };
    }

    @Test
    void shouldBookTheMoveOfACandleOnItsOwnDay() throws IOException {
        final Result result = buyAndHold(1, 2000, 2100, 1800, 2500);

        assertThat(result.days().days())
                .extracting(day -> day.from().getDayOfMonth(), day -> Math.round(day.profitUnits() / 1e8))
                .containsExactly(tuple(1, 0L), tuple(2, 100L), tuple(3, -300L), tuple(4, 700L));
        assertThat(result.buyAndHoldPart()).isCloseTo(0.25, within(1e-4));
    }

    @Test
    void shouldLabelALiquidation() throws IOException {
        final Result result = buyAndHold(25, 2000, 2000, 1000, 3000);

        assertThat(result.trades().all()).extracting(Trade::exitType).containsExactly(ExitType.LIQUIDATION);
        assertThat(ResultJson.of(result, ""))
                .contains("\"liquidations\":1", "\"exits\":[{\"exitType\":\"liquidation\"");
        assertThat(result.equity().deepestDrawdown().part()).isBetween(0.9, 1.0);
    }
}
