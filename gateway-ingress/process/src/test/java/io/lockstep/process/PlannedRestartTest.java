package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlannedRestartTest {
    @Test
    void shouldApplyOnceAndExpire(@TempDir Path directory) throws IOException {
        final PlannedRestart restart = new PlannedRestart(directory);
        Files.createDirectory(restart.marker());
        assertThat(restart.consume()).isTrue();
        assertThat(restart.consume()).isFalse();

        Files.setLastModifiedTime(
                Files.createDirectory(restart.marker()),
                FileTime.from(Instant.now().minusSeconds(121)));
        assertThat(restart.consume()).isFalse();
    }
}
