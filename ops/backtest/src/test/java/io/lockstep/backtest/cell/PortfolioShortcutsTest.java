package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link QuietCandles} and {@link ClosePublisher} skip work for portfolio strategies. That must not change a result. */
final class PortfolioShortcutsTest {
    private static final int COINS = 4;
    private static final int HOURS = 400;

    @TempDir
    private Path folder;

    /** Goes long and short, with all kinds of exits and with limit orders. */
    private static class Trader implements PortfolioStrategy {
        Trader(Portfolio portfolio) {
            portfolio.timeframe("1h", 3);
        }

        @Override
        public void onBar(Bars bars) {
            final Instrument coin = bars.instrument();
            final long dice = Math.round(bars.close()) % 23;
            final int side = coin.above("momentum", bars.close(), bars.close(2)) ? 1 : -1;
            if (dice == 0) {
                coin.close();
            } else if (dice == 1) {
                coin.buyLimit(0.01, bars.close() * 0.99);
            } else if (dice < 12 && coin.isFlat()) {
                coin.targetWeight(side * 0.2);
                coin.stopLoss(bars.close() * (1 - side * 0.02));
                coin.takeProfit(bars.close() * (1 + side * 0.03));
                coin.trailingStop(0.025);
            }
        }
    }

    private static final class QuoteReader extends Trader {
        private int quotes;

        QuoteReader(Portfolio portfolio) {
            super(portfolio);
        }

        @Override
        public void onQuote(Instrument instrument) {
            quotes++;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldEqualARunThatWalksAndPublishesEveryCandle(long seed) throws IOException {
        final PastMarket market = market(new Random(seed));
        final CellConfig alone = PlainCell.portfolio(market.instruments(), "trader", "trader", market.pauseNs());
        final Result skipped = play(market, alone, Trader::new);
        assertThat(skipped.trades().byExit()).containsKeys(ExitType.STOP, ExitType.TARGET, ExitType.SIGNAL);

        final List<QuoteReader> readers = new ArrayList<>();
        final Result published = play(market, alone, portfolio -> {
            readers.add(new QuoteReader(portfolio));
            return readers.getLast();
        });
        assertThat(readers.getLast().quotes).isGreaterThan(COINS * (HOURS - 3));
        assertThat(ResultJson.of(skipped, "")).isEqualTo(ResultJson.of(published, ""));

        // A tick strategy in the cell, even a stopped one, turns both shortcuts off.
        final var idle = new CellConfig.Strategy(1, "idle", "idle", List.of(0), false, Map.of());
        final Result walked = play(
                market,
                new CellConfig(
                        alone.instruments(),
                        alone.shards(),
                        List.of(alone.strategies().getFirst(), idle)),
                Trader::new);
        assertThat(skipped.dealing().fillList()).isEqualTo(walked.dealing().fillList());
        assertThat(skipped.money()).isEqualTo(walked.money());
    }

    private PastMarket market(Random random) throws IOException {
        final CandleRun files = new CandleRun(folder);
        for (int coin = 0; coin < COINS; coin++) {
            final String[] rows = new String[HOURS];
            long open = 10_000;
            for (int hour = 0; hour < HOURS; hour++) {
                final long close = open + random.nextInt(-100, 101);
                rows[hour] = open + " " + (Math.max(open, close) + random.nextInt(60)) + " "
                        + (Math.min(open, close) - random.nextInt(60)) + " " + close + ".0";
                open = close;
            }
            files.hourly("C" + coin + "USDT", rows);
        }
        return files.market();
    }

    private static Result play(PastMarket market, CellConfig cell, Function<Portfolio, Trader> trader)
            throws IOException {
        final Plan plan = new Plan(
                cell,
                Map.of(),
                (kind, context) -> kind.equals("idle") ? new Strategy() {} : new HostedStrategy(context, trader),
                new Fees(200, 500, 200, 500),
                new Latency.Bounds(3_000_000, 0, 3_000_000, 0),
                Map.of("USDT", 1_000_000 * CandleRun.UNIT));
        final Result result = Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        assertThat(result.funnel().thrown()).isNull();
        return result;
    }
}
