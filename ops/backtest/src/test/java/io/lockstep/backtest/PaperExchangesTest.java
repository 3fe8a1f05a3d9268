package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A unit test's market with several exchanges, funding, depth and rejections. */
final class PaperExchangesTest {
    private static final long COIN = 100_000;
    private static final String BINANCE = "binance:BTC/USDT:USDT";
    private static final String OKX = "okx:BTC/USDT:USDT";

    private final List<Shard> legs = new ArrayList<>();
    private int roundsToTrade = 1;

    /** Buys one coin of the first leg and sells one of the second. */
    private Strategy spread(StrategyContext context) {
        final Shard other = Objects.requireNonNull(context.otherShard());
        legs.addAll(List.of(context.shard(), other));
        return new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                if (shard == other && roundsToTrade > 0) {
                    roundsToTrade--;
                    context.buy(COIN).market();
                    context.submit(other, Side.SELL, COIN).market();
                }
            }
        };
    }

    private static void open(PaperMarket market, String first, String second) {
        market.price(first, "999.99", "0 s");
        market.price(second, "1000", "1 s");
    }

    @ParameterizedTest
    @CsvSource({
        "BTCUSDT.usdm, BTCUSDT.linear, binance, bybit",
        "BTC-USDT-SWAP.okx, binance:BTC/USDT:USDT, okx, binance",
        "bybit:BTCUSDT.perp, okx:BTC/USDT:USDT, bybit, okx"
    })
    void shouldGiveEachExchangeItsWalletFeesAndLatency(String first, String second, String slow, String cheap) {
        final PaperMarket market = PaperMarket.builder()
                .fees("10bp", cheap + "=0bp,2bp")
                .latency(slow + "=200ms")
                .capital(cheap + "=500")
                .strategy(this::spread, first, second);

        open(market, first, second);

        assertThat(market.events()).containsExactly(second + " SELL 1 at 1000", first + " BUY 1 at 1000");
        assertThat(market.balance(first)).isEqualTo("99999");
        assertThat(market.balance(second)).isEqualTo("499.8");
    }

    @Test
    void shouldLiquidateOnlyAtTheExchangeWithIsolatedMargin() {
        final PaperMarket market =
                PaperMarket.builder().margin("okx=isolated").leverage("okx=10").strategy(this::spread, BINANCE, OKX);
        open(market, BINANCE, OKX);

        market.price(BINANCE, "800", "0 s");
        market.price(OKX, "1200", "1 s");

        assertThat(legs).extracting(leg -> leg.position().lots()).containsExactly(COIN, 0L);
        assertThat(market.balance(OKX)).isEqualTo("99900");
    }

    @Test
    void shouldPayEachIntervalWithinABar() {
        final PaperMarket market = new PaperMarket(this::spread, BINANCE, OKX);
        market.funding(BINANCE, "0.01%", "8 h");
        market.funding(OKX, "0.00125%", "1 h");

        market.bars("1 d", new PaperMarket.Bar(BINANCE, "1000"), new PaperMarket.Bar(OKX, "1000"));
        market.funding(OKX, "-1%", "4 h");
        market.pass("10 s");

        assertThat(market.balance(BINANCE)).isEqualTo("99999.7");
        assertThat(legs).extracting(leg -> leg.position().fundingUnits()).containsExactly(-30_000_000L, 30_000_000L);
        assertThat(legs.getLast().book().fundingRatePpb()).isEqualTo(-10_000_000);
        assertThat(legs.getLast().instrument().fundingIntervalNs()).isEqualTo(TimeUnit.HOURS.toNanos(4));
    }

    @Test
    void shouldFillThroughTheDepthUntilTheNextPrice() {
        final PaperMarket market = new PaperMarket(this::spread, BINANCE, OKX);
        market.depth(BINANCE, "1 at 999", "5 at 1002, 0.25 at 1001");
        market.depth(OKX, "0.5 at 998, 0.1 at 999", "1 at 1001");
        market.pass("1 s");

        assertThat(market.events())
                .containsExactly(
                        BINANCE + " BUY 0.25 at 1001",
                        BINANCE + " BUY 0.75 at 1002",
                        OKX + " SELL 0.1 at 999",
                        OKX + " SELL 0.5 at 998");
        assertThat(legs.getFirst().book().asks().size()).isEqualTo(2);

        roundsToTrade = 1;
        open(market, BINANCE, OKX);

        assertThat(market.events()).endsWith(BINANCE + " BUY 1 at 1000", OKX + " SELL 1 at 1000");
        assertThat(legs.getFirst().book().asks().size()).isZero();
    }

    @Test
    void shouldRejectOneHedge() {
        final PaperMarket market = new PaperMarket(this::spread, BINANCE, OKX);
        market.rejectOrders(OKX, 1);
        roundsToTrade = 2;

        open(market, BINANCE, OKX);

        assertThat(market.events()).containsOnlyOnce(OKX + " SELL 1 rejected by the exchange");
        assertThat(legs).extracting(leg -> leg.position().lots()).containsExactly(2 * COIN, -COIN);
    }

    @Test
    void shouldExplainInvalidInput() {
        final PaperMarket market = new PaperMarket(this::spread, BINANCE, OKX);

        assertThatThrownBy(() -> market.price("BTC/USDT:USDT", "1", "0 s"))
                .hasMessageContainingAll("ambiguous", "okx:BTCUSDT");
        assertThatThrownBy(() -> market.funding(OKX, "0.0001", "8 h")).hasMessageContaining("use 0.01%");
        assertThatThrownBy(() -> market.funding(OKX, "1bp", "7 h")).hasMessageContaining("divide a day");
        assertThatThrownBy(() -> market.depth(OKX, "1 at 5", "1 at 5")).hasMessageContaining("below the asks");
        assertThatThrownBy(() -> market.depth(OKX, "1@5", "1 at 6")).hasMessageContaining("0.5 at 100");
        assertThatThrownBy(() -> new PaperMarket(this::spread, "kraken:BTCUSDT"))
                .hasMessageContainingAll("kraken", "bybit");
        assertThatThrownBy(() -> PaperMarket.builder().fees("bybit=1bp").strategy(this::spread, BINANCE, OKX))
                .hasMessageContaining("bybit have no effect");
    }

    @Test
    void shouldLetAPortfolioNameItsExchanges() {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> {
                    final var okx = portfolio.instrument(OKX);
                    portfolio.timeframe("1h", 1);
                    return new PortfolioStrategy() {
                        @Override
                        public void onBar(Bars bars) {
                            okx.targetPosition(-2);
                        }
                    };
                },
                BINANCE,
                OKX);

        market.bars("1 h", new PaperMarket.Bar(BINANCE, "1000"), new PaperMarket.Bar(OKX, "1001"));

        assertThat(market.events()).containsExactly(OKX + " SELL 2 at 1001");
    }
}
