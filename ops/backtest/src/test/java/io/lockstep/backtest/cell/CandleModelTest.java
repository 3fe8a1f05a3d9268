package io.lockstep.backtest.cell;

import static io.lockstep.statemachine.engine.order.Side.BUY;
import static io.lockstep.statemachine.engine.order.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Strategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of ops/docs/research/backtest-model.md, by example. */
@Tag("slow")
final class CandleModelTest {
    private static final String FLAT = "100 100 100 100";
    private static final long MINUTE_MS = 60_000;
    private static final long MS = 1_000_000;

    private final List<String> fills = new ArrayList<>();

    @TempDir
    private Path folder;

    private CandleRun run;

    @BeforeEach
    void createRun() {
        run = new CandleRun(folder);
    }

    private Result play(Consumer<Script> atFirstBar) throws IOException {
        fills.clear();
        return run.play(context -> new Script(context, fills, atFirstBar));
    }

    /** Enters at 100, with the stop 2 away and the target 4 away. */
    private static Consumer<Script> bracket(Side side) {
        return s ->
                s.order(side, 1).market().stopAt(s.ticks(100 - 2 * side.sign())).takeAt(s.ticks(100 + 4 * side.sign()));
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100 105 97 104, SELL 98.0, 1",
        "BUY, 100 105 97 97, SELL 98.0, 1",
        "BUY, 100 101 98 101, SELL 98.0, 0",
        "BUY, 100 105 99 100, SELL 104.0, 0",
        "BUY, 95 105 94 100, SELL 95.0, 0",
        "BUY, 106 107 90 91, SELL 104.0, 0",
        "SELL, 100 103 95 96, BUY 102.0, 1",
        "SELL, 100 103 95 103, BUY 102.0, 1",
        "SELL, 100 102 99 99, BUY 102.0, 0",
        "SELL, 100 101 95 100, BUY 96.0, 0",
        "SELL, 105 106 95 100, BUY 105.0, 0",
        "SELL, 94 110 93 109, BUY 96.0, 0"
    })
    void shouldExitABracketConservatively(Side side, String candle, String exit, int ambiguous) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle, FLAT);
        for (final long latencyMs : new long[] {0, 3, 2_000}) {
            run.latencyNs = latencyMs * MS;

            final Result result = play(bracket(side));

            assertThat(fills).containsExactly(side + " 100.0 in hour 1", exit + " in hour 1");
            assertThat(run.cell().ambiguousCandles()).isEqualTo(ambiguous);
            assertThat(result.notes())
                    .filteredOn(note -> note.startsWith("ambiguous candles: 1"))
                    .hasSize(ambiguous);
        }
    }

    @Test
    void shouldStopOnSpotToo() throws IOException {
        run = new CandleRun(Files.createDirectory(folder.resolve("spot"))).hourly("XYZUSDT", FLAT, "100 105 97 104");

        play(bracket(BUY));

        assertThat(run.cell().engine().shards().get(0).instrument().kind().isSpot())
                .isTrue();
        assertThat(fills).endsWith("SELL 98.0 in hour 1");
    }

    @ParameterizedTest
    @CsvSource({"BUY, 100 104 99 100", "SELL, 100 101 96 100"})
    void shouldNotFillALimitOrderThatIsOnlyTouched(Side side, String candle) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle, FLAT);

        play(bracket(side));

        assertThat(fills).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(TriggerBy.class)
    void shouldShowTheSamePathToEveryKindOfTrigger(TriggerBy by) throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 101 90 101");

        play(s -> {
            s.order(BUY, 1).market();
            s.order(SELL, 1).stop(s.ticks(97)).terms().trigger(by, s.ticks(97), 0);
        });

        assertThat(fills).endsWith("SELL 97.0 in hour 1");
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100 107 99 100, SELL 101.6",
        "BUY, 100 110 94 110, SELL 95.0",
        "BUY, 100 107 99 102, SELL 101.6",
        "BUY, 100 107 99 103, BUY 100.0",
        "SELL, 100 101 94 98.5, BUY 98.7",
        "SELL, 100 101 94 100, BUY 98.7",
        "SELL, 100 106 90 90, BUY 105.0"
    })
    void shouldTrailAlongThePath(Side side, String candle, String exit) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle);

        play(s -> {
            s.order(side, 1).market();
            s.order(side.opposite(), 1).terms().type(OrderType.TRAILING_STOP, 0).trigger(TriggerBy.LAST, 0, 50_000);
        });

        assertThat(fills).endsWith(exit + " in hour 1");
    }

    @Test
    void shouldFillAtTheOpenAfterAGapInTheData() throws IOException {
        run.hourly("XYZUSDT", FLAT, FLAT, "", "", "", "", "", "90 105 89 100");

        play(bracket(BUY));

        assertThat(fills).endsWith("SELL 90.0 in hour 7");
    }

    @Test
    void shouldNotTradeAtTheLastCloseDuringAGap() throws IOException {
        run.hourly("XYZUSDT", FLAT, FLAT, "", "", "110 111 109 110");

        run.play(context -> new Script(context, fills, s -> s.context.schedule(150 * MINUTE_MS * MS, 0)) {
            @Override
            public void onTimer(int tag) {
                order(BUY, 1).market();
            }
        });

        assertThat(fills).containsExactly("BUY 110.0 in hour 4");
    }

    /** The high may have come before the entry, so only the close can reach the target. */
    @ParameterizedTest
    @CsvSource({"100 105 98 100, ''", "100 105 98 103, SELL 102.0 in hour 1", "100 105 96 103, SELL 97.0 in hour 1"})
    void shouldBeCautiousInTheCandleOfALimitEntry(String candle, String exit) throws IOException {
        run.hourly("XYZUSDT", FLAT, candle);

        play(s -> s.order(BUY, 1).limit(s.ticks(99)).stopAt(s.ticks(97)).takeAt(s.ticks(102)));

        assertThat(String.join("", fills)).isEqualTo("BUY 99.0 in hour 1" + exit);
    }

    @Test
    void shouldExposeAnAdditionToTheLowThatMayHaveFollowedIt() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 105 97 105");

        play(s -> {
            s.order(BUY, 1).market();
            s.order(BUY, 1).stop(s.ticks(102)).stopAt(s.ticks(99));
        });

        assertThat(fills).containsExactly("BUY 100.0 in hour 1", "BUY 102.0 in hour 1", "SELL 99.0 in hour 1");
    }

    @Test
    void shouldHonourAStopThatIsPlacedOnAFill() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 105 95 105");

        play(s -> {
            s.order(BUY, 1).limit(s.ticks(99));
            s.atNextFill(_ -> s.order(SELL, 1).stop(s.ticks(97)));
        });

        assertThat(fills).containsExactly("BUY 99.0 in hour 1", "SELL 97.0 in hour 1");
    }

    @Test
    void shouldExecuteAReactionToAFillAtTheClose() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 105 95 104", FLAT);

        play(s -> {
            s.order(BUY, 1).limit(s.ticks(99));
            s.atNextFill(_ -> s.order(BUY, 50).market());
        });

        assertThat(fills).containsExactly("BUY 99.0 in hour 1", "BUY 104.0 in hour 2");
    }

    /** The half hours show that the target came first; the second hour has no finer data. */
    @Test
    void shouldLetFinerDataDecide() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 105 97 100", FLAT);
        run.candles(
                "XYZUSDT-30m.csv",
                CandleRun.START_MS + CandleRun.HOUR_MS,
                30 * MINUTE_MS,
                List.of("100 105 100 101", "101 101 97 100"));

        play(bracket(BUY));

        assertThat(fills).endsWith("SELL 104.0 in hour 1");
        assertThat(run.cell().ambiguousCandles()).isZero();
    }

    @Test
    void shouldLetTradesDecide() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 105 97 100", FLAT);
        Files.writeString(folder.resolve("XYZUSDT-trades.csv"), """
            time,price,quantity
            2024-01-01 01:10,105,5
            2024-01-01 01:20,97,5
            2024-01-01 01:50,100,5
            """);

        play(bracket(BUY));

        assertThat(fills).endsWith("SELL 104.0 in hour 1");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 50})
    void shouldNotLoseAnExtremeThatIncompleteFinerDataLacks(long firstMinute) throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 101 97 100", FLAT);
        final long startMs = CandleRun.START_MS + CandleRun.HOUR_MS + firstMinute * MINUTE_MS;
        run.candles("XYZUSDT-1m.csv", startMs, MINUTE_MS, Collections.nCopies(10, FLAT));

        play(bracket(BUY));

        assertThat(fills).endsWith("SELL 98.0 in hour 1");
    }

    private List<String> bars(String length, boolean isOfQuotes) throws IOException {
        final List<String> seen = new ArrayList<>();
        run.play(context -> {
            final var lengthNs = context.parameter("barNs", length);
            final Bars declared =
                    isOfQuotes ? context.quoteBars(context.shard(), lengthNs) : context.bars(context.shard(), lengthNs);
            return new Script(context, fills, _ -> {}) {
                @Override
                public void onBar(Bars bar) {
                    final Shard on = bar.shard();
                    if (bar == declared) {
                        seen.add(String.join(
                                " ",
                                price(on, bar.openTicks()),
                                price(on, bar.highTicks()),
                                price(on, bar.lowTicks()),
                                price(on, bar.closeTicks()),
                                "bid " + price(on, on.book().bidTicks())));
                    }
                }
            };
        });
        return seen;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBuildBarsFromTheFirstCandleAndShowTheirCloseInTheBook(boolean isOfQuotes) throws IOException {
        run.hourly("XYZUSDT", "100 103 99 102", "102 106 101 105", "105 105 90 91", "91 95 91 94");

        assertThat(bars("1 h", isOfQuotes))
                .hasSize(4)
                .startsWith("100.0 103.0 99.0 102.0 bid 102.0", "102.0 106.0 101.0 105.0 bid 105.0");
        assertThat(bars("2 h", isOfQuotes))
                .containsExactly("100.0 106.0 99.0 105.0 bid 105.0", "105.0 105.0 90.0 94.0 bid 94.0");
    }

    @Test
    void shouldBuildBarsFromTheFirstCandleOfTheTestedPeriod() throws IOException {
        run.hourly("XYZUSDT", FLAT, "102 106 101 105", "105 105 90 91", FLAT);
        final long fromNs = (CandleRun.START_MS + CandleRun.HOUR_MS) * MS;
        run.span = new Backtest.Span(fromNs, fromNs + 2 * CandleRun.HOUR_MS * MS + 1);

        assertThat(bars("1 h", false))
                .containsExactly("102.0 106.0 101.0 105.0 bid 105.0", "105.0 105.0 90.0 91.0 bid 91.0");
    }

    /** Whichever file is read first, and although funding is due before the first candle has closed. */
    @Test
    void shouldCloseACandleBeforeOtherEventsOfThatInstant() throws IOException {
        run.hourly("XYZUSDT", "100 103 99 102", "102 106 101 105");
        Files.writeString(
                folder.resolve("XYZUSDT-0funding.csv"),
                "time,funding_rate\n2024-01-01 00:30,0.0001\n2024-01-01 02:00,0.0001\n");

        assertThat(bars("1 h", false))
                .containsExactly("100.0 103.0 99.0 102.0 bid 102.0", "102.0 106.0 101.0 105.0 bid 105.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5 min", "59 min", "90 min"})
    void shouldRejectBarsThatAreNotWholeCandles(String length) throws IOException {
        run.hourly("XYZUSDT", FLAT, FLAT, FLAT);

        assertThatThrownBy(() -> bars(length, false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the candles of XYZUSDT are 1 h long")
                .hasMessageContaining("Use longer bars or finer data");
    }

    /** The first leg's half-hour candle shows a move that the second leg's hourly candle does not show yet. */
    @Test
    void shouldNotFillALegAtAPriceOlderThanTheOtherLegs() throws IOException {
        run.candles(
                "AAAUSDT-30m.csv",
                CandleRun.START_MS,
                30 * MINUTE_MS,
                List.of(FLAT, FLAT, "100 110 100 110", "110 110 110 110"));
        run.hourly("BBBUSDT", FLAT, "100 110 100 110");
        run.isPair = true;
        run.latencyNs = 0;

        run.play(context -> new Script(context, fills, _ -> {}) {
            private boolean hasBought;

            @Override
            public void onQuote(Shard shard) {
                if (!hasBought && shard.book().bidTicks() > ticks(105)) {
                    hasBought = true;
                    context.submit(Objects.requireNonNull(context.otherShard()), BUY, 1)
                            .market();
                }
            }
        });

        assertThat(fills).singleElement().asString().startsWith("BUY 110.0");
    }

    @Test
    void shouldNotFillAtACloseThatIsOlderThanAMarkPrice() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 110 100 110", FLAT);
        Files.writeString(folder.resolve("XYZUSDT-marks.csv"), "time,mark_price\n2024-01-01 01:30,109\n");

        run.play(context -> new Script(context, fills, _ -> {}) {
            @Override
            public void onMark(Shard shard) {
                order(BUY, 1).market();
            }
        });

        assertThat(fills).singleElement().asString().startsWith("BUY 110.0");
    }

    @ParameterizedTest
    @CsvSource({"BUY, 103", "SELL, 97"})
    void shouldNotFillAtAQuoteThatIsOlderThanATrade(Side side, int price) throws IOException {
        Files.writeString(folder.resolve("XYZUSDT-quotes.csv"), """
            time,bid_price,ask_price
            2024-01-01 00:00:00,100,100.01
            2024-01-01 00:00:01,100,100.01
            2024-01-01 00:00:03,100,100.01
            """);
        Files.writeString(
                folder.resolve("XYZUSDT-trades.csv"), "time,price,quantity\n2024-01-01 00:00:02," + price + ",1\n");
        run.latencyNs = 0;

        run.play(context -> new Script(context, fills, _ -> {}) {
            @Override
            public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
                order(side, 1).market();
            }
        });

        assertThat(fills).containsExactly(side + " " + price + ".0 in hour 0");
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100 100 70 100, 1",
        "BUY, 60 100 60 100, 1",
        "BUY, 100 100 81 100, 0",
        "SELL, 100 130 100 100, 1",
        "SELL, 150 150 100 100, 1",
        "SELL, 100 119 100 100, 0"
    })
    void shouldLiquidateWithinACandle(Side side, String candle, int liquidations) throws IOException {
        run.hourly("XYZUSDT", FLAT, FLAT, candle, FLAT);

        final Result result = play(s -> s.order(side, 490).market());

        assertThat(run.cell().liquidations()).isEqualTo(liquidations);
        assertThat(result.notes())
                .filteredOn(note -> note.startsWith("liquidations: 1"))
                .hasSize(liquidations);
        assertThat(result.money().profitUnits() / CandleRun.UNIT)
                .isBetween(liquidations == 0 ? -10L : -10_000L, liquidations == 0 ? 0L : -9_700L);
    }

    @Test
    void shouldPreferAStopThatLiesBeforeTheLiquidationPrice() throws IOException {
        run.hourly("XYZUSDT", FLAT, "100 100 50 100");

        play(s -> s.order(BUY, 490).market().stopAt(s.ticks(85)));

        assertThat(fills).endsWith("SELL 85.0 in hour 1");
        assertThat(run.cell().liquidations()).isZero();
    }

    @Test
    void shouldRefuseMoreLeverageThanTheVenueAllows() throws IOException {
        run.hourly("XYZUSDT", FLAT, FLAT);

        play(s -> s.order(BUY, 2_100).market());

        assertThat(fills).isEmpty();
        assertThat(run.cell().engine().shards().get(0).isMarginReported()).isTrue();
        assertThat(run.cell().engine().shards().get(0).leverage()).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLiquidateOnTicksWithoutMarkPrices(boolean areQuotes) throws IOException {
        final StringBuilder rows =
                new StringBuilder(areQuotes ? "time,bid_price,ask_price\n" : "time,price,quantity\n");
        for (int second = 0; second < 80; second++) {
            final int price = second < 10 ? 100 : 75 + Math.abs(35 - second);
            rows.append(CandleRun.START_MS + 1_000L * second).append(',').append(price);
            rows.append(areQuotes ? "," + price + ".01\n" : ",1001\n");
        }
        Files.writeString(folder.resolve(areQuotes ? "XYZUSDT-quotes.csv" : "XYZUSDT-trades.csv"), rows);

        final Result result = run.play(context -> new Strategy() {
            @Override
            public void onStart() {
                context.buy(context.lotsWorth(
                                49_000 * CandleRun.UNIT, context.shard().book().askTicks()))
                        .market();
            }
        });

        assertThat(run.cell().liquidations()).isEqualTo(1);
        assertThat(result.money().profitUnits() / CandleRun.UNIT).isBetween(-10_000L, -9_700L);
    }
}
