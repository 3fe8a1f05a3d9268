package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What authors write, and the whole numbers that the engine counts in. A price step is 0.05 USDT, a quantity's 0.0001 BTC. */
final class UnitsTest {
    private static final String[] MARKET = {
        "world",
        "instrument 1 BINANCE_SPOT ETHUSDT priceExponent=-2 priceStep=5 quantityExponent=-5 quantityStep=10 min=20",
        "shard 1 0 1"
    };
    private static final int MANY = 100_000;

    private static void with(Consumer<StrategyContext> check) {
        final StoryWorld world = new StoryWorld((kind, context) -> {
            check.accept(context);
            return new Strategy() {};
        });
        for (String line : MARKET) {
            world.run(line);
        }
        assertThat(world.run("strategy 1 any 1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "averageNs, 60 s, 60000000000",
        "averageNs, 1.5m, 90000000000",
        "averageNs, 250 ms, 250000000",
        "averageNs, 1 d, 86400000000000",
        "belowBp, 10 bp, 10",
        "belowBp, 0.1 %, 10",
        "belowPpm, 2.5 bp, 250",
        "belowPpm, 40 ppm, 40",
        "sizeLots, 0.01 BTC, 1000",
        "sizeLots, 0.01, 1000",
        "sizeLots, 0.00101, 110", // a whole step
        "sizeLots, 0.00001, 20", // what the instrument allows
        "sizeUnits, 100.5 USDT, 10050000000",
    })
    void shouldBeReadAsPeopleWriteThem(String name, String text, long value) {
        with(context -> assertThat(context.parameter(name, text).get()).isEqualTo(value));
    }

    @ParameterizedTest
    @CsvSource({
        "averageNs, 60, a duration",
        "averageNs, 60 seconds, a duration",
        "averageNs, 0.5 ns, a duration",
        "averageNs, -1 s, a duration",
        "averageNs, 1.2.3 s, a duration",
        "averageNs, . s, a duration",
        "averageNs, 99999999999999999999 s, a duration",
        "averageNs, 300000 d, a duration",
        "belowBp, 0.5 bp, basis points",
        "sizeLots, 1 ETH, an amount of BTC",
        "sizeUnits, 1 BTC, an amount of USDT",
        "length, 20, the name must end with",
    })
    void shouldNameTheExpectedUnit(String name, String text, String expected) {
        with(context -> assertThatThrownBy(() -> context.parameter(name, text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining('"' + text + '"')
                .hasMessageContaining(expected));
    }

    @Test
    void shouldBeExactOrRefused() {
        final Random random = new Random(1);
        final Map<String, Long> times = Map.of("ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L);
        with(context -> {
            int read = 0;
            for (int i = 0; i < MANY; i++) {
                final BigDecimal number = BigDecimal.valueOf(
                        random.nextLong() >>> (1 + random.nextInt(Long.SIZE - 1)), random.nextInt(12));
                final String unit = times.keySet().stream().sorted().toList().get(random.nextInt(times.size()));
                final BigDecimal exact = number.multiply(BigDecimal.valueOf(times.get(unit)));
                final boolean isWhole = exact.stripTrailingZeros().scale() <= 0;
                final String text = number.toPlainString() + " " + unit;
                long value;
                try {
                    value = context.parameter("timeNs", text).get();
                    read++;
                } catch (IllegalArgumentException e) {
                    value = -1;
                }
                if (value != -1 || (isWhole && exact.precision() - exact.scale() < 18)) {
                    assertThat(BigDecimal.valueOf(value)).as(text).isEqualByComparingTo(exact);
                }
            }
            assertThat(read).isGreaterThan(MANY / 4);
        });
    }

    @Test
    void shouldFindPricesAndQuantitiesThatMayBeOrdered() {
        final Random random = new Random(2);
        with(context -> {
            for (int i = 0; i < MANY; i++) {
                final long price = 1 + random.nextLong(100_000_000);
                final long bp = random.nextLong(10_000);
                final BigDecimal away = BigDecimal.valueOf(price * bp).movePointLeft(4);
                final BigDecimal below = BigDecimal.valueOf(price).subtract(away);
                final BigDecimal above = BigDecimal.valueOf(price).add(away);
                assertThat(context.belowBp(price, bp)).isEqualTo(steps(below, RoundingMode.FLOOR));
                assertThat(context.aboveBp(price, bp)).isEqualTo(steps(above, RoundingMode.CEILING));

                final long units = random.nextLong(1_000_000_000_000_000L);
                final long lots = context.lotsWorth(units, price);
                assertThat(lots % 10).isZero();
                assertThat(lots == 0 || lots >= 20).isTrue();
                assertThat(worth(price, lots)).isLessThanOrEqualTo(BigDecimal.valueOf(units));
                assertThat(worth(price, Math.max(20, lots + 10))).isGreaterThan(BigDecimal.valueOf(units));
            }
        });
    }

    private static long steps(BigDecimal ticks, RoundingMode rounding) {
        return 5 * ticks.divide(BigDecimal.valueOf(5), 0, rounding).longValueExact();
    }

    /** A tick is 10^-2 USDT, a lot 10^-5 BTC, a unit 10^-8 USDT. */
    private static BigDecimal worth(long ticks, long lots) {
        return BigDecimal.valueOf(ticks).multiply(BigDecimal.valueOf(lots)).movePointRight(1);
    }
}
