package io.lockstep.gatewayegress.venue.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WireSecretsTest {
    private static final String NAMES = "(signature|apiKey|listenKey|passphrase|sign)";
    private static final String KEY = "0123456789abcdef";
    private static final List<String> PIECES = List.of(
            "\"signature\":\"",
            "\"apiKey\" : \"",
            "\"passphrase\":",
            "listenKey=",
            "sign",
            "\"",
            "\\",
            "&",
            "=",
            "\n",
            KEY,
            KEY.substring(0, 8),
            "x$1");

    private final WireSecrets secrets = new WireSecrets(KEY);

    @Test
    void shouldHideKeyAndSignatureOfAnOrder() {
        assertThat(secrets.hide("{\"apiKey\":\"k\",\"side\":\"BUY\",\"signature\":\"a\\\"b\"}"))
                .isEqualTo("{\"apiKey\":\"hidden\",\"side\":\"BUY\",\"signature\":\"hidden\"}");
    }

    @Test
    void shouldHideAKeyWithoutItsName() {
        assertThat(secrets.hide("invalid key " + KEY + KEY)).isEqualTo("invalid key hiddenhidden");
    }

    @Test
    void shouldAgreeWithPlainReplacementOnRandomText() {
        final Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            final StringBuilder built = new StringBuilder("sign ");
            random.ints(random.nextInt(12), 0, PIECES.size()).forEach(piece -> built.append(PIECES.get(piece)));
            final String text = built.toString();
            final String expected = text.replace(KEY, "hidden")
                    .replaceAll("\"" + NAMES + "\"(\\s*:\\s*)\"(?:[^\"\\\\]|\\\\.)*\"?", "\"$1\"$2\"hidden\"")
                    .replaceAll("\\b" + NAMES + "=[^&\\s\"]*", "$1=hidden");
            assertThat(secrets.hide(text)).as(text).isEqualTo(expected);
            assertThat(secrets.hideInBuffer(built).toString()).as(text).isEqualTo(expected);
        }
    }
}
