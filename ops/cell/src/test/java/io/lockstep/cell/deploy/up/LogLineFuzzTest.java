package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

final class LogLineFuzzTest {
    @FuzzTest
    void shouldKeepTheMessageOfAnyLine(byte[] bytes) {
        final String text = new String(bytes, StandardCharsets.UTF_8);
        final LogLine line = LogLine.parse(text);
        if (line.time() == null || !text.startsWith("{")) {
            assertThat(text).endsWith(line.message());
        }
    }
}
