package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.backtest.PaperMarket.Bar;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.Trade;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Trade management on the real engine and paper venue. A script has one step for each hourly bar. */
final class TradeManagementTest {
    private final Queue<Consumer<Portfolio>> script = new ArrayDeque<>();
    private final PaperMarket market = PaperMarket.portfolio(
            portfolio -> {
                portfolio.timeframe("1h", 1);
                return new PortfolioStrategy() {
                    @Override
                    public void onBars(Timeframe timeframe) {
                        script.remove().accept(portfolio);
                    }
                };
            },
            "BTCUSDT",
            "ETHUSDT");

    private void hour(String price, BiConsumer<Portfolio, Instrument> step) {
        script.add(portfolio -> step.accept(portfolio, portfolio.instrument("BTCUSDT")));
        market.bars("1 h", new Bar("BTCUSDT", price), new Bar("ETHUSDT", price));
    }

    private void hours(String... prices) {
        List.of(prices).forEach(price -> hour(price, (_, _) -> {}));
    }

    @Test
    void shouldCountPendingEntriesAndFreeThePlaceOfAClosedPosition() {
        hour("100", (portfolio, btc) -> {
            portfolio.maxOpenPositions(1);
            portfolio.instrument("ETHUSDT").buyLimit(1, 95);
            btc.buyLimit(1, 95);
        });
        hour("100", (_, btc) -> btc.targetPosition(1));
        hour("90", (portfolio, btc) -> {
            btc.targetPosition(2);
            portfolio.instrument("ETHUSDT").close();
        });

        assertThat(market.events())
                .containsExactly("ETHUSDT BUY 1 at 95", "ETHUSDT SELL 1 at 90", "BTCUSDT BUY 2 at 90.01");
    }

    @Test
    void shouldLowerTheProfitTargetWithAgeAndThenCoolDown() {
        hour("100", (portfolio, btc) -> {
            portfolio.profitTarget(Duration.ofMinutes(150), 0.02);
            portfolio.profitTarget(Duration.ZERO, 0.1);
            portfolio.cooldown(Duration.ofHours(2));
            portfolio.instruments().forEach(coin -> coin.targetPosition(1));
            portfolio.instrument("ETHUSDT").takeProfit(150);
        });
        hours("109", "101", "101");
        List.of("103", "104", "105").forEach(price -> hour(price, (_, btc) -> btc.targetPosition(1)));

        assertThat(market.events())
                .containsExactly(
                        "BTCUSDT BUY 1 at 100.01",
                        "ETHUSDT BUY 1 at 100.01",
                        "BTCUSDT SELL 1 at 103",
                        "BTCUSDT BUY 1 at 105.01");
    }

    @Test
    void shouldRecordATradeThatGrowsAndShrinksAndNotReopenIt() {
        final List<String> seen = new ArrayList<>();
        final BiConsumer<Portfolio, Instrument> look = (_, btc) -> {
            final Trade trade = btc.trade();
            seen.add(trade.entries() + " in, " + trade.exits() + " out: "
                    + IntStream.range(0, trade.orders())
                            .mapToObj(i -> trade.quantity(i) + "@" + trade.price(i))
                            .toList());
        };
        hour("100", (_, btc) -> {
            btc.targetPosition(2);
            btc.stopLoss(80);
        });
        hour("90", (_, btc) -> btc.resize(4));
        hour("110", (_, btc) -> btc.resize(3));
        hour("110", look.andThen((_, btc) -> {
            assertThat(btc.entryPrice()).isEqualTo(95.01);
            assertThat(btc.trade().realisedPnl()).isCloseTo(btc.pnl() - btc.unrealisedPnl(), within(1e-6));
        }));
        hour("79", (_, btc) -> btc.resize(5));
        hour("79", look);

        assertThat(seen)
                .containsExactly(
                        "2 in, 1 out: [2.0@100.01, 2.0@90.01, -1.0@110.0]",
                        "2 in, 2 out: [2.0@100.01, 2.0@90.01, -1.0@110.0, -3.0@79.0]");
        assertThat(market.events()).hasSize(4);
    }

    @Test
    void shouldKeepTheSumsAndCountsOfALongTrade() {
        for (int i = 0; i < 130; i++) {
            final int size = 1 + i % 3;
            hour("100", (_, btc) -> btc.targetPosition(size));
        }
        final List<Number> seen = new ArrayList<>();
        hour("100", (_, btc) -> {
            final Trade trade = btc.trade();
            seen.addAll(List.of(trade.orders(), trade.entries(), trade.exits(), trade.quantity(0)));
            seen.add(IntStream.range(0, trade.orders())
                    .mapToDouble(trade::quantity)
                    .sum());
        });

        assertThat(seen).containsExactly(100, 87, 43, 1.0, 1.0);
    }

    @Test
    void shouldFillALimitOnlyBeyondItsPriceAndEndAtMarketOnlyOnRequest() {
        hour("100", (_, btc) -> {
            btc.targetPosition(1);
            btc.atLimit(95, Duration.ofMinutes(90), false);
        });
        hours("96", "96", "90");
        hour("100", (_, btc) -> {
            btc.targetPosition(2);
            btc.atLimit(95, Duration.ofHours(9), false);
        });
        hour("100", (_, btc) -> btc.reprice(btc.limitPrice() + 3));
        hour("97", (_, btc) -> {
            btc.close();
            btc.atLimit(120, Duration.ofHours(1), true);
        });
        hours("99", "99");

        assertThat(market.events()).containsExactly("BTCUSDT BUY 2 at 98", "BTCUSDT SELL 2 at 99");
    }

    @Test
    void shouldTrailOnlyFromTheActivationPriceAndStayActive() {
        hour("100", (_, btc) -> {
            btc.targetPosition(1);
            btc.trailingStop(0.02, 110);
        });
        hours("109.99", "80", "110");
        hour("108", (_, btc) -> btc.trailingStop(0.02, 200));
        hours("107");

        assertThat(market.events()).containsExactly("BTCUSDT BUY 1 at 100.01", "BTCUSDT SELL 1 at 107");
    }

    @Test
    void shouldKeepTheEntryTimeTagAndStopThroughPartialExits() {
        final List<String> seen = new ArrayList<>();
        hour("100", (_, btc) -> {
            btc.targetPosition(8);
            btc.tag("größer als der Kanal");
            btc.stopLoss(90);
        });
        hour("101", (_, btc) -> {
            btc.close(0.5);
            btc.close(0.5);
            btc.tag("no entry");
        });
        hour(
                "102",
                (portfolio, btc) -> seen.add(btc.tag() + " "
                        + Math.round(Duration.between(Objects.requireNonNull(btc.entryTime()), portfolio.now())
                                        .toMinutes()
                                / 60.0)));
        hour("89", (_, btc) -> {
            seen.add(btc.entryTime() + " " + (btc.exitTime() != null));
            btc.pauseEntries(Duration.ofHours(1));
            btc.targetPosition(1);
        });
        hour("88", (_, btc) -> btc.targetPosition(1));
        hour("88", (_, btc) -> seen.add(btc.tag()));

        assertThat(seen).containsExactly("größer als der Kanal 2", "null true", "");
        assertThat(market.events())
                .containsExactly(
                        "BTCUSDT BUY 8 at 100.01",
                        "BTCUSDT SELL 6 at 101",
                        "BTCUSDT SELL 2 at 89",
                        "BTCUSDT BUY 1 at 88.01");
    }
}
