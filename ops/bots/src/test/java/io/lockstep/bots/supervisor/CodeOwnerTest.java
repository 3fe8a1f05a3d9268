package io.lockstep.bots.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check-month} tests with a real bot under sudo, because the sources of this test may be private to root. */
final class CodeOwnerTest {
    @Test
    void shouldPreferTheDeploymentsOwnerToTheBots(@TempDir Path directory) throws IOException {
        final Path bot = Files.createFile(directory.resolve("bot.py"));
        final Path file = directory.resolve("new/lockstep.conf");
        if (!"root".equals(System.getProperty("user.name"))) {
            assertThat(CodeOwner.of(file, bot)).isEmpty();
            return;
        }

        Files.setAttribute(bot, "unix:uid", 1001);
        assertThat(CodeOwner.of(file, bot)).isEqualTo(OptionalInt.of(1001));
        Files.setAttribute(directory, "unix:uid", 1002);
        assertThat(CodeOwner.of(file, bot)).isEqualTo(OptionalInt.of(1002));
        Files.createDirectory(file.getParent());
        Files.setAttribute(Files.createFile(file), "unix:uid", 1003);
        assertThat(CodeOwner.of(file, bot)).isEqualTo(OptionalInt.of(1003));
    }
}
