package io.lockstep.process.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;

final class OverriddenSettingsFuzzTest {
    @FuzzTest
    void shouldReadAnyText(byte[] bytes) {
        // An include could name any file or URL.
        final String text = new String(bytes, StandardCharsets.UTF_8).replace("include", "x");
        assertThat(OverriddenSettings.in(text, ConfigFactory.parseString("a = 1")))
                .allMatch(line -> line.contains("has no effect"));
    }
}
