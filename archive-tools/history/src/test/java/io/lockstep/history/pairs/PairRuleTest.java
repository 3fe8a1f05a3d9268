package io.lockstep.history.pairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PairRuleTest {
    /** Its price alternates between two values each day. */
    private record Coin(Ticker ticker, int days, double swing) implements Candidate {
        @Override
        public List<Bar> bars(long lengthMs, int count) {
            return IntStream.range(0, Math.min(days, count))
                    .mapToObj(i -> new Bar(i, i % 2 == 0 ? 1 : swing, swing, 1, i % 2 == 0 ? swing : 1, 100.0 / days))
                    .toList();
        }
    }

    static final List<Candidate> MARKET = List.of(
            new Coin(new Ticker("NEW", "USDT", 2, 1.9, 2, 0.1, 1, 900), 3, 1.5),
            new Coin(new Ticker("BTC", "USDT", 100, 100, 100.01, 0.01, 101, 800), 500, 1.02),
            new Coin(new Ticker("USDC", "USDT", 1, 1, 1.0001, 0.0001, 1, 700), 400, 1.0001),
            new Coin(new Ticker("BTCUP", "USDT", 5, Double.NaN, Double.NaN, 0.01, 4, 10), 10, 1.2),
            new Coin(new Ticker("ETH", "BTC", 0.05, 0.05, 0.0501, 0.0001, 0.05, 9_999), 500, 1.02));

    private static String select(PairRule rule) throws IOException {
        return rule.select(MARKET, 0).pairs().stream().map(Ticker::base).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
        every 1h → BTC BTCUP NEW USDC
        top 2 by volume → NEW BTC
        top 2 by volume; age >= 10d → BTC
        age >= 10d; top 2 by volume → BTC USDC
        age >= 11d → BTC USDC
        age<=3d → NEW
        bottom all by age → NEW BTCUP USDC BTC
        top 1 by volume 3d → NEW
        volume >= 7e2; volume <= 800 → BTC USDC
        price >= 2; price <= 5 → BTCUP NEW
        Spread <= 0.5 % → BTC USDC
        tick <= 1% → BTC BTCUP USDC
        change <= -0.5% → BTC
        top 1 by change 1d → NEW
        range 3d >= 1%; range <= 0.3 → BTC BTCUP
        volatility 4d >= 0.045; volatility 4d <= 0.046 → BTC
        exclude .*(UP|DOWN)/.*,usdc/.* → BTC NEW
        exclude .{3,4}/USDT → BTCUP
        include USDC/USDT:USDT, B.* # the rest is a comment; first 1 → USDC BTC BTCUP
        top 1 by volume; add BTC/USDT NEW/USDT ETH/BTC → NEW BTC
        top all by volume; skip 1; first 2 → BTC USDC
        """)
    void shouldApplyItsLinesInOrder(String lines, String expected) throws IOException {
        assertThat(select(PairRule.parse("  spot usdt\r\n\n" + lines))).isEqualTo(expected);
    }

    @Test
    void shouldNameTheLineThatDroppedEachPair() throws IOException {
        final PairRule.Selection selection =
                PairRule.parse("spot USDT; top 3 by volume; age >= 5d").select(MARKET, 0);

        assertThat(selection.candidates()).isEqualTo(4);
        assertThat(selection.dropped()).hasToString("{BTCUP/USDT=top 3 by volume, NEW/USDT=age >= 5d}");
    }

    @Test
    void shouldLeaveOutOnlyWhatCandlesLack() throws IOException {
        final PairRule rule = PairRule.parse("spot USDT; spread <= 0; top all by volume; bottom 3 by spread");

        assertThat(rule.linesWithQuotes()).containsExactly("spread <= 0", "bottom 3 by spread");
        assertThat(select(rule.forCandles())).isEqualTo("NEW BTC USDC");
    }

    @Test
    void shouldShuffleByTheSeedAndTheTime() throws IOException {
        final PairRule rule = PairRule.parse("spot USDT; shuffle 7");

        assertThat(rule.select(MARKET.reversed(), 5).pairs())
                .isEqualTo(rule.select(MARKET, 5).pairs())
                .isNotEqualTo(rule.select(MARKET, 1_800_005).pairs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
        top 40 by volume → must begin with its market
        spot USDT; top 0 by volume → "0" must be a whole number of at least 1
        spot USDT; top 5 by marketcap → must be one of [volume, change
        spot USDT; price > 1 → a filter with >= or <=
        spot USDT; spread <= 0,5% → must be a number
        spot USDT; age >= 10 → whole days, such as 10d
        spot USDT; volume 30m >= 1 → hours or days
        spot USDT; price 3d >= 1 → price has no window
        spot USDT; exclude BNBUSDT → write it with a slash
        spot USDT; exclude *UP/USDT → is no regular expression
        spot USDT; include → name at least one pair
        spot USDT; every 0s → at least 10s
        """)
    void shouldNameTheCause(String text, String message) {
        assertThatThrownBy(() -> PairRule.parse(text)).hasMessageContaining(message);
    }

    @Test
    void shouldParseItsOwnTextOrReject() throws IOException {
        final String[] words = ("top bottom by all volume age range spread volatility >= <= 3 0 -1 1e99 5% 2d 9999999h"
                        + " include add skip shuffle every .* ( B.*/USDT # ; ; ; ;")
                .split(" ", -1);
        final SplittableRandom random = new SplittableRandom(1);
        int valid = 0;
        for (int i = 0; i < 20_000; i++) {
            final String text = random.ints(random.nextInt(1, 6), 0, words.length)
                    .mapToObj(word -> words[word])
                    .collect(Collectors.joining(" ", "spot USDT;", ""));
            valid += check(text) ? 1 : 0;
        }
        assertThat(valid).isGreaterThan(500);
    }

    /** Returns whether the text is a rule. */
    static boolean check(String text) throws IOException {
        final PairRule rule;
        try {
            rule = PairRule.parse(text);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("pair list");
            return false;
        }
        assertThat(select(PairRule.parse(rule.toString()))).isEqualTo(select(rule));
        return true;
    }
}
