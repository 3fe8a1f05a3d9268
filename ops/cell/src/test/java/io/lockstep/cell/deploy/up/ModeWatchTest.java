package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ModeWatchTest {
    @TempDir
    private Path directory;

    private Path write(String mode, int identity) throws IOException {
        return Files.writeString(
                directory.resolve("lockstep.conf"),
                "deployment { mode = %s, cell-identity = \"%016d\" }".formatted(mode, identity));
    }

    @ParameterizedTest
    @CsvSource({
        "paper, live, 2, true",
        "testnet, live, 2, true",
        "paper, live, 1, false",
        "paper, paper, 2, false",
        "live, paper, 2, false",
        "paper, {, 2, false"
    })
    void shouldReplaceACellOnlyAfterGoLive(String before, String after, int identity, boolean isReplaced)
            throws IOException {
        final ModeWatch watch = new ModeWatch(Deployment.load(write(before, 1)));
        write(after, identity);
        assertThat(watch.isReplaced()).isEqualTo(isReplaced);
    }
}
