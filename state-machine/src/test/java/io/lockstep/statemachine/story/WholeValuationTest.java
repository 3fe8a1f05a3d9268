package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A loss limit trips if, and only if, that loss happened. Strategy 1 holds 10 coins on spot (0) against a perpetual (1), at 10,000. */
final class WholeValuationTest {
    private static final String OPEN = "start 1; fill 1/EA-1 10@10000 trade=1 TAKER; ";
    private static final long USDT = 100_000_000L;

    private final StoryWorld world = new StoryWorld();
    private final List<String> said = new ArrayList<>();
    private boolean restarts;

    @ParameterizedTest
    @CsvSource({"0, 3", "0, 30", "0, 90", "1, 3", "1, 30", "1, 90"})
    void shouldSeeNoLossWhileOneLegIsSilent(int silent, int seconds) {
        open("", "strategy 1");
        restarts = seconds == 30;
        for (int second = 0; second < seconds; second++) {
            tick(prices(1 - silent, second < seconds / 3 ? 9_000 : 11_000));
        }

        // A reconnect and a trade leave the old quote in the book, and the quote comes before the mark.
        tick("feed %d STALE; feed %1$d SYNCED; trade %1$d BUY 1@11000".formatted(silent));
        tick(quote(silent, 11_000));
        tick(quote(silent, 11_000));
        pass(5, 11_000, 11_000);

        assertThat(halts()).isEmpty();
        assertThat(state().scopes().get(Scope.STRATEGY, 1).peakUnits()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 9000", "0, 11000", "1, 9000", "1, 11000"})
    void shouldSeeNoLossWhenOneLegReportsAJumpLate(int early, int price) {
        open("", "strategy 1");
        tick(prices(early, price) + prices(1 - early, 10_000));
        pass(5, price, price);
        assertThat(halts()).isEmpty();
    }

    @Test
    void shouldSeeNoLossWhenBothLegsAreSilentAndReturnInTurn() {
        open("", "strategy 1");
        run("time +1s; " + prices(0, 9_500) + "time +100s");
        for (int second = 0; second < 10; second++) {
            tick(prices(1, 12_000));
        }
        pass(5, 12_000, 12_000);
        assertThat(halts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10000, 10101, true", "9899, 10000, true", "10000, 10100, false", "9900, 10000, false"})
    void shouldTripWhenTheBasisReallyMoves(int spot, int perpetual, boolean trips) {
        open("", "strategy 1");
        pass(3, spot, perpetual);
        assertThat(halts()).hasSize(trips ? 2 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "shard 1, 11000, 1",
        "account 1, 11000, 1",
        "account 0, 11000, 0",
        "account 0, 9000, 1",
        "shard 1, 9000, 0"
    })
    void shouldJudgeAScopeWithOneLegByThatLegsTrueLoss(String scope, int price, int halts) {
        open();
        limit(scope);
        for (int second = 0; second < 7; second++) {
            tick(prices(0, price));
        }
        assertThat(halts()).hasSize(halts);
    }

    @Test
    void shouldNotChargeALegWithItsPartnersOwnMove() {
        open();
        limit("account 0");
        pass(5, 10_000, 9_000);
        assertThat(halts()).isEmpty();
    }

    @Test
    void shouldSeeTheLossOfAnotherOwnerOnTheSilentShard() {
        open();
        run("submit 1 SELL 10@10000; fill 3/EA-1 10@10000 trade=2 SELL shard=1");
        List.of("", "strategy 1", "strategy operators").forEach(this::limit);
        for (int second = 0; second < 7; second++) {
            tick(prices(0, 11_000));
        }
        assertThat(halts()).hasSize(2);
        assertThat(state().scopes().get(Scope.STRATEGY, 1).state()).isEqualTo(TradingState.ACTIVE);
        assertThat(profit(Scope.STRATEGY, 1)).isZero();
        assertThat(profit(Scope.TOTAL, 0)).isEqualTo(-10_000 * USDT);
    }

    @Test
    void shouldNotBeginABasisWithTheLastPriceOfAFailedFeed() {
        run("pair manual | targetLots=0 slices=1 makerForNs=0ms; time +1s; " + prices(0, 10_000) + prices(1, 10_000));
        run("submit 1 BUY 10@10000; fill 1/EA-1 10@10000 trade=1 shard=1; feed 1 STALE; time +1s");
        tick(prices(0, 11_000));
        run("start 1; set 1 targetLots 10");
        limit("strategy operators");
        for (int second = 0; second < 7; second++) {
            tick(prices(0, 10_000));
        }

        assertThat(state().books().find(1).reportedTicks()).isEqualTo(10_000);
        assertThat(halts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 10050", "0, 9950", "1, 10050", "1, 9950"})
    void shouldBeginABasisWithTheFillOfALegThatHasMissedAMove(int live, int price) {
        run("pair manual | targetLots=10 slices=1 makerForNs=0ms; time +1s; " + prices(0, 10_000) + prices(1, 10_000));
        run("time +100ms; " + prices(live, price) + "start 1");
        run("fill 1/EA-1 10@" + price + " trade=1 TAKER; time +10ms; " + prices(live, price));
        run("fill 2/EA-1 10@" + price + " trade=1 TAKER SELL shard=1");
        for (int second = 0; second < 7; second++) {
            tick(prices(live, price));
        }

        assertThat(said).noneMatch(line -> line.startsWith("anomaly"));
        assertThat(state().books().find(1 - live).reportedTicks()).isEqualTo(price);
    }

    @Test
    void shouldKeepTheBasisWhenTheFeedsFailInTurn() {
        open();
        pass(2, 10_000, 10_000);
        run(prices(1, 9_900) + prices(0, 10_000) + "time +1s");
        tick(prices(1, 9_900));
        tick(prices(1, 9_900));
        run("time +3s");
        for (int second = 0; second < 7; second++) {
            tick(prices(0, 10_300));
        }

        assertThat(state().books().find(1).reportedTicks()).isEqualTo(10_300);
    }

    @Test
    void shouldValueALegWhosePartnerIsSilentTooByAThirdLeg() {
        open();
        run("instrument 2 OKX_SPOT BTCUSDT; shard 2 2 2; limits 2; feed 2 SYNCED; lease 2 7; renew 0 1 0; lease 1 7; "
                + quote(2, 10_000));
        run("strategy 2 manual 2 1; set 2 targetLots 10; set 2 slices 1; set 2 makerForNs 0; start 2");
        run("fill 3/EA-1 10@10000 trade=3 TAKER shard=2; fill 4/EA-1 10@10000 trade=4 TAKER SELL shard=1");
        assertThat(state().shards().get(1).position().lots()).isEqualTo(-20);
        limit("");
        for (int second = 0; second < 10; second++) {
            tick(prices(0, 11_000));
        }
        assertThat(halts()).isEmpty();
        assertThat(state().books().find(2).reportedTicks()).isEqualTo(11_000);
    }

    @Test
    void shouldValueAMultipleOfTheCoin() {
        run(
                "world; instrument 1 BINANCE_USDM 1000BTCUSDT quantityExponent=-3; shard 1 1 1; limits 1; feed 1 SYNCED; lease 1 7");
        run(quote(0, 10_000) + prices(1, 10_000_000));
        run("strategy 1 manual 0 1; set 1 targetLots 10; set 1 slices 1; set 1 makerForNs 0; " + OPEN);
        run("fill 2/EA-1 10@10000000 trade=1 TAKER SELL shard=1");
        limit("");
        for (int second = 0; second < 10; second++) {
            tick(prices(0, 9_000));
        }
        assertThat(halts()).isEmpty();
        assertThat(state().books().find(1).reportedTicks()).isEqualTo(9_000_000);
    }

    @Test
    void shouldStartTheDayAtTheWholeValue() {
        open("");
        run("time +%dms".formatted(86_400_000 - state().clock().nowNs() / 1_000_000 % 86_400_000 - 2_500));
        pass(1, 10_000, 10_000);
        run(prices(0, 11_000) + "time +1s; time +1s");
        pass(5, 11_000, 11_000);
        assertThat(state().scopes().get(Scope.TOTAL, 0).dayStartUnits()).isZero();
        assertThat(halts()).isEmpty();
    }

    @Test
    void shouldValueByThePartnerOnceTheLevelIsRaised() {
        run("begun-at-level 10");
        open("");
        run("member 0 11; raise 11");
        restarts = true;
        for (int second = 0; second < 10; second++) {
            tick(prices(0, 9_000));
        }
        assertThat(halts()).isEmpty();
    }

    /** The coin jumps at random. The legs report it in any order, up to 0.9 s late, and fall silent for up to two minutes. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldSeeNoLossInAnyOrderOfReports(long seed) {
        open("", "strategy 1");
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] silentUntil = new int[2];
        int price = 10_000;
        for (int step = 0; step < 4_000; step++) {
            final int before = price;
            price = step % 20 == 0 ? random.nextInt(9_000, 11_000) : price;
            run("time +300ms");
            for (int leg = 0; leg < 2; leg++) {
                if (random.nextInt(200) == 0) {
                    silentUntil[leg] = step + random.nextInt(400);
                } else if (step >= silentUntil[leg] && random.nextBoolean()) {
                    run(prices(leg, random.nextBoolean() ? before : price));
                }
            }
        }
        assertThat(halts()).isEmpty();
    }

    private void open(String... limitedScopes) {
        run("pair manual | targetLots=10 slices=1 makerForNs=0ms; time +1s; " + prices(0, 10_000) + prices(1, 10_000));
        run(OPEN + "fill 2/EA-1 10@10000 trade=1 TAKER SELL shard=1");
        for (String scope : limitedScopes) {
            limit(scope);
        }
    }

    private void limit(String scope) {
        run("limit DAILY_LOSS_UNITS 1000 %s; limit DRAWDOWN_UNITS 1000 %1$s; time +1s".formatted(scope));
    }

    private static String quote(int instrument, int price) {
        return "quote %d 50@%d 50@%d; ".formatted(instrument, price - 1, price + 1);
    }

    private static String prices(int instrument, int price) {
        return quote(instrument, price) + (instrument == 1 ? "mark 1 " + price + "; " : "");
    }

    private void pass(int seconds, int spot, int perpetual) {
        for (int second = 0; second < seconds; second++) {
            tick(prices(0, spot) + prices(1, perpetual));
        }
    }

    private void tick(String lines) {
        run(lines + "; time +1s");
    }

    private void run(String lines) {
        for (String line : lines.split(";")) {
            if (!line.isBlank()) {
                said.addAll(world.run(line.strip()));
                if (restarts) {
                    world.run("restart");
                }
            }
        }
    }

    private List<String> halts() {
        return said.stream().filter(line -> line.contains("HALTED")).toList();
    }

    private long profit(Scope kind, int id) {
        return new LimitUse(state()).profitUnits(state().scopes().get(kind, id));
    }

    private EngineState state() {
        return world.host().state();
    }
}
