package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code command apply} with a source of history, on the real engine. */
final class WarmUpTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long OPEN_NS = TrialCell.START_NS / HOUR_NS * HOUR_NS;
    private static final List<FeedInstrument> INSTRUMENTS = List.of(
            TrialCell.instrument(0, "BTCUSDT"),
            TrialCell.instrument(1, "ETHUSDT"),
            TrialCell.instrument(2, "SOLUSDT.usdm"));

    private final List<String> seen = new ArrayList<>();

    /** Each close is 1,000 less its age in hours. */
    private static List<HistorySource.Candle> candles(int oldest, int newest) {
        return IntStream.rangeClosed(-oldest, -newest)
                .filter(hour -> hour != -30)
                .mapToObj(hour -> {
                    final BigDecimal price = BigDecimal.valueOf(1_000 + hour);
                    return new HistorySource.Candle(
                            OPEN_NS + hour * HOUR_NS,
                            price,
                            price.add(new BigDecimal("0.25")),
                            price,
                            price,
                            new BigDecimal("1.5"));
                })
                .toList();
    }

    @Test
    void shouldStartTheOtherStrategiesIfOneGetsNoPrice() throws IOException {
        final PaperCell cell = TrialCell.construct(
                INSTRUMENTS, 1, (_, context) -> new HostedStrategy(context, _ -> new PortfolioStrategy() {}));
        final CellConfig config = PlainCell.of(
                INSTRUMENTS, TrialCell.STRATEGY, TrialCell.STRATEGY, 1, TimeUnit.MILLISECONDS.toNanos(100));
        final CellApply apply = new CellApply(cell.desk(), config, TimeUnit.SECONDS.toNanos(1))
                .parametersFrom(strategy -> strategy.id() == 0 ? Optional.empty() : Optional.of(Map.of()));

        assertThatThrownBy(() -> apply.apply(false, true))
                .hasMessageContainingAll("skipped [tested-0]", "2 strategies, 2 of them started");
    }

    @Test
    void shouldStartOneExchangesStrategyWhileAnotherWaitsForItsHistory() throws IOException {
        final List<FeedInstrument> two =
                List.of(TrialCell.instrument(0, "okx:BTC/USDT"), TrialCell.instrument(1, "ETHUSDT"));
        final CompletableFuture<Boolean> firstStart = new CompletableFuture<>();
        final PaperCell cell = TrialCell.construct(
                two,
                1,
                (_, context) -> new HostedStrategy(context, portfolio -> {
                    portfolio.timeframe("1h", 60);
                    return new PortfolioStrategy() {
                        @Override
                        public void onStart() {
                            firstStart.complete(true);
                        }
                    };
                }));
        final CellConfig config =
                PlainCell.of(two, TrialCell.STRATEGY, TrialCell.STRATEGY, 1, TimeUnit.MILLISECONDS.toNanos(100));

        final String report = new CellApply(cell.desk(), config, HOUR_NS, (_, symbol, _, count) -> {
                    if (symbol.equals("BTC-USDT")) {
                        firstStart.orTimeout(30, TimeUnit.SECONDS).join();
                    }
                    return candles(count + 20, 0);
                })
                .apply(false, true);

        assertThat(report).containsSubsequence("2 of them started", "tested-1 received 61", "tested-0 received 61");
    }

    @Test
    void shouldSupplyWhatIsAvailableAndNameWhatStaysCold() throws IOException {
        final PaperCell cell = TrialCell.construct(
                INSTRUMENTS,
                PlainCell.PORTFOLIO,
                (_, context) -> new HostedStrategy(context, portfolio -> {
                    portfolio.timeframe("1h", 60);
                    return new PortfolioStrategy() {
                        @Override
                        public void onBar(Bars bars) {
                            seen.add(bars.instrument() + " "
                                    + List.of(
                                            bars.close(0),
                                            bars.high(1),
                                            bars.volume(1),
                                            bars.close(30),
                                            bars.volume(30),
                                            bars.close(59)));
                        }
                    };
                }));
        final CellConfig config = PlainCell.portfolio(
                INSTRUMENTS, TrialCell.STRATEGY, TrialCell.STRATEGY, TimeUnit.MILLISECONDS.toNanos(100));
        final String report = new CellApply(cell.desk(), config, HOUR_NS, (_, symbol, _, count) -> switch (symbol) {
                    case "BTCUSDT" -> candles(count + 20, 0);
                    case "ETHUSDT" -> candles(count + 4, 4);
                    default -> throw new IOException("the download failed");
                })
                .apply(false, true);

        assertThat(report)
                .contains(
                        "tested received 61 bars of history",
                        "ETHUSDT.spot#0 was rejected: it ends at 2023-11-14T18:00:00Z",
                        "no history for SOLUSDT.usdm#1: the download failed",
                        "ETHUSDT.spot#0 has 0 of 60 bars of 1 h; SOLUSDT.usdm#1 has 0 of 60");
        cell.advance(OPEN_NS + HOUR_NS);
        assertThat(seen).containsExactly("BTCUSDT [1000.0, 999.25, 1.5, 969.0, 0.0, 941.0]");
    }
}
