package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the peak and the day's start with the PnL at the venue. Each coin is bought on spot and sold in a
 * perpetual, in either order. The venue executes a hedge as soon as it is sent, but reports the outcome later.
 */
final class UnresolvedHedgesTest {
    private static final long USDT = 100_000_000L;
    private static final int START = 10_000;
    private static final int TARGET_LOTS = 90;
    private static final Pattern PLACE = Pattern.compile("outbox \\d+ place (\\S+) (\\S+) (BUY|SELL) (\\d+)@.*");

    /** The part of a hedge that the venue has not reported yet. */
    private static final class Hedge {
        final String id;
        final int shard;
        final int price;
        int filledLots;
        int unfilledLots;

        Hedge(String id, int shard, int price) {
            this.id = id;
            this.shard = shard;
            this.price = price;
        }
    }

    private final StoryWorld world = new StoryWorld();
    private final List<Hedge> hedges = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(0);

    /** The outcome of the next hedges: 0 unfilled, 100 filled, negative for a random one. */
    private int filledPercent = -1;

    /** 1 if spot is the first leg, and -1 if the perpetual is. */
    private int side = 1;

    private int[] prices = {};
    private int[] netLots = {};
    private String[] entries = {};
    private long cash;
    private long realPeak;
    private int trades;

    static LongStream seeds() {
        return LongStream.range(0, 30);
    }

    @Test
    void shouldCountTheGainsOfAllUnfilledHedges() {
        open(8);
        filledPercent = 0;
        for (int coin = 0; coin < 8; coin++) {
            enter(coin, 10);
        }
        moveAll(10_100);
        moveAll(START);
        reportAll();
        assertThat(total().peakUnits()).isEqualTo(8_000 * USDT);
    }

    @Test
    void shouldCountAGainBesideAnEarlierAndHigherOneInDoubt() {
        open(2);
        filledPercent = 100;
        enter(0, 10);
        moveAll(10_100);
        moveAll(START);
        filledPercent = 0;
        enter(1, 10);
        prices[1] = 10_050;
        review();
        moveAll(START);
        report(hedges.get(1));
        review();
        assertThat(total().peakUnits()).isEqualTo(500 * USDT);
    }

    @ParameterizedTest
    @CsvSource({"9900, 100, 100", "9900, 0, 100", "9900, 100, 0", "10050, 100, 100", "10050, 0, 100", "10050, 100, 0"})
    void shouldMeasureEachHedgeFromItsOwnPrice(int secondPrice, int firstPercent, int secondPercent) {
        open(1);
        filledPercent = firstPercent;
        enter(0, 3);
        moveAll(secondPrice);
        filledPercent = secondPercent;
        enter(0, 7);
        moveAll(10_100);
        moveAll(START);
        reportAll();
        assertThat(total().peakUnits()).isEqualTo(realPeak * USDT);
    }

    @ParameterizedTest
    @CsvSource({"9900, 10000", "9900, 10100", "9900, 9800", "10100, 10000", "10100, 10200", "10100, 9900"})
    void shouldCorrectTheDayStartByEachHedgesOwnPrice(int secondPrice, int startPrice) {
        define(1);
        filledPercent = 100;
        enter(0, 3);
        moveAll(secondPrice);
        enter(0, 7);
        moveAll(startPrice);
        run("limit DAILY_LOSS_UNITS 1000000");
        review();
        reportAll();
        assertThat(total().dayStartUnits()).isZero();
    }

