package io.lockstep.backtest.result;

import static io.lockstep.backtest.result.QuoteBacktest.COIN;
import static io.lockstep.backtest.result.QuoteBacktest.UNIT;
import static io.lockstep.backtest.result.QuoteBacktest.noon;
import static io.lockstep.backtest.result.QuoteBacktest.ticks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.report.WhyNot;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class MetricsTest {
    private static final QuoteBacktest.Script BUY_FIVE = (context, day) -> {
        if (day == 1) {
            context.buy(5 * COIN).market();
        }
    };

    /** Buys one coin on odd days and sells it on even days. */
    private static final QuoteBacktest.Script ROUND_TRIPS = (context, day) -> {
        if (day % 2 == 1) {
            context.buy(COIN).market();
        } else {
            context.sell(COIN).market();
        }
    };

    /** Equity goes from 10,000 to 5,000, to 30,000, to 24,000 and to 27,500. */
    @Test
    void shouldKeepDrawdownInPercentAndInMoneyApart() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 2000, 2000, 1000, 6000, 4800, 5500)
                .run(BUY_FIVE);

        final Equity equity = result.equity();
        assertThat(equity.deepestDrawdown().part()).isCloseTo(0.5, within(1e-4));
        assertThat(equity.deepestDrawdown().troughNs()).isEqualTo(noon(2));
        assertThat(equity.largestDrawdown().units()).isEqualTo(6_000 * UNIT);
        assertThat(equity.largestDrawdown().peakNs()).isEqualTo(noon(3));
        assertThat(ResultJson.of(result, "")).contains("\"drawdown\":6000,", "\"drawdownPart\":0.500005,");
    }

    @Test
    void shouldValueAnOpenTradeAtTheLastPrice() throws IOException {
        final Result result =
                new QuoteBacktest().with("ETHUSDT", 2000, 2000, 2100).run(BUY_FIVE);

        assertThat(ResultJson.of(result, ""))
                .contains("\"exit\":\"\"", "\"exitPrice\":2100,", "\"exitType\":\"open\",\"unrealised\":499.95")
                .contains("\"profitFactor\":null", "\"expectancy\":null", "\"exits\":[]");
    }

    @Test
    void shouldAnnualiseTheReturn() throws IOException {
        final int[] prices = new int[732];
        Arrays.fill(prices, 2000);
        prices[100] = 1600;
        prices[731] = 2420;
        final Result result = new QuoteBacktest().with("ETHUSDT", prices).run(BUY_FIVE);

        assertThat(Metric.CAGR.of(result)).as("21 % in two years").isCloseTo(0.10, within(1e-4));
        assertThat(Metric.CALMAR.of(result)).as("a drawdown of 20 %").isCloseTo(0.5, within(1e-3));
        assertThat(result.buyAndHoldPart()).isCloseTo(0.21, within(1e-9));
    }

    @Test
    void shouldComputeProfitFactorAndExpectancy() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 100, 100, 130, 100, 90, 100, 110)
                .run(ROUND_TRIPS);

        assertThat(Metric.PROFIT_FACTOR.of(result)).isCloseTo((29.98 + 9.98) / 10.02, within(1e-9));
        assertThat(Metric.EXPECTANCY.of(result)).isCloseTo(9.98, within(1e-9));
        assertThat(Metric.WIN_RATE.of(result)).isCloseTo(2.0 / 3, within(1e-9));
        assertThat(result.dealing().fillList())
                .extracting(Fill::lots, Fill::positionLots)
                .startsWith(tuple(COIN, COIN), tuple(-COIN, 0L))
                .hasSize(6);
    }

    @Test
    void shouldGiveResultsPerInstrument() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 100, 100, 150)
                .with("BTCUSDT", 1000, 1000, 900)
                .run(ROUND_TRIPS);

        assertThat(result.markets())
                .extracting(
                        each -> each.instrument().symbol(),
                        each -> each.money().profitUnits(),
                        each -> each.trades().won())
                .containsExactly(tuple("ETHUSDT", 4_998_000_000L, 1L), tuple("BTCUSDT", -10_002_000_000L, 0L));
        assertThat(result.buyAndHoldPart()).isCloseTo((0.5 - 0.1) / 2, within(1e-9));
        assertThat(result.notes()).containsExactly("the quotes of ETHUSDT, BTCUSDT are synthetic");
    }

    @Test
    void shouldLabelStopsTargetsAndSignalsOfLongsAndShorts() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 100, 100, 97, 100, 103, 100, 103, 100, 97, 100, 101, 100)
                .run((context, day) -> {
                    switch (day) {
                        case 1, 3 ->
                            context.buy(COIN)
                                    .market()
                                    .stopAt(ticks(context, 98))
                                    .takeAt(ticks(context, 102));
                        case 5, 7 ->
                            context.sell(COIN)
                                    .market()
                                    .stopAt(ticks(context, 102))
                                    .takeAt(ticks(context, 98));
                        case 9 -> context.buy(COIN).market();
                        case 10 -> context.sell(COIN).market();
                        default -> {}
                    }
                });

        assertThat(result.trades().all())
                .extracting(Trade::exitReason)
                .containsExactly("stop", "target", "stop", "target", "signal");
        assertThat(result.trades().byExit().values())
                .extracting(TradeStats::count, TradeStats::won)
                .containsExactly(tuple(2L, 0L), tuple(2L, 2L), tuple(1L, 1L));
    }

    /** The target rests 2 % from the market, which is no slippage; the entry pays half the spread. */
    @Test
    void shouldLeaveRestingOrdersOutOfSlippage() throws IOException {
        final Result result = new QuoteBacktest().with("ETHUSDT", 100, 100, 103).run((context, day) -> {
            if (day == 1) {
                context.buy(COIN).market().takeAt(ticks(context, 102));
            }
        });

        assertThat(result.dealing().makerPart()).isBetween(0.5, 0.51);
        assertThat(result.dealing().slippagePart()).isCloseTo(0.0001, within(1e-9));
    }

    @Test
    void shouldKeepTheReasonsOfSymbolsApart() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 100, 100, 100)
                .with("BTCUSDT", 1000, 1000, 1000)
                .with("SOLUSDT", 10, 10, 10)
                .run((context, day) -> {
                    final int shard = context.shard().shardId();
                    context.because("shard", shard, 7);
                    if (shard < 2) {
                        ROUND_TRIPS.on(context, day);
                    }
                });

        assertThat(result.trades().all()).extracting(Trade::entryReason).containsExactly("shard 0", "shard 1");
        assertThat(WhyNot.of(result))
                .containsExactly("SOLUSDT perpetual: shard was between 2 and 2, and had to reach 7");
    }

    @Test
    void shouldExplainAVenueRejection() throws IOException {
        final Result result = new QuoteBacktest()
                .with("ETHUSDT", 100, 100)
                .run((context, _) ->
                        context.buy(COIN).limit(ticks(context, 101)).postOnly(true));

        assertThat(WhyNot.of(result))
                .singleElement()
                .asString()
                .contains("post-only order would have crossed the spread");
    }

    /** Every way of splitting the result adds up to the same total, and each trade counts on the day of its exit. */
    @Test
    void shouldAddUpOnRandomMarkets() throws IOException {
        for (int seed = 0; seed < 10; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final Result result = new QuoteBacktest()
                    .with("ETHUSDT", random.ints(60, 90, 110).toArray())
                    .with("BTCUSDT", random.ints(60, 180, 220).toArray())
                    .withFee(500)
                    .run((context, _) -> {
                        final long lots =
                                random.nextInt(-2, 3) * COIN - context.holding().lots();
                        if (lots != 0) {
                            (lots > 0 ? context.buy(lots) : context.sell(-lots)).market();
                        }
                    });

            final List<Trade> trades = result.trades().all();
            assertThat(List.of(
                            trades.stream()
                                    .mapToLong(each -> each.profitUnits() + each.unrealisedUnits())
                                    .sum(),
                            result.markets().stream()
                                    .mapToLong(each -> each.money().profitUnits())
                                    .sum(),
                            result.days().months().stream()
                                    .mapToLong(Days.Row::profitUnits)
                                    .sum(),
                            result.money().openUnits()
                                    + result.dealing().fillList().stream()
                                            .mapToLong(each -> each.realisedUnits() - each.feeUnits())
                                            .sum()))
                    .as("seed %d", seed)
                    .containsOnly(result.money().profitUnits());
            assertThat(result.days().days().stream()
                            .filter(day -> day.trades() > 0)
                            .collect(Collectors.toMap(Days.Row::from, Days.Row::trades)))
                    .isNotEmpty()
                    .isEqualTo(trades.stream()
                            .filter(each -> !each.isOpen())
                            .collect(Collectors.groupingBy(MetricsTest::exitDay, TreeMap::new, Collectors.counting())));
        }
    }

    private static LocalDate exitDay(Trade trade) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(0, trade.exitNs()), ZoneOffset.UTC);
    }

    @Test
    void shouldMergeOnlyNotesThatDifferInTheirSymbol() {
        assertThat(Notes.merge(
                        List.of("BTC/USDT has 3 gaps", "same", "ETH/USDT has 3 gaps", "same", "SOL/USDT has 4 gaps"),
                        List.of("BTCUSDT", "ETHUSDT", "SOLUSDT")))
                .containsExactly("BTC/USDT, ETH/USDT has 3 gaps", "same", "SOL/USDT has 4 gaps");
    }
}
