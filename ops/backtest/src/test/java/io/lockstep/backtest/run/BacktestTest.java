package io.lockstep.backtest.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.result.Result;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
public final class BacktestTest {
    private static final long UNIT = 100_000_000;
    private final MadeUpMarket market = new MadeUpMarket(20_000);
    private final List<Trade> trades = new ArrayList<>();

    public MadeUpMarket market() {
        return market;
    }

    /** With the usual fees, latency and capital. */
    public Plan plan(String kind) {
        return new Plan(
                PlainCell.of(market.instruments(), kind, kind, false, market.pauseNs()),
                Map.of(),
                Strategies::create,
                new Fees(1_000, 1_000, 200, 500),
                new Latency.Bounds(TimeUnit.MILLISECONDS.toNanos(3), 0, TimeUnit.MILLISECONDS.toNanos(3), 0),
                Map.of("USDT", 10_000 * UNIT));
    }

    private Result play(Plan plan, Backtest.Span span) throws IOException {
        return Backtest.play(market, List.of(plan), span, trades::add, (_, _, _) -> {})
                .getFirst();
    }

    /** A result with some of everything. */
    public static Result marketMaker() throws IOException {
        final BacktestTest test = new BacktestTest();
        return test.play(test.plan("market-maker"), Backtest.Span.ALL);
    }

    @Test
    void shouldAddUpToTheLastUnit() throws IOException {
        final Result result = play(plan("market-maker"), Backtest.Span.ALL);

        assertThat(result.trades().count()).isGreaterThan(10).isEqualTo(trades.size());
        assertThat(result.dealing().makerPart()).isEqualTo(1);
        assertThat(result.money().fundingUnits()).isNotZero();
        assertThat(result.money().profitUnits()).isEqualTo(result.equity().profitUnits());
        final long ofTrades =
                result.trades().all().stream().mapToLong(Trade::profitUnits).sum();
        assertThat(ofTrades + result.money().openUnits())
                .isEqualTo(result.money().profitUnits());
        assertThat(result.days().days().stream()
                        .mapToLong(day -> day.profitUnits())
                        .sum())
                .isEqualTo(result.money().profitUnits());
    }

    /** Otherwise profit and drawdown would seem to be larger parts of it. */
    @Test
    void shouldCountAllAssetsAsCapital() throws IOException {
        final MadeUpMarket spot = new MadeUpMarket(100) {
            @Override
            public List<FeedInstrument> instruments() {
                return List.of(new FeedInstrument(
                        0,
                        Venue.BINANCE_SPOT,
                        InstrumentKind.SPOT,
                        "BTCUSDT",
                        "BTC",
                        "USDT",
                        -2,
                        -3,
                        10,
                        1,
                        1,
                        1_000_000,
                        500_000_000,
                        FeedTerms.spot("USDT")));
            }
        };
        final Plan plan = plan("momentum");
        final Plan rich = new Plan(
                PlainCell.of(spot.instruments(), "momentum", "momentum", false, spot.pauseNs()),
                plan.parameters(),
                plan.strategies(),
                plan.fees().common(),
                plan.latency().common(),
                Map.of("USDT", 10_000 * UNIT, "BTC", UNIT / 2, "XYZ", UNIT));

        final Result result = Backtest.play(spot, List.of(rich), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        assertThat(result.equity().capitalUnits()).isBetween(39_000 * UNIT, 41_000 * UNIT);
    }

    @Test
    void shouldComeToTheSameAgainAlsoBesideOthers() throws IOException {
        final Plan wide = plan("market-maker").with(Map.of("halfSpread", "300"));
        final List<Result> both =
                Backtest.play(market, List.of(wide, plan("market-maker")), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {});

        assertThat(both.get(1).money())
                .isEqualTo(play(plan("market-maker"), Backtest.Span.ALL).money());
        assertThat(both.get(0).dealing().fills())
                .isLessThan(both.get(1).dealing().fills());
    }

    @Test
    void shouldTradeInItsTimeOnly() throws IOException {
        final long fromNs = MadeUpMarket.START_NS + TimeUnit.MINUTES.toNanos(5);
        final long toNs = fromNs + TimeUnit.MINUTES.toNanos(2);
        final Result result = play(plan("market-maker"), new Backtest.Span(fromNs, toNs));

        assertThat(result.fromNs()).isBetween(fromNs, fromNs + TimeUnit.SECONDS.toNanos(1)); // with the first price
        assertThat(result.toNs()).isBetween(fromNs, toNs - 1);
        assertThat(trades).isNotEmpty().allMatch(trade -> trade.entryNs() >= fromNs);
    }

    @Test
    void shouldSayWhyNothingWasTraded() throws IOException {
        final Result result =
                play(plan("market-maker").with(Map.of("quantity", "500", "maxPosition", "5000")), Backtest.Span.ALL);

        assertThat(result.dealing().fills()).isZero();
        assertThat(result.funnel().wanted()).isPositive();
        assertThat(result.funnel().allowed()
                        + result.funnel().refusals().values().stream()
                                .mapToLong(count -> count.count())
                                .sum())
                .isEqualTo(result.funnel().wanted());
        assertThat(result.funnel().accepted()).isZero();
        assertThat(result.funnel().sent()).isPositive();
        assertThat(result.funnel().notSent()).isNotNull();
        assertThat(result.notes())
                .anyMatch(note -> note.contains("needs more USDT than the venue reports as available"));
    }

    @Test
    void shouldWarnAboutADurationWithoutAUnit() throws IOException {
        final Plan plan = plan("momentum").with(Map.of("cooldown", "500", "thresholdPpm", "0.1%"));
        assertThat(play(plan, Backtest.Span.ALL).notes())
                .anyMatch(note -> note.contains("cooldownNs has no unit, so 500 is read as 500 ns"));
    }

    @Test
    void shouldNameTheParametersThatThereAre() {
        assertThatThrownBy(() -> play(plan("market-maker").with(Map.of("spread", "1")), Backtest.Span.ALL))
                .hasMessageContaining("unknown parameter spread; the strategy has halfSpreadPpm");
    }
}
