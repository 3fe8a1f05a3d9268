package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExchangeOptionTest {
    private static PerExchange<String> parse(List<String> texts) {
        return ExchangeOption.parse("--x", texts, PerExchange.all("default"), text -> text);
    }

    @Test
    void shouldPreferTheOptionToTheDeclarationAndTheOwnValueToTheCommonOne() {
        final Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            final List<String> typed = some(random, "typed");
            final List<String> declared = some(random, "declared");
            final PerExchange<String> values =
                    parse(ExchangeOption.orDeclared("--x", typed, String.join(" ; ", declared)));
            for (final String name : VenueRegistry.names()) {
                final String expected = Stream.of(
                                name + "=typed " + name, "typed", name + "=declared " + name, "declared")
                        .filter(each -> typed.contains(each) || declared.contains(each))
                        .findFirst()
                        .orElse("default");
                assertThat(values.at(name)).isEqualTo(expected.replace(name + "=", ""));
            }
        }
    }

    private static List<String> some(Random random, String value) {
        final List<String> texts = new ArrayList<>(List.of(value));
        VenueRegistry.names().forEach(name -> texts.add(name + "=" + value + " " + name));
        Collections.shuffle(texts, random);
        return texts.subList(0, random.nextInt(texts.size() + 1));
    }

    @Test
    void shouldRejectUnknownAndRepeatedExchanges() {
        assertThatThrownBy(() -> parse(List.of("okex=1"))).hasMessageContainingAll("--x okex=1", "binance, okx, bybit");
        assertThatThrownBy(() -> parse(List.of("okx=1", "OKX=2"))).hasMessageContaining("two values for okx");
        assertThatThrownBy(() -> parse(List.of("1;2"))).hasMessageContaining("two values");
    }
}
