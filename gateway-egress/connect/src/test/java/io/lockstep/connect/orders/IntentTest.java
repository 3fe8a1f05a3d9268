package io.lockstep.connect.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.commands.PlaceOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IntentTest {
    static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
    static final String PLACE = """
        {"intentId":"a-1","action":"place","expiresAt":"2026-01-31T13:00:05+01:00","shard":"BTCUSDT.spot","side":"buy","quantity":0.10}""";

    static Intent parse(byte[] json) throws InvalidIntentException {
        return Intent.parse(json, NOW, Duration.ofHours(1));
    }

    @Test
    void shouldKeepEveryDigitAndTheZone() throws InvalidIntentException {
        final Intent intent = parse(PLACE.getBytes(UTF_8));
        assertThat(intent.id()).isEqualTo("a-1");
        assertThat(intent.expiresAt()).isEqualTo(NOW.plusSeconds(5));
        assertThat(((PlaceOrder) intent.command()).quantity()).isEqualTo("0.10");
    }

    /** Logs contain these digests: another function would let a new version execute an old intent again. */
    @Test
    void shouldDeriveTheWriterIdFromSha256() {
        assertThat(Intent.writerId("abc")).isEqualTo(0xba7816bf8f01cfeaL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "intentId":"a-1", |                | intentId: this field is required
        a-1               | a 1            | intentId must have 1 to 128
        place             | halt           | action must be one of
        +01:00            |                | expiresAt must be an ISO 8601 time with a zone
        +01:00            | Z              | expiresAt must be at most 60 min ahead
        "quantity"        | "qty"          | quantity: this field is required
        "side"            | "prize":1,"side" | prize: unknown field
        "side"            | "shard":1,"side" | duplicate field
        place             | cancel         | order: this field is required
        """)
    void shouldNameWhatIsMalformed(String original, @Nullable String replacement, String message) {
        final String json = PLACE.replace(original, Objects.requireNonNullElse(replacement, ""));
        assertThatThrownBy(() -> parse(json.getBytes(UTF_8)))
                .isInstanceOf(InvalidIntentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldRejectARecordWithoutAValue() {
        assertThatThrownBy(() -> Intent.parse(null, NOW, Duration.ofHours(1))).hasMessageContaining("has no value");
    }

    /** Any other exception would block the topic. */
    @Test
    void shouldParseOrRejectRandomlyDamagedRecords() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int run = 0; run < 5_000; run++) {
            final byte[] json = PLACE.getBytes(UTF_8);
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                json[random.nextInt(json.length)] = (byte) random.nextInt(256);
            }
            assertParsedOrRejected(json);
        }
    }

    static void assertParsedOrRejected(byte[] json) {
        try {
            assertThat(parse(json).expiresAt()).isBeforeOrEqualTo(NOW.plusSeconds(3_600));
        } catch (InvalidIntentException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    @Test
    void shouldNotTakeANullPriceForAMarketOrder() throws InvalidIntentException {
        for (final String field : List.of("price", "stop", "takeProfit", "trailingDistance")) {
            assertThatThrownBy(() -> placeWith("'" + field + "': null"))
                    .hasMessageContaining("type is required if " + field);
        }
        assertThat(placeWith("'price': null, 'type': 'MARKET'").price()).isNull();
        assertThat(placeWith("'price': 5, 'stop': null").price()).isEqualTo("5");
    }

    private static PlaceOrder placeWith(String fields) throws InvalidIntentException {
        final String json =
                "{'intentId': 'a', 'expiresAt': '1970-01-01T00:00:05Z', 'action': 'place', 'shard': 0, 'side': 'BUY', 'quantity': 1, "
                        + fields + "}";
        return (PlaceOrder) Intent.parse(json.replace('\'', '"').getBytes(UTF_8), Instant.EPOCH, Duration.ofHours(1))
                .command();
    }
}
