package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeLines;
import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.headline.MarginNeed;
import io.lockstep.statemachine.headline.NetPosition;
import io.lockstep.statemachine.headline.ShardWarning;
import io.lockstep.statemachine.headline.TradingStatus;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HedgeHeadlineTest {
    private static final String FIRST_FILL = "start 1; fill 1/EA-1 10@101 trade=1 TAKER; ";
    private static final String OPEN = FIRST_FILL + "fill 2/EA-1 10@99 trade=1 TAKER SELL shard=1; ";
    private static final String CLOSE =
            "fill 3/EA-1 10@99 trade=2 TAKER SELL; fill 4/EA-1 10@101 trade=2 TAKER shard=1; ";

    private final StoryWorld world = new StoryWorld();

    HedgeHeadlineTest() {
        run(
                "pair manual | targetLots=10 slices=1 makerForNs=0ms giveUpNs=300ms retryNs=200ms cooldownNs=200ms sliceIntervalNs=0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NO_FILL        | stop 1
            SHARD_IN_DOUBT | report 2/EA-1 IN_DOUBT shard=1
            HALTED         | trading HALTED; report 2/EA-1 REJECTED shard=1
            """)
    void shouldNameAnImbalanceAfterItsDeadline(String cause, String lines) {
        run(FIRST_FILL + lines);
        pass(5);
        assertThat(headline().alerts()).isEmpty();
        pass(1);
        assertThat(HedgeProblem.of(state()).getFirst().cause()).isEqualTo(cause);
        assertThat(headline().text()).endsWith("UNHEDGED: +10 BTC");
        assertThat(headline().lines().get(1))
                .startsWith(
                        "The BTC position of manual is unhedged. Its legs add up to +10 BTC. It waits for BTCUSDT.usdm#1: ");
    }

    @Test
    void shouldNameAnImbalanceIfTheBackupIsOlderThanTheStart() {
        run("member 0 10; log-loss; fill 9/EA-1 10@101 trade=1 owner=1");
        assertThat(headline().alerts()).singleElement().asString().contains("+10 BTC", "may have lost records");
    }

    @Test
    void shouldNameTheVenueThatRejectsEverySlice() {
        run("start 1; report 1/EA-1 REJECTED; time +200ms; report 2/EA-1 REJECTED");
        assertThat(HedgeProblem.of(state())).extracting(HedgeProblem::cause).containsExactly("ORDERS_FAIL");
    }

    @Test
    void shouldNotBlameTheVenueWhileASliceRests() {
        run("set 1 makerForNs 60000000000; start 1; report 1/EA-1 REJECTED; time +200ms; report 2/EA-1 REJECTED");
        run("time +200ms; report 3/EA-1 ACCEPTED");
        pass(3);
        assertThat(HedgeProblem.of(state())).isEmpty();
    }

    @Test
    void shouldNameTheLimitThatCancelsARepricedSlice() {
        run("set 1 makerForNs 60000000000; limit ORDERS_PER_WINDOW 3; start 1; report 1/EA-1 REJECTED");
        run("time +200ms; report 2/EA-1 ACCEPTED; time +500ms; quote 0 50@98 50@101");
        run("submit 0 BUY 1@97; report 2/EA-1 CANCELLED");
        assertThat(HedgeProblem.of(state())).extracting(HedgeProblem::cause).containsExactly("ORDER_RATE");
    }

    @Test
    void shouldNameTheLimitThatRejectsEverySliceOfAnExit() {
        run("limit WINDOW_NS 60000000000; limit ORDERS_PER_WINDOW 2; " + OPEN
                + "exit 1; time +200ms; time +100ms; quote 0 50@99 50@101");
        assertThat(HedgeProblem.of(state())).extracting(HedgeProblem::cause).containsExactly("ORDER_RATE");
    }

    @Test
    void shouldNotCallFillHedgingBlockedBeforeItsSpotLegHasCoins() {
        run("portfolio 2 bot: 1 0; claim 2; start 2; decide 2 seq=1 at=1000000 | HEDGE_FILLS 1 key=0");
        assertThat(HedgeFigures.positions(state())).hasSize(1);
        assertThat(HedgeProblem.of(state())).isEmpty();
    }

    @Test
    void shouldNameAnImbalanceAtOnceAfterARestore() {
        run(FIRST_FILL + "member 0 10; log-loss");
        assertThat(headline().alerts()).singleElement().asString().contains("+10 BTC", "may have lost records");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usdm#1: trading is halted | trading HALTED account 1; exit 1
            usdm#1: no gateway        | release 1 1; exit 1 FORCE
            spot#0: the venue rejects | exit 1; report 3/EA-1 REJECTED; time +200ms; report 4/EA-1 REJECTED
            """)
    void shouldNameTheLegThatBlocksAnExit(String expected, String lines) {
        run(OPEN + lines);
        assertThat(headline().alerts()).singleElement().asString().contains("cannot be closed", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usdm#1: its account lacks the funds. Deposit | balance 1 USDT 100; venue-margin 1 ISOLATED 5 value 0:10000:0
            resume --account 1                           | trading HALTED account 1
            minimum                                      | instrument 1 BINANCE_USDM BTCUSDT min=12
            """)
    void shouldNotTradeWithOneLegBlocked(String expected, String lines) {
        run(lines + "; start 1");
        assertThat(headline().canTrade()).isEqualTo(Headline.Verdict.NO);
        assertThat(headline().lines().get(1)).containsOnlyOnce(expected);
    }

    @Test
    void shouldNameAPauseUntilItIsResumed() {
        run("start 1");
        for (int id = 1; id < 15; id += 5) {
            run(
                    ("fill %d/EA-1 10@101 trade=%1$d TAKER; report %d/EA-1 REJECTED shard=1; report %d/EA-1 REJECTED shard=1; time +200ms; "
                                    + "report %d/EA-1 REJECTED shard=1; time +100ms; fill %d/EA-1 10@99 trade=%5$d TAKER SELL")
                            .formatted(id, id + 1, id + 2, id + 3, id + 4));
            pass(1);
        }
        assertThat(HedgeProblem.of(state()).getFirst().kind()).isEqualTo(HedgeProblem.Kind.PAUSED);
        assertThat(headline().lines().get(1)).endsWith("lockstep strategy resume manual");
        run("resume 1");
        assertThat(headline().canTrade()).isEqualTo(Headline.Verdict.YES);
    }

    @Test
    void shouldNameTheMarginThatRestoresASafeDistance() {
        run("balance 1 USDT 300; venue-margin 1 CROSS 5 value 0:10000:0; " + OPEN + "mark 1 110");
        final Shard perpetual = state().shards().get(1);
        assertThat(new ShardWarning.Finder(state()).of(perpetual)).isEmpty();
        run("mark 1 120");
        assertThat(new ShardWarning.Finder(state()).of(perpetual)).containsExactly(ShardWarning.NEAR_LIQUIDATION);
        assertThat(TradingStatus.of(state()).warnings())
                .singleElement()
                .asString()
                .contains("% away, and account 1 needs");
        run("transfer 1 78 " + MarginNeed.of(state(), perpetual).amount().toPlainString() + " USDT");
        assertThat(new Margins(state()).knownDistancePpm(perpetual)).isBetween(140_000L, 160_000L);
    }

    @Test
    void shouldCountTheTimeBeforeAFillWasReported() {
        run(
                "renew 0 1 0 compared=1 bookmark=1; start 1; time +500ms; fill 1/EA-1 10@101 trade=1 TAKER ageMs=400; time +100ms; fill 2/EA-1 10@99 trade=1 TAKER SELL shard=1");
        assertThat(HedgeFigures.of(state()).getFirst().longestUnhedgedSeconds()).isEqualByComparingTo("0.5");
    }

    @Test
    void shouldReportTheFigures() {
        run(
                FIRST_FILL
                        + "time +100ms; fill 2/EA-1 10@98 trade=1 TAKER SELL shard=1; funding 1 77 0.5; quote 1 50@101 50@103; mark 1 102 fundingPpb=100000");
        final HedgeFigures figures = HedgeFigures.of(state()).getFirst();
        assertThat(figures.target()).isEqualByComparingTo("10");
        assertThat(figures.basis()).isEqualByComparingTo("0.02");
        assertThat(figures.unhedgedSeconds()).isEqualByComparingTo("0.1");
        assertThat(figures.slippage()).isEqualByComparingTo("10");
        assertThat(figures.second().coins()).isEqualByComparingTo("-10");
        assertThat(figures.second().funding()).isEqualByComparingTo("0.5");
        assertThat(figures.second().fundingRate()).isEqualByComparingTo("0.0001");
        assertThat(NetPosition.of(state())).containsExactly(new NetPosition("BTC", BigDecimal.ZERO));
    }

    @Test
    void shouldShowALegWithoutQuotesAsAnEstimate() {
        run(OPEN + "time +5s; quote 0 50@89 50@91");
        assertThat(HedgeFigures.of(state()).getFirst().second().estimatedPrice())
                .isNull();

        run("time +1s; quote 0 50@89 50@91");
        assertThat(HedgeFigures.of(state()).getFirst().basis()).isZero();
        assertThat(HedgeLines.of(List.of(), HedgeFigures.of(state())).getLast())
                .endsWith("no quotes: valued at an estimated 90");

        run("time +1s; mark 1 91");
        assertThat(HedgeFigures.of(state()).getFirst().second().estimatedPrice())
                .isEqualByComparingTo("91");

        run("quote 1 50@90 50@92");
        assertThat(HedgeFigures.of(state()).getFirst().second().estimatedPrice())
                .isNull();
    }

    @Test
    void shouldShowTheCooldownAfterAReversal() {
        run("set 1 cooldownNs 3000000000; " + OPEN + "set 1 targetLots -10");
        pass(1);
        assertThat(hedgeLines().getFirst()).contains("target -10").doesNotContain("cooldown");
        run(CLOSE);
        assertCooldownOfThreeSeconds();
    }

    @Test
    void shouldShowTheCooldownAfterALossLimit() {
        run("set 1 cooldownNs 3000000000; limit CLOSE_ON_LOSS 1; limit DRAWDOWN_UNITS 5");
        pass(1);
        run(OPEN);
        pass(1);
        assertThat(hedgeLines().getFirst()).contains("target 0").doesNotContain("cooldown");
        run(CLOSE + "agreed limit DRAWDOWN_UNITS 5000; agreed trading ACTIVE; quote 0 50@99 50@101");
        assertCooldownOfThreeSeconds();
    }

    @Test
    void shouldShowTheCooldownAfterAFailedHedge() {
        run("set 1 cooldownNs 3000000000; " + FIRST_FILL
                + "report 2/EA-1 REJECTED shard=1; report 3/EA-1 REJECTED shard=1");
        run("time +200ms; report 4/EA-1 REJECTED shard=1; time +100ms; fill 5/EA-1 10@99 trade=5 TAKER SELL");
        assertCooldownOfThreeSeconds();
    }

    private void assertCooldownOfThreeSeconds() {
        for (int left = 3; left > 0; left--) {
            assertThat(hedgeLines().getFirst()).contains("waits " + left + " s for its cooldown");
            assertThat(headline().alerts()).isEmpty();
            assertThat(headline().canTrade()).isEqualTo(Headline.Verdict.YES);
            assertThat(state().orders().firstOpen()).isNull();
            pass(1);
        }
        assertThat(hedgeLines().getFirst()).doesNotContain("cooldown");
        assertThat(state().orders().firstOpen()).isNotNull();
    }

    @Test
    void shouldShowNoCooldownThatDelaysNothing() {
        run(OPEN + "set 1 targetLots 0");
        pass(1);
        run(CLOSE);
        assertThat(hedgeLines().getFirst())
                .contains("target 0 BTC, imbalance 0")
                .doesNotContain("cooldown");
    }

    @ParameterizedTest
    @CsvSource({"0, 90, 1, 90, 89", "1, 110, 0, 111, 112"})
    void shouldWarnOfABackstopThatTheEstimateHasPassed(int silent, int stop, int live, int before, int backstop) {
        run("limit BACKSTOP_PPM 20000; limit BACKSTOP_OWNERS 1; " + OPEN + "set-stop " + silent + " 1 " + stop);
        run("report 4/backstop ACCEPTED shard=" + silent + "; release " + silent + " 1; time +6s");
        run("quote %d 50@%d 50@%d".formatted(live, before - 1, before + 1));
        assertThat(hedgeLines().get(1 + silent)).endsWith("estimated " + before);

        run("quote %d 50@%d 50@%d".formatted(live, 2 * backstop - before - 1, 2 * backstop - before + 1));
        assertThat(hedgeLines().get(1 + silent)).contains("Its backstop at " + backstop + " has probably filled");
        assertThat(hedgeLines().get(1 + live)).doesNotContain("backstop");
    }

    @ParameterizedTest
    @CsvSource({"DAILY_LOSS_UNITS 5, lockstep resume", "DRAWDOWN_UNITS 5 account 0, lockstep resume --account 0"})
    void shouldAdviseResumeAfterALossLimit(String limit, String advice) {
        run("limit " + limit);
        pass(1);
        run(OPEN);
        pass(2);
        assertThat(headline().lines().get(1)).endsWith(advice);
    }

    private List<String> hedgeLines() {
        return HedgeLines.of(List.of(), HedgeFigures.of(state()));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            run("time +1000ms; renew 0 1 0; renew 1 1 0; quote 0 50@99 50@101; quote 1 50@99 50@101");
        }
    }

    private void run(String lines) {
        Stream.of(lines.split("; ")).forEach(world::run);
    }

    private EngineState state() {
        return world.host().state();
    }

    private Headline headline() {
        return TradingStatus.of(state()).headline(VenueEnvironment.PAPER, Set.of());
    }
}
