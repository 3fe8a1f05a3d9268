package io.lockstep.gatewayingress.feed.bybit;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketDataSanity;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Any lines as frames, and any bytes as trading rules: each is used or rejected. */
final class BybitFeedFuzzTest {
    static final List<String> FRAMES = List.of(
            BybitProtocolTest.book("snapshot", 5, "100"),
            BybitProtocolTest.book("delta", 6, "99"),
            BybitProtocolTest.trade("a", 7),
            BybitProtocolTest.TICKER);

    @FuzzTest
    void shouldUseEveryFrameOrDropIt(byte[] input) throws IOException {
        final MarketDataSanity sanity = new MarketDataSanity();
        final BybitProtocol protocol = BybitProtocolTest.connected("BTCUSDT", sanity, _ -> {});
        new String(input, StandardCharsets.ISO_8859_1).lines().forEach(line -> BybitProtocolTest.send(protocol, line));
        assertThat(sanity.isInsideDepth).isFalse();
        assertThat(sanity.trades)
                .isEqualTo(protocol.counters(Venue.BYBIT_LINEAR).trades());
        try {
            assertThat(InstrumentsInfo.load(
                            List.of(new InstrumentKey(0, Venue.BYBIT_LINEAR, "BTCUSDT")), (_, _) -> input))
                    .allMatch(rules -> rules.priceStepTicks() > 0);
        } catch (RulesException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    @Test
    void shouldSurviveSeededDamage() throws IOException {
        final Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            final byte[] input = String.join("\n", FRAMES).getBytes(StandardCharsets.US_ASCII);
            for (int damage = 0; damage < 4; damage++) {
                input[random.nextInt(input.length)] = input[random.nextInt(input.length)];
            }
            shouldUseEveryFrameOrDropIt(input);
        }
    }
}