    @Test
    void shouldCountNoPeakIfTheOtherLegIsSoldBeforeTheHedgeIsReported() {
        open(1);
        filledPercent = 100;
        enter(0, 10);
        run("report " + entries[0] + " CANCELLED");
        moveAll(10_100);
        final String sale = world.run("close-trade 0 1 100%").stream()
                .map(PLACE::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow()
                .group(1);
        world.run("fill " + sale + " 10@10100 trade=99 TAKER SELL");
        review();
        assertThat(total().peakUnits()).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverCountMoreThanTheRealPeak(long seed) {
        random = new SplittableRandom(seed);
        side = seed % 2 == 0 ? 1 : -1;
        open(random.nextInt(1, 5));
        for (int step = 0; step < 25; step++) {
            Arrays.setAll(prices, _ -> START + random.nextInt(-100, 100));
            review();
            enter(random.nextInt(prices.length), random.nextInt(1, 4));
            while (!hedges.isEmpty() && random.nextBoolean()) {
                report(hedges.get(random.nextInt(hedges.size())));
            }
        }
        reportAll();
        assertThat(Restores.differences(world.host(), new PortfolioStrategies()))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCountTheRealPeakOfAJointMove(long seed) {
        random = new SplittableRandom(seed);
        side = seed % 2 == 0 ? 1 : -1;
        open(random.nextInt(1, 5));
        for (int step = 0; step < 8; step++) {
            moveAll(START + random.nextInt(-100, 100));
            enter(random.nextInt(prices.length), random.nextInt(1, 10));
        }
        moveAll(START + side * 150);
        for (int step = 0; step < 20 && !hedges.isEmpty(); step++) {
            moveAll(START + random.nextInt(-100, 100));
            report(hedges.get(random.nextInt(hedges.size())));
            run("restart");
        }
        reportAll();
        assertThat(total().peakUnits()).isEqualTo(realPeak * USDT);
    }

    private void open(int coins) {
        define(coins);
        run("limit DRAWDOWN_UNITS 1000000");
        review();
    }

    private void define(int coins) {
        prices = new int[coins];
        netLots = new int[coins];
        entries = new String[coins];
        Arrays.fill(prices, START);
        run("world; instrument 1 BINANCE_USDM BTCUSDT; shard 1 1 1; lease 1 7");
        for (int shard = 2; shard < 2 * coins; shard++) {
            final String venue = shard % 2 == 0 ? "BINANCE_SPOT" : "BINANCE_USDM";
            run("instrument %d %s %cCNUSDT; shard %1$d %d %1$d".formatted(shard, venue, 'B' + shard / 2, shard % 2));
        }
        for (int shard = 0; shard < 2 * coins; shard++) {
            run("limits %d; feed %1$d SYNCED".formatted(shard));
        }
        review();
        for (int coin = 0; coin < coins; coin++) {
            run("strategy %d manual %d %d".formatted(coin + 1, firstShard(coin), firstShard(coin) ^ 1));
            run("set %d targetLots %d; set %1$d slices 1; set %1$d makerForNs 0"
                    .formatted(coin + 1, side * TARGET_LOTS));
            run("set %d giveUpNs 900000000000; set %1$d slippagePpm 20000; start %1$d".formatted(coin + 1));
        }
    }

    private void enter(int coin, int lots) {
        trade(coin, side * lots);
        run(fill(entries[coin], firstShard(coin), lots, prices[coin]));
    }

    private int firstShard(int coin) {
        return 2 * coin + (side > 0 ? 0 : 1);
    }

    private String fill(String id, int shard, int lots, int price) {
        return "fill %s %d@%d trade=%d TAKER %s shard=%d"
                .formatted(id, lots, price, ++trades, shard % 2 == 0 ? "BUY" : "SELL", shard);
    }

    private void trade(int coin, int lots) {
        netLots[coin] += lots;
        cash -= (long) lots * prices[coin];
    }

    private void moveAll(int price) {
        Arrays.fill(prices, price);
        review();
    }

    private void review() {
        long profit = cash;
        for (int coin = 0; coin < prices.length; coin++) {
            profit += (long) netLots[coin] * prices[coin];
        }
        realPeak = Math.max(realPeak, profit);
        for (int shard = 0; shard < 2 * prices.length; shard++) {
            run("quote %d 500@%d 500@%d".formatted(shard, prices[shard / 2] - 1, prices[shard / 2] + 1));
        }
        run("renew 0 1 0; renew 1 1 0; time +1s");
        assertThat(total().peakUnits()).isLessThanOrEqualTo(realPeak * USDT);
    }

    /** Reports a part of the fill, or the end of the order. */
    private void report(Hedge hedge) {
        final int lots = hedge.filledLots == 0 ? 0 : random.nextInt(1, hedge.filledLots + 1);
        hedge.filledLots -= lots;
        if (lots == 0 || hedge.filledLots + hedge.unfilledLots == 0) {
            hedges.remove(hedge);
        }
        run(
                lots == 0
                        ? "report %s CANCELLED shard=%d".formatted(hedge.id, hedge.shard)
                        : fill(hedge.id, hedge.shard, lots, hedge.price));
    }

    private void reportAll() {
        filledPercent = 100;
        while (!hedges.isEmpty()) {
            report(hedges.getFirst());
        }
        review();
    }

    private void run(String lines) {
        for (String line : lines.split("; ")) {
            for (String answer : world.run(line)) {
                assertThat(answer).as(line).doesNotContain("rejected", "anomaly", "HALTED");
                final Matcher place = PLACE.matcher(answer);
                if (place.matches()) {
                    onPlace(place);
                }
            }
        }
    }

    private void onPlace(Matcher place) {
        final String name = place.group(2);
        final int shard = 2 * (name.charAt(0) - 'B') + (name.contains("spot") ? 0 : 1);
        assertThat(place.group(3)).isEqualTo(shard % 2 == 0 ? "BUY" : "SELL");
        if (shard == firstShard(shard / 2)) {
            entries[shard / 2] = place.group(1);
            return;
        }
        final int lots = Integer.parseInt(place.group(4));
        final Hedge hedge = new Hedge(place.group(1), shard, prices[shard / 2]);
        hedge.filledLots = lots * (filledPercent < 0 ? 50 * random.nextInt(3) : filledPercent) / 100;
        hedge.unfilledLots = lots - hedge.filledLots;
        trade(shard / 2, -side * hedge.filledLots);
        hedges.add(hedge);
    }

    private RiskScope total() {
        return world.host().state().scopes().get(Scope.TOTAL, 0);
    }
}
