package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Legs that are not the same coin, and the rest that an exit cannot close. */
final class HedgeLegsTest {
    private static final String PAIR = "pair manual | targetLots=10 slices=1 makerForNs=0ms sliceIntervalNs=0";

    private final StoryWorld world = new StoryWorld();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "strategy 1 manual 0 2; set 1 targetLots 4; start 1; quote 0 50@99 50@101",
                "portfolio 1 bot: 0 2; claim 1; start 1; decide 1 seq=1 at=1000000 | HEDGE_TARGET 0 4 key=2",
                "strategy 1 tick-hedger@1 0 2; start 1; quote 0 50@99 50@101"
            })
    void shouldNotOpenOnAssetsThatOnlyShareAName(String lines) {
        assertThat(run("three-markets; quote 2 50@399 50@401; " + lines)).noneMatch(line -> line.contains(" place "));
        assertThat(position(0).obstacle()).isEqualTo(RejectReason.DIFFERENT_ASSETS);
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains(
                        "BTCUSDT in account 0 trades at 100 USDT per BTC, and BTCUSDT in account 1 at 400 USDT per BTC",
                        "Choose two markets of the same coin");
    }

    @Test
    void shouldCloseAPositionWhosePricesAreFarApart() {
        run(PAIR + "; start 1; fill 1/EA-1 10@101 trade=1 TAKER; fill 2/EA-1 10@99 trade=1 TAKER SELL shard=1");
        run("quote 1 50@59 50@61");
        assertThat(run("set 1 targetLots 20; quote 0 50@99 50@101")).noneMatch(line -> line.contains(" place "));
        assertThat(run("exit 1")).anyMatch(line -> line.contains("place 3/EA-1 BTCUSDT.spot#0 SELL 10"));
        assertThat(run("fill 3/EA-1 10@99 trade=2 SELL"))
                .anyMatch(line -> line.contains("place 4/EA-1 BTCUSDT.usdm#1 BUY 10"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "strategy 1 manual 0 2; set 1 slices 1; set 1 targetLots 5; start 1; quote 0 50@99 50@101",
                "portfolio 1 bot: 0 2; claim 1; start 1; decide 1 seq=1 at=1000000 | HEDGE_TARGET 0 5 key=2, HEDGE_SETTING 0 1@1 key=2"
            })
    void shouldReportARestAndCloseItOnceTheOtherOwnerHasLeft(String start) {
        run("three-markets; instrument 2 BINANCE_USDM BTCUSDT minNotional=250; " + start);
        run("fill 1/EA-1 5@99 trade=1; fill 2/EA-1 5@99 trade=1 TAKER SELL shard=2");
        run("portfolio 2 scripted 2; fill 900/EA-1 8@100 trade=2 shard=2 owner=2; exit 1");
        run("fill 3/EA-1 5@101 trade=2 SELL; fill 4/EA-1 4@101 trade=3 TAKER shard=2; report 4/EA-1 EXPIRED shard=2");
        run("time +500ms; restart");
        assertThat(Objects.requireNonNull(state().strategies().find(1)).isStopped())
                .isTrue();
        assertThat(warnings()).singleElement().asString().contains("has left a rest on BTCUSDT.usdm#1");

        assertThat(run("fill 901/EA-1 8@100 trade=4 SELL shard=2 owner=2; time +1000ms; quote 2 50@99 50@101"))
                .filteredOn(line -> line.contains(" place "))
                .singleElement()
                .asString()
                .contains("BTCUSDT.usdm#1 BUY 1@");
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HEDGE_TARGET 2 -5 key=0, HEDGE_SETTING 2 1@1 key=0",
                "HEDGE_FILLS 2 key=0, SELL_LIMIT 2 5@101 key=1"
            })
    void shouldCloseTheFirstLegsRestAfterAForcedExit(String request) {
        run("three-markets; instrument 2 BINANCE_USDM BTCUSDT minNotional=250; portfolio 1 bot: 2 0; claim 1; start 1");
        run("decide 1 seq=1 at=1000000 | " + request);
        run(
                "fill 1/EA-1 1@101 trade=1 SELL shard=2; portfolio 2 scripted 2; fill 900/EA-1 8@100 trade=2 shard=2 owner=2");
        run("exit 1 FORCE; report 1/EA-1 CANCELLED shard=2; time +500ms; restart");

        assertThat(run("fill 901/EA-1 8@100 trade=4 SELL shard=2 owner=2; time +1000ms; quote 2 50@99 50@101"))
                .anyMatch(line -> line.contains(" place ") && line.contains("BTCUSDT.usdm#1 BUY 1@"));
    }

    @Test
    void shouldCloseTheFirstLegsRestThatBecomesTradableWhileTheSecondLegsIsClosed() {
        run("three-markets; instrument 0 BINANCE_SPOT BTCUSDT minNotional=100");
        run("instrument 2 BINANCE_USDM BTCUSDT minNotional=250; portfolio 1 bot: 0 2; claim 1; start 1");
        run("decide 1 seq=1 at=1000000 | HEDGE_TARGET 0 5 key=2, HEDGE_SETTING 0 1@1 key=2");
        run("fill 1/EA-1 5@99 trade=1; fill 2/EA-1 5@99 trade=1 TAKER SELL shard=2");
        run("portfolio 2 scripted 2; fill 900/EA-1 8@100 trade=2 shard=2 owner=2; exit 1");
        run("fill 3/EA-1 4@101 trade=2 SELL; report 3/EA-1 CANCELLED");
        run("fill 4/EA-1 4@101 trade=3 TAKER shard=2; report 4/EA-1 EXPIRED shard=2; time +500ms; restart");
        assertThat(run("fill 901/EA-1 8@100 trade=4 SELL shard=2 owner=2; time +1000ms; quote 2 50@99 50@101"))
                .anyMatch(line -> line.contains("place 5/EA-1 BTCUSDT.usdm#1 BUY 1@"));

        assertThat(run("quote 0 50@102 50@103; fill 5/EA-1 1@101 trade=5 TAKER shard=2"))
                .anyMatch(line -> line.contains(" place ") && line.contains("BTCUSDT.spot#0 SELL 1@"));
    }

    @Test
    void shouldPlaceTheStopOfARestThatAnotherOwnersFillMakesTradable() {
        run("three-markets; instrument 2 BINANCE_USDM BTCUSDT minNotional=250; portfolio 1 bot: 2 0; claim 1; start 1");
        run("portfolio 2 scripted 2; fill 900/EA-1 8@100 trade=1 shard=2 owner=2");
        run("fill 901/EA-1 1@100 trade=2 SELL shard=2 owner=1; feed 0 STALE");
        run("decide 1 seq=1 at=1000000 | HEDGE_TARGET 2 -5 key=0, stop 2 110");

        assertThat(run("fill 902/EA-1 8@100 trade=3 SELL shard=2 owner=2"))
                .anyMatch(line -> line.contains("WAITING BTCUSDT.usdm#1 BUY 1@"));
    }

    private List<String> run(String lines) {
        return Stream.of(lines.split("; "))
                .flatMap(line -> world.run(line).stream())
                .toList();
    }

    private EngineState state() {
        return world.host().state();
    }

    private HedgedPosition position(int shardId) {
        return Objects.requireNonNull(state().shards().get(shardId).owners().hedge(1));
    }

    private List<String> warnings() {
        return TradingStatus.of(state()).warnings();
    }
}
