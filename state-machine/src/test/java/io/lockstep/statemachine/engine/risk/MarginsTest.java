package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.headline.MarginNeed;
import io.lockstep.statemachine.headline.ShardWarning;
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

    /** The other position locks 1,200 / 2 if isolated. If cross, it has lost 200 and must keep 100, so 700 are spare for 2,900. */
    @ParameterizedTest
    @CsvSource({"ISOLATED, 80, 200000", "CROSS, 65, 241379"})
    void shouldLeaveCollateralToOtherPositions(MarginMode mode, long ticks, long ppm) {
        run("venue-margin 3 " + mode + " 2 value 0:100000:0");
        run("fill 0/EA-0 10@120 trade=1 shard=3", "fill 0/EA-0 20@100 trade=2 shard=2");
        assertThat(margins().liquidationTicks(shard())).isEqualTo(ticks);
        assertThat(margins().liquidationDistanceAfterPpm(shard(), Side.BUY, 0)).isEqualTo(ppm);
    }

    /** A position that gains on the account's fatal move keeps its own distance, and so does one that the others offset. */
    @ParameterizedTest
    @CsvSource({
        "20 BUY, 30 BUY, 200000, true",
        "20 SELL, 30 SELL, 200000, true",
        "20 BUY, 80 SELL, 500000, false",
        "80 SELL, 20 BUY, 120000, false"
    })
    void shouldUseTheMoveAtWhichTheAccountFails(String own, String other, long ppm, boolean isOfAccount) {
        run("venue-margin 3 CROSS 10 value 0:0:0");
        run("fill 0/EA-0 " + own.replace(" ", "@100 trade=1 shard=2 "));
        run("fill 0/EA-0 " + other.replace(" ", "@100 trade=2 shard=3 "));
        assertThat(margins().knownDistancePpm(shard())).isEqualTo(ppm);
        assertThat(margins().failsWithAccount(shard())).isEqualTo(isOfAccount);
    }

    @Test
    void shouldWarnOfUnhedgedPositionsThatFailTogether() {
        run("venue-margin 3 CROSS 10 value 0:0:0", "fill 0/EA-0 60@100 trade=1 shard=2");
        assertThat(new ShardWarning.Finder(world.host().state()).of(shard())).isEmpty();

        run("fill 0/EA-0 65@100 trade=2 shard=3");
        assertThat(new ShardWarning.Finder(world.host().state()).of(shard()))
                .containsExactly(ShardWarning.NEAR_LIQUIDATION);
        assertThat(MarginNeed.of(world.host().state(), shard()).text())
                .isEqualTo(
                        "It is 8.0% away if the account's coins move together, and account 1 needs 875 USDT more margin.");

        run("transfer 1 78 875 USDT");
        assertThat(margins().knownDistancePpm(shard())).isEqualTo(150_000);
    }

    /** Two inverse contracts of 1,000 USD each are worth 20 BTC, and 5 BTC cover their growth to 25 or their fall to 15. */
    @ParameterizedTest
    @CsvSource({"BUY, 200000", "SELL, 333333"})
    void shouldMoveInverseContractsByTheirReciprocal(Side side, long ppm) {
        for (int id = 4; id <= 5; id++) {
            run("instrument %d BINANCE_USDM BTCUSD%1$d INVERSE_PERPETUAL".formatted(id));
            run("shard %d 2 %1$d".formatted(id), "feed %d SYNCED".formatted(id), "mark %d 100".formatted(id));
        }
        run("lease 2 7", "balance 2 BTC 5");
        for (int id = 4; id <= 5; id++) {
            run("venue-margin %d CROSS 10 value 0:0:0".formatted(id));
            run("fill 0/EA-0 1000@100 trade=%d shard=%1$d %s".formatted(id, side));
        }
        final Shard inverse = world.host().state().shards().get(4);
        assertThat(margins().knownDistancePpm(inverse)).isEqualTo(ppm);
        assertThat(margins().accountShortfallUnits(inverse, ppm)).isBetween(-1_000L, 0L);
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
