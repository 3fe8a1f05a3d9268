package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.story.StoryWorld;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The perpetuals of shards 2 and 3 are at 100, and share a wallet of 1,000 USDT. */
final class MarginsTest {
    private static final long USDT = 100_000_000;

    private final StoryWorld world = new StoryWorld();

    @BeforeEach
    void defineShards() {
        run("three-markets", "instrument 3 BINANCE_USDM BNBUSDT", "shard 3 1 3", "limits 3");
        run("feed 3 SYNCED", "quote 3 50@99 50@101", "venue-margin 2 CROSS 10 value 0:0:0");
    }

    private void run(String... lines) {
        List.of(lines).forEach(world::run);
    }

    private Margins margins() {
        return new Margins(world.host().state());
    }

    private Shard shard() {
        return world.host().state().shards().get(2);
    }

    @Test
    void shouldAddUnrealisedProfitToEquityAndOrdersToMargin() {
        run("fill 0/EA-0 20@90 trade=1 shard=2", "submit 2 BUY 5@98");
        assertThat(margins().equityUnits(shard())).isEqualTo(1_200 * USDT);
        assertThat(margins().initialUnits(shard(), Side.BUY, 5)).isEqualTo(300 * USDT);
        assertThat(margins().initialUnits(shard(), Side.SELL, 5)).isEqualTo(250 * USDT);
        assertThat(margins().initialUnits(shard(), Side.SELL, 60)).isEqualTo(400 * USDT);
    }

    /** The other position locks 1,200 / 2 if isolated. If cross, it has lost 200 and must keep 100. */
    @ParameterizedTest
    @CsvSource({"ISOLATED, 80", "CROSS, 65"})
    void shouldLeaveCollateralToOtherPositions(MarginMode mode, long ticks) {
        run("venue-margin 3 " + mode + " 2 value 0:100000:0");
        run("fill 0/EA-0 10@120 trade=1 shard=3", "fill 0/EA-0 20@100 trade=2 shard=2");
        assertThat(margins().liquidationTicks(shard())).isEqualTo(ticks);
        assertThat(margins().liquidationDistanceAfterPpm(shard(), Side.BUY, 0)).isEqualTo((100 - ticks) * 10_000);
    }

    /** It holds 10 from 80. A reversal starts anew at 100, and under cross margin it keeps the profit of 200. */
    @ParameterizedTest
    @CsvSource({
        "ISOLATED, BUY, 10, 190000",
        "ISOLATED, SELL, 30, 100000",
        "CROSS, BUY, 10, 600000",
        "CROSS, SELL, 50, 300000"
    })
    void shouldMeasureTheDistanceAfterAnOrder(MarginMode mode, Side side, long lots, long ppm) {
        run("venue-margin 2 " + mode + " 10 value 0:0:0", "fill 0/EA-0 10@80 trade=1 shard=2");
        assertThat(margins().liquidationDistanceAfterPpm(shard(), side, lots)).isEqualTo(ppm);
    }

    /** At that price, the equity is 25% of the position's value, less the deduction of 100. */
    @ParameterizedTest
    @CsvSource({"BUY, 60, 400000", "SELL, 124, 240000"})
    void shouldLiquidateAtTheMaintenanceMargin(Side side, long ticks, long ppm) {
        run("venue-margin 2 CROSS 10 value 0:50000:0 500:250000:100", "fill 0/EA-0 20@100 trade=1 shard=2 " + side);
        assertThat(margins().maintenanceUnits(shard())).isEqualTo(400 * USDT);
        assertThat(margins().liquidationTicks(shard())).isEqualTo(ticks);
        assertThat(margins().liquidationDistancePpm(shard())).isEqualTo(ppm);
    }

    @Test
    void shouldNeverLiquidateAFullyPaidPosition() {
        assertThat(margins().liquidationDistancePpm(shard())).isEqualTo(Long.MAX_VALUE);
        run("fill 0/EA-0 10@100 trade=1 shard=2");
        assertThat(margins().liquidationDistancePpm(shard())).isEqualTo(Long.MAX_VALUE);
        assertThat(margins().liquidationTicks(shard())).isZero();
    }

    @Test
    void shouldHaveNoDistanceWithoutCollateral() {
        run("fill 0/EA-0 10@100 trade=1 shard=2 SELL", "funding 2 77 -2000");
        assertThat(margins().liquidationDistancePpm(shard())).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fill 0/EA-0 1@100 trade=1 shard=3", "submit 3 BUY 1@98", "submit 3 SELL 1@102"})
    void shouldNeedTheLeverageOfEveryShardInUse(String use) {
        assertThat(margins().isKnown(shard())).isTrue();
        run(use);
        assertThat(margins().isKnown(shard())).isFalse();
    }

    @Test
    void shouldNeedAFreshPrice() {
        run("fill 0/EA-0 20@100 trade=1 shard=2", "time +61s");
        assertThat(List.of(
                        margins().equityUnits(shard()),
                        margins().initialUnits(shard(), Side.BUY, 1),
                        margins().maintenanceUnits(shard()),
                        margins().liquidationDistancePpm(shard()),
                        margins().liquidationDistanceAfterPpm(shard(), Side.BUY, 1)))
                .containsOnly(Money.OVERFLOW);
    }
}
