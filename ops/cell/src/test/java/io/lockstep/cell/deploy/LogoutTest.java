package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogoutTest {
    @Test
    void shouldLetAnOrdinaryUserLingerOnce(@TempDir Path root) throws IOException {
        final Logout logout = new Logout(root);
        final Path data = Files.createDirectory(root.resolve("data"));
        assertThat(logout.deletesSharedMemory(data)).as("without systemd").isFalse();
        Files.createDirectories(root.resolve("run/systemd/system"));
        if (Files.getAttribute(data, "unix:uid").equals(0)) {
            assertThat(logout.deletesSharedMemory(data)).as("for root").isFalse();
            Files.setAttribute(data, "unix:uid", 1_000);
        }
        final List<List<String>> commands = new ArrayList<>();
        final Shell loginctl = command -> {
            commands.add(command);
            Files.createDirectories(root.resolve("var/lib/systemd/linger").resolve(command.getLast()));
            return new Shell.Result(0, "");
        };

        logout.protect(data, loginctl, _ -> {});
        logout.protect(data, loginctl, _ -> {});

        final boolean isSystemUser = (int) Files.getAttribute(data, "unix:uid") < 1_000;
        assertThat(commands)
                .isEqualTo(
                        isSystemUser
                                ? List.of()
                                : List.of(List.of(
                                        "loginctl",
                                        "enable-linger",
                                        Files.getOwner(data).getName())));
    }
}
