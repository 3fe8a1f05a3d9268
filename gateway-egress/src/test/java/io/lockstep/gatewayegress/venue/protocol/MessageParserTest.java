package io.lockstep.gatewayegress.venue.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

final class MessageParserTest {
    private static final List<String> MESSAGES = List.of(
            "{}",
            "{\"id\":\"7\",\"status\":200,\"result\":{\"price\":-0.50,\"ok\":true,\"none\":null}}",
            "{\"data\":[{\"s\":\"a\\n€\"},[],[null,1e3]]}",
            "{\"a\":1}{\"b\":2}",
            "[{\"a\":1},{\"a\":2}]",
            "{\"long\":\"" + "x".repeat(3_988) + "\"}{}",
            "{\"long\":\"" + "x".repeat(3_989) + "\"}{}",
            "{\"long\":\"" + "x".repeat(4_096) + "\"}");
    private static final String SYNTAX = "{}[]\",: 0\\";

    private static Object outcome(Callable<List<FlatJson>> parsing) throws Exception {
        try {
            return parsing.call().stream().map(MessageParserTest::content).toList();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static Map<String, String> content(FlatJson json) {
        final Map<String, String> content = new TreeMap<>(Map.of("size of data", "" + json.size("data")));
        json.paths().forEach(path -> content.put(path, json.optional(path)));
        return content;
    }

    @Test
    void shouldReadEachMessageAsANewParserDoes() throws Exception {
        final Random random = new Random(1);
        final MessageParser parser = new MessageParser();
        for (int i = 0; i < 5_000; i++) {
            final StringBuilder message = new StringBuilder(MESSAGES.get(random.nextInt(MESSAGES.size())));
            if (random.nextInt(3) == 0) {
                message.setCharAt(random.nextInt(message.length()), SYNTAX.charAt(random.nextInt(SYNTAX.length())));
            }
            final String text = message.toString();
            final CharSequence received = NettyVenueWire.decode(text.getBytes(StandardCharsets.UTF_8));
            assertThat(outcome(() -> parser.parse(received))).as(text).isEqualTo(outcome(() -> FlatJson.parse(text)));
        }
    }

    @Test
    void shouldRefuseToReadAMessageAfterTheNextOne() throws IOException {
        final MessageParser parser = new MessageParser();
        final FlatJson first = FlatJson.only(parser.parse("{\"n\":1}"));
        final String kept = first.text("n");

        assertThat(FlatJson.only(parser.parse("{\"n\":2}")).text("n")).isEqualTo("2");

        assertThat(kept).isEqualTo("1");
        assertThatIllegalStateException().isThrownBy(() -> first.text("n"));
        assertThatIllegalStateException().isThrownBy(() -> first.number("n"));
    }

    @Test
    void shouldReadMoreThanTheLengthLimitOfOneDocument() throws IOException {
        final MessageParser parser = new MessageParser();
        for (int i = 0; i < 3_000; i++) {
            final String text = "{\"n\":" + i + ",\"padding\":\"" + "x".repeat(3_000) + "\"}";
            assertThat(FlatJson.only(parser.parse(text)).number("n")).isEqualTo(i);
        }
    }
}
