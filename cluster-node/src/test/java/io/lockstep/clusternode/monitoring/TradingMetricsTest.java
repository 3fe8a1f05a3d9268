package io.lockstep.clusternode.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.headline.TradingStatus;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TradingMetricsTest {
    private final TestEngine engine = new TestEngine((_, _, _, _) -> {});

    private List<String> samples() {
        return lines(EngineSample.of(engine.state()));
    }

    /** As {@code name[label values] value}. */
    private static List<String> lines(List<MetricFamilySamples> families) {
        return families.stream()
                .flatMap(family -> family.samples.stream())
                .map(sample -> sample.name + sample.labelValues + " " + sample.value)
                .toList();
    }

    @Test
    void shouldExportTradingStatesWithTheirCauses() {
        engine.balance(1000);
        engine.balance(1500);
        engine.trading(Scope.SHARD, TradingState.ACTIVE);
        assertThat(samples())
                .contains(
                        "lockstep_trading_state[everything, ACTIVE] 1.0",
                        "lockstep_trading_state[BTCUSDT.spot#0, ACTIVE] 0.0",
                        "lockstep_trading_state[BTCUSDT.spot#0, HALTED] 1.0",
                        "lockstep_trading_restriction[BTCUSDT.spot#0, HALTED, DIFFERENCE] 1.0",
                        "lockstep_pending_approvals[] 1.0");

        engine.approve();

        assertThat(samples())
                .contains("lockstep_trading_state[BTCUSDT.spot#0, HALTED] 0.0")
                .noneMatch(line -> line.startsWith("lockstep_trading_restriction"));
    }

    @Test
    void shouldExportPositionsPnlAndLimitUseInBaseUnits() {
        engine.limit(RiskLimit.DAILY_LOSS_UNITS, 50 * TestEngine.UNIT);
        engine.limit(RiskLimit.GROSS_EXPOSURE_UNITS, 2_000 * TestEngine.UNIT);
        engine.advance(TestEngine.SECOND_NS);
        engine.buy();
        engine.fill(1, TestEngine.UNIT / 2, "USDT");
        engine.quote(97, 99);
        engine.advance(TestEngine.SECOND_NS / 4);

        assertThat(samples())
                .contains(
                        "lockstep_position[BTCUSDT.spot#0, BTC] 10.0",
                        "lockstep_pnl[everything] -20.5",
                        "lockstep_shard_pnl[BTCUSDT.spot#0, USDT, unrealised] -20.0",
                        "lockstep_shard_pnl[BTCUSDT.spot#0, USDT, fees] -0.5",
                        "lockstep_limit[everything, DAILY_LOSS_UNITS] 50.0",
                        "lockstep_limit_used[everything, DAILY_LOSS_UNITS] 20.5",
                        "lockstep_limit_used[everything, GROSS_EXPOSURE_UNITS] 980.0",
                        "lockstep_limit_used[BTCUSDT.spot#0, MAX_POSITION_LOTS] 10.0",
                        "lockstep_limit[BTCUSDT.spot#0, PRICE_COLLAR_PPM] 0.05",
                        "lockstep_limit[BTCUSDT.spot#0, WINDOW_NS] 1.0",
                        "lockstep_market_data_age_seconds[BTCUSDT.spot] 0.25");
    }

    @Test
    void shouldExportTheWarningOfAShardWithoutAStrategy() {
        engine.buy();
        engine.fill(1, 0, "USDT");
        assertThat(samples()).noneMatch(line -> line.startsWith("lockstep_shard_warning"));

        engine.define(InstrumentStatus.CLOSED);

        assertThat(samples()).contains("lockstep_shard_warning[BTCUSDT.spot#0, CLOSED] 1.0");
    }

    @Test
    void shouldOmitAValueThatLacksAPrice() {
        engine.limit(RiskLimit.GROSS_EXPOSURE_UNITS, 2_000 * TestEngine.UNIT);
        engine.buy();
        engine.fill(1, 0, "");
        engine.advance(61 * TestEngine.SECOND_NS);

        assertThat(samples())
                .contains("lockstep_limit[everything, GROSS_EXPOSURE_UNITS] 2000.0")
                .noneMatch(line -> line.startsWith("lockstep_limit_used[everything"));
    }

    @Test
    void shouldExportDoubtsLeasesAndStrategiesOfEqualName() {
        engine.buy();
        engine.loseGateway();
        engine.startFaultyStrategy(1, "twin");
        engine.startFaultyStrategy(2, "twin");

        assertThat(samples())
                .doesNotHaveDuplicates()
                .contains(
                        "lockstep_orders_in_doubt[BTCUSDT.spot#0] 1.0",
                        "lockstep_account_leased[0] 0.0",
                        "lockstep_strategy_state[twin, FAULTED] 1.0",
                        "lockstep_strategy_state[twin (2), FAULTED] 1.0");
    }

    @Test
    @Timeout(60)
    void shouldGiveEachScrapeANewSampleFromTheEnginesThread() {
        final TradingMetrics metrics = new TradingMetrics(Duration.ofMinutes(1));
        assertThat(scrape(metrics)).contains("lockstep_trading_state[everything, HALTED] 0.0");

        engine.trading(Scope.TOTAL, TradingState.HALTED);

        assertThat(scrape(metrics)).contains("lockstep_trading_state[everything, HALTED] 1.0");
    }

    private List<String> scrape(TradingMetrics metrics) {
        final CompletableFuture<List<MetricFamilySamples>> scrape = CompletableFuture.supplyAsync(metrics::collect);
        while (!scrape.isDone()) {
            metrics.serve(engine.state());
            Thread.onSpinWait();
        }
        return lines(scrape.join());
    }

    @Test
    void shouldServeThePreviousSampleWhileTheEngineIsBusy() {
        final TradingMetrics metrics = new TradingMetrics(Duration.ZERO);
        assertThat(metrics.collect()).isEmpty();
        metrics.serve(engine.state());
        engine.trading(Scope.TOTAL, TradingState.HALTED);

        assertThat(lines(metrics.collect())).contains("lockstep_trading_state[everything, HALTED] 0.0");
    }

    @Test
    void shouldExportALiveAccountOnOtherPricesAsReducing() {
        engine.goLive(MarketOrigin.SYNTHETIC);

        assertThat(samples())
                .contains(
                        "lockstep_account_environment[0, LIVE] 1.0",
                        "lockstep_market_data_origin[BTCUSDT.spot, SYNTHETIC] 1.0",
                        "lockstep_trading_state[BTCUSDT.spot#0, REDUCING] 1.0",
                        "lockstep_trading_restriction[BTCUSDT.spot#0, REDUCING, PRICES_NOT_LIVE] 1.0");
    }

    @Test
    void shouldMarkALiquidationDistanceAsUnknownWhileThePriceIsStale() {
        final String unknown = "lockstep_liquidation_distance_unknown[BTCUSDT.usdm#0] 1.0";
        final TestEngine perpetual = new TestEngine((_, _, _, _) -> {}, InstrumentKind.LINEAR_PERPETUAL);
        perpetual.balance(80);
        perpetual.crossMargin(20);
        perpetual.buy();
        perpetual.fill(1, 0, "USDT");
        assertThat(lines(EngineSample.of(perpetual.state())))
                .anyMatch(line -> line.startsWith("lockstep_margin_needed"))
                .doesNotContain(unknown);

        perpetual.advance(61 * TestEngine.SECOND_NS);
        assertThat(lines(EngineSample.of(perpetual.state()))).contains(unknown);

        perpetual.quote(119, 121);
        assertThat(lines(EngineSample.of(perpetual.state())))
                .noneMatch(line -> line.startsWith("lockstep_margin_needed"))
                .doesNotContain(unknown);
    }

    @Test
    void shouldCarryTheStatusThroughJson() {
        engine.advance(TestEngine.SECOND_NS);
        engine.buy();
        engine.fill(1, TestEngine.UNIT / 2, "USDT");
        engine.trading(Scope.TOTAL, TradingState.HALTED);
        final TradingStatus status = TradingStatus.of(engine.state());

        assertThat(status.positions()).hasSize(1);
        assertThat(status.restrictions())
                .map(TradingStatus.Restriction::text)
                .containsExactly("everything is HALTED (COMMAND)");
        assertThat(StatusJson.read(StatusJson.write(status), TradingStatus.class))
                .contains(status);
    }

    @Test
    void shouldServeNoOldStatusWhileTheEngineIsBusy() {
        final TradingMetrics metrics = new TradingMetrics(Duration.ZERO);
        assertThat(metrics.status()).isEmpty();
        metrics.serve(engine.state());
        assertThat(metrics.status()).isEmpty();
    }

    @Test
    void shouldWarnWhileTheEngineIsAhead() {
        engine.advance(60 * TestEngine.SECOND_NS);
        assertThat(TradingStatus.of(engine.state()).warnings()).isEmpty();
        engine.advance(-60 * TestEngine.SECOND_NS);
        assertThat(TradingStatus.of(engine.state()).warnings())
                .singleElement()
                .asString()
                .contains("The lead is 60 s");
    }
}
