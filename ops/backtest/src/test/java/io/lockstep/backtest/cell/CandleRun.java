package io.lockstep.backtest.cell;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A backtest without fees on the files of a folder. */
final class CandleRun {
    static final long START_MS = 1_704_067_200_000L;
    static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    static final long UNIT = 100_000_000;

    final List<Trade> trades = new ArrayList<>();
    long latencyNs = TimeUnit.MILLISECONDS.toNanos(3);
    long capitalUnits = 10_000 * UNIT;
    boolean isPair;
    AccountTerms terms = AccountTerms.DEFAULT;
    Backtest.Span span = Backtest.Span.ALL;

    private final Path source;
    private final List<Cell> cells = new ArrayList<>();

    CandleRun(Path source) {
        this.source = source;
    }

    /** @param rows "open high low close" for consecutive hours; an empty row is a missing candle */
    CandleRun hourly(String symbol, String... rows) throws IOException {
        return candles(symbol + "-1h.csv", START_MS, HOUR_MS, List.of(rows));
    }

    CandleRun candles(String name, long startMs, long lengthMs, List<String> rows) throws IOException {
        final StringBuilder text = new StringBuilder("timestamp,open,high,low,close,volume\n");
        for (int i = 0; i < rows.size(); i++) {
            if (!rows.get(i).isEmpty()) {
                text.append(startMs + i * lengthMs).append(',');
                text.append(rows.get(i).replace(' ', ',')).append(",1000001\n");
            }
        }
        Files.writeString(source.resolve(name), text);
        return this;
    }

    PastMarket market() throws IOException {
        return Sources.open(List.of(source.toString()), List.of());
    }

    Result play(Function<StrategyContext, Strategy> strategy) throws IOException {
        final PastMarket market = market();
        final Plan plan = new Plan(
                PlainCell.of(market.instruments(), "tested", "tested", isPair, market.pauseNs()),
                Map.of(),
                (_, context) -> strategy.apply(context),
                new Fees(0, 0, 0, 0),
                new Latency.Bounds(latencyNs, 0, latencyNs, 0),
                Map.of("USDT", capitalUnits));
        final Cell.Opener opener = (startNs, settings, strategies) -> {
            cells.add(new PaperCell(startNs, settings, strategies));
            return cells.getLast();
        };
        trades.clear();
        final Result result = Backtest.play(
                        market, opener, List.of(plan.with(PerExchange.all(terms))), span, trades::add, (_, _, _) -> {})
                .getFirst();
        if (result.funnel().thrown() != null) {
            throw new AssertionError("the strategy threw", result.funnel().thrown());
        }
        return result;
    }

    /** The cell of the latest run. */
    Cell cell() {
        return cells.getLast();
    }
}
