package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.why.Latest;
import io.lockstep.codecs.ClientOrderId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WhyQueryTest {
    private static WhyQuery of(String text) {
        return WhyQuery.parse(List.of(text.split(" ", -1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "#17", "order 17", "Order 17/EA-2", "refusal 17", "L-1-0-h-1", "LX1X0XhX2"})
    void shouldKnowAnOrderByAnyOfItsNames(String text) {
        assertThat(of(text))
                .isInstanceOfSatisfying(
                        WhyQuery.OfOrder.class,
                        order -> assertThat(order.orderId()).isEqualTo(17));
    }

    @Test
    void shouldKnowWhatElseCanBeAskedAbout() {
        assertThat(of("fill 601")).isEqualTo(new WhyQuery.OfTrade(601, null));
        assertThat(of("trade BTCUSDT.spot#0 -3")).isEqualTo(new WhyQuery.OfTrade(-3, "btcusdt.spot#0"));
        assertThat(of("position 2")).isEqualTo(new WhyQuery.OfShard("2"));
        assertThat(of("BTCUSDT.spot#0")).isEqualTo(new WhyQuery.OfShard("btcusdt.spot#0"));
        assertThat(of("at 344032")).isEqualTo(new WhyQuery.OfEntry(new LogPoint.Position(344_032)));
        assertThat(of("last refusal")).isEqualTo(new WhyQuery.OfLatest(Latest.Kind.REFUSAL));
        assertThat(of("the slowest order")).isEqualTo(new WhyQuery.OfLatest(Latest.Kind.SLOWEST));
        assertThat(of("at 23:56")).isInstanceOf(WhyQuery.OfEntry.class);
    }

    /** Every name that an attempt can have leads to its order; anything else is refused in words, whatever it is. */
    @Test
    void shouldReadEveryNameAndRefuseTheRest() {
        final Random random = new Random(20_261_217);
        for (int i = 0; i < 5_000; i++) {
            final long orderId = random.nextLong(1L << random.nextInt(1, 62));
            final String name = new ClientOrderId(
                            random.nextInt(1_296), random.nextInt(65_000), orderId, random.nextInt(99))
                    .text();
            assertThat(of(name)).isEqualTo(new WhyQuery.OfOrder(orderId, name));
            final char[] noise = name.toCharArray();
            noise[random.nextInt(noise.length)] = (char) random.nextInt(0x250);
            try {
                assertThat(of(new String(noise))).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageStartingWith("'");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "why", "fill me", "17 18", "99999999999999999999"})
    void shouldSayWhatCanBeAsked(String text) {
        assertThatThrownBy(() -> of(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining("position BTCUSDT.spot#0");
    }
}
