package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.PaperMarket.Bar;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Fill;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.indicators.Sma;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The portfolio API as a strategy's author sees it, on the real engine and paper venue. */
final class PortfolioApiTest {
    private final List<String> calls = new ArrayList<>();

    private static PortfolioStrategy onBars(Consumer<Timeframe> action) {
        return new PortfolioStrategy() {
            @Override
            public void onBars(Timeframe timeframe) {
                action.accept(timeframe);
            }
        };
    }

    @Test
    void shouldUpdateAllBarsAndIndicatorsBeforeAnyCallbackAndDeliverLongerBarsFirst() {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Timeframe hour = portfolio.timeframe("1h", 1);
                    final Timeframe twoHours = portfolio.timeframe("2 h", 1);
                    final Sma average = new Sma(portfolio.instrument("ETHUSDT").bars(hour), 2);
                    return new PortfolioStrategy() {
                        @Override
                        public void onStart() {
                            calls.add("start");
                        }

                        @Override
                        public void onBar(Bars bars) {
                            calls.add(bars.timeframe() + " " + bars.instrument() + " " + bars.high(0) + " "
                                    + bars.instrument().bars(twoHours).close());
                        }

                        @Override
                        public void onBars(Timeframe timeframe) {
                            calls.add(timeframe + " all " + average.get());
                        }
                    };
                },
                "BTCUSDT",
                "ETHUSDT");
        market.bars("1 h", new Bar("BTCUSDT", "100", "120", "90", "110"), new Bar("ETHUSDT", "10"));
        assertThat(calls).isEmpty();
        market.bars("1 h", new Bar("BTCUSDT", "111"), new Bar("ETHUSDT", "10.29"));
        assertThat(calls)
                .containsExactly(
                        "start",
                        "2h BTCUSDT 120.0 111.0",
                        "2h ETHUSDT 10.29 10.29",
                        "2h all 10.145",
                        "1h BTCUSDT 111.0 111.0",
                        "1h ETHUSDT 10.29 10.29",
                        "1h all 10.145");
    }

    @Test
    void shouldFindAnInstrumentByAnyOfItsNames() {
        PaperMarket.portfolio(
                portfolio -> {
                    assertThat(portfolio.instrument("binance:BTC/USDT:USDT"))
                            .isSameAs(portfolio.instrument("BTCUSDT.usdm"));
                    assertThatThrownBy(() -> portfolio.instrument("btc/usdt"))
                            .hasMessageContainingAll("several", "BTCUSDT.spot#", "BTCUSDT.usdm#");
                    assertThatThrownBy(() -> portfolio.instrument("okx:BTCUSDT"))
                            .hasMessageContaining("no instrument");
                    calls.add("declared");
                    return onBars(_ -> {});
                },
                "BTCUSDT.spot",
                "BTCUSDT.usdm");
        assertThat(calls).contains("declared");
    }

    @Test
    void shouldRotateWithAllOfItsEquityAndSellFirst() {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Timeframe day = portfolio.timeframe("1d", 2);
                    final Param weight = portfolio.param("weight", 0.1, 0.0, 1.0);
                    return onBars(_ -> {
                        calls.add(Math.round(portfolio.equity()) + " " + Math.round(portfolio.cash()) + " "
                                + portfolio.openPositions());
                        final List<Instrument> ranked = portfolio.rank(
                                coin -> coin.bars(day).close() / coin.bars(day).close(1));
                        ranked.forEach(coin -> coin.targetWeight(ranked.indexOf(coin) == 0 ? weight.get() : 0));
                    });
                },
                "BTCUSDT",
                "ETHUSDT",
                "SOLUSDT");
        market.set("weight", "80%");
        market.bars("1 d", new Bar("BTCUSDT", "100"), new Bar("ETHUSDT", "100"), new Bar("SOLUSDT", "100"));
        market.bars("1 d", new Bar("BTCUSDT", "100"), new Bar("ETHUSDT", "100"), new Bar("SOLUSDT", "200"));
        market.bars("1 d", new Bar("BTCUSDT", "125"), new Bar("ETHUSDT", "100"), new Bar("SOLUSDT", "225.01"));
        assertThat(calls).containsExactly("100000 100000 0", "110000 19996 1");
        assertThat(market.events())
                .containsExactly(
                        "SOLUSDT BUY 400 at 200.01", "SOLUSDT SELL 400 at 225.01", "BTCUSDT BUY 704 at 125.01");
    }

    @Test
    void shouldOpenAndProtectPositionsInTwoHundredInstruments() {
        final List<String> symbols =
                IntStream.range(0, 200).mapToObj(i -> "C" + i + "USDT").toList();
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Timeframe hour = portfolio.timeframe("1h", 1);
                    return onBars(_ -> portfolio.instruments().stream()
                            .filter(coin -> coin.bars(hour).close() == 100)
                            .forEach(coin -> {
                                coin.targetPosition(1);
                                coin.stopLoss(95);
                            }));
                },
                symbols.toArray(String[]::new));
        market.bars(
                "1 h", symbols.stream().map(symbol -> new Bar(symbol, "100")).toArray(Bar[]::new));
        market.bars("1 h", symbols.stream().map(symbol -> new Bar(symbol, "90")).toArray(Bar[]::new));
        assertThat(market.events())
                .containsExactlyInAnyOrderElementsOf(symbols.stream()
                        .flatMap(symbol -> Stream.of(symbol + " BUY 1 at 100.01", symbol + " SELL 1 at 90"))
                        .toList());
    }

    @Test
    void shouldRecalculateAnIndicatorWhenItsParameterChanges() {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Sma average = new Sma(
                            portfolio.instruments().getFirst().bars(portfolio.timeframe("1h", 2)),
                            portfolio.param("length", 2, 1, 10));
                    return onBars(_ -> calls.add(Double.toString(average.get())));
                },
                "BTCUSDT");
        List.of("10", "20", "60").forEach(price -> market.bars("1 h", new Bar("BTCUSDT", price)));
        market.set("length", "4");
        market.bars("1 h", new Bar("BTCUSDT", "110"));
        assertThat(calls).containsExactly("15.0", "40.0", "50.0");
    }

    @Test
    void shouldRunAScheduleInItsTimeZoneAndReportTheCauseOfEachFill() {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Instrument coin = portfolio.instrument("BTCUSDT.usdm");
                    portfolio.schedule("WED 09:30 America/New_York", () -> {
                        calls.add(portfolio.now() + " " + portfolio.now("Asia/Tokyo"));
                        coin.targetPosition(-0.29);
                        coin.trailingStop(0.1);
                    });
                    return new PortfolioStrategy() {
                        @Override
                        public void onFill(Fill fill) {
                            calls.add(fill.cause() + " " + fill.quantity() + " " + coin.position());
                        }
                    };
                },
                "BTCUSDT.usdm");
        for (int i = 0; i < 29; i++) {
            market.bars("30 min", new Bar("BTCUSDT.usdm", "100"));
        }
        market.price("80", "1 s");
        market.price("87.9", "1 s");
        assertThat(calls).containsExactly("2023-11-15T14:30:00Z 2023-11-15T23:30", "TARGET 0.29 -0.29");
        market.price("88.1", "1 s");
        assertThat(calls).hasSize(3).endsWith("TRAILING_STOP 0.29 0.0");
    }

    @Test
    void shouldNameTheMistakeOfAStrategy() {
        assertThatThrownBy(() -> PaperMarket.portfolio(
                        portfolio -> {
                            portfolio.timeframe("1 month", 1);
                            return onBars(_ -> {});
                        },
                        "BTCUSDT"))
                .hasMessageContaining("but is \"1 month\"");
        assertThatThrownBy(() -> PaperMarket.portfolio(
                        portfolio -> {
                            portfolio.instrument("BTCUSDT").close();
                            return onBars(_ -> {});
                        },
                        "BTCUSDT"))
                .hasMessageContaining("close() cannot be called in the constructor");
        assertThatThrownBy(() -> PaperMarket.portfolio(_ -> onBars(_ -> {}), "BTCUSDT", "ETHBTC"))
                .hasMessageContaining("BTCUSDT settles in USDT and ETHBTC in BTC");
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final Instrument coin = portfolio.instrument("BTCUSDT");
                    final Timeframe hour = portfolio.timeframe("1h", 1);
                    return onBars(_ -> coin.stopLoss(coin.bars(hour).low(5)));
                },
                "BTCUSDT");
        assertThatThrownBy(() -> market.bars("1 h", new Bar("BTCUSDT", "100")))
                .hasMessageContaining("stopLoss() on BTCUSDT: the price must be from 0 to")
                .hasMessageContaining("but is NaN");
    }
}
