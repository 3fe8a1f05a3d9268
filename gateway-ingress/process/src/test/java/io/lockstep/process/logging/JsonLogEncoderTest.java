package io.lockstep.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class JsonLogEncoderTest {
    @Test
    void shouldKeepAnyTextOnOneLine() throws IOException {
        final LoggingEvent event = new LoggingEvent(
                "",
                new LoggerContext().getLogger("a.B"),
                Level.WARN,
                "venue: {}",
                new IOException("why"),
                new Object[] {"\"x\"\n€"});

        final String line = new String(new JsonLogEncoder().encode(event), StandardCharsets.UTF_8);

        final JsonNode entry = new ObjectMapper().readTree(line);
        assertThat(line).hasLineCount(1).endsWith("\n");
        assertThat(Instant.parse(entry.get("time").asText())).isEqualTo(event.getInstant());
        assertThat(entry.get("level").asText()).isEqualTo("WARN");
        assertThat(entry.get("message").asText()).isEqualTo("venue: \"x\"\n€");
        assertThat(entry.get("exception").asText()).startsWith("java.io.IOException: why");
    }
}
