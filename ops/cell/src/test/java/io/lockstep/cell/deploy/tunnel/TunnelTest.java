package io.lockstep.cell.deploy.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TunnelTest {
    private static final List<String> HOSTS = List.of("198.51.100.1", "[2001:db8::2]", "three.example");

    @TempDir
    private Path directory;

    @Test
    void shouldFindPublicAddresses() {
        assertThat(PublicHosts.among(List.of(
                        "127.0.0.2",
                        "10.0.0.1",
                        "172.31.0.1",
                        "192.168.0.1",
                        "100.100.0.1",
                        "[::1]",
                        "[fd00::1]",
                        "203.0.113.1",
                        "[2001:db8::1]")))
                .containsExactly("203.0.113.1", "[2001:db8::1]");
    }

    @Test
    void shouldChangeOnlyTheEndpoints() throws IOException {
        final TunnelFiles files = new TunnelFiles(directory);
        files.create(HOSTS);
        final String before = Files.readString(files.file(1));

        files.setEndpoints(HOSTS.reversed());
        assertThat(List.of(files.endpoint(3), files.endpoint(2), files.endpoint(1)))
                .isEqualTo(HOSTS);
        files.setEndpoints(HOSTS);

        assertThat(files.file(1)).hasContent(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.file(1))))
                .isEqualTo("rw-------");
    }

    @Test
    void shouldStartFromAPrivateCopyInTheSystemDirectory() throws IOException {
        final TunnelFiles files = new TunnelFiles(directory);
        files.create(HOSTS);
        final List<String> commands = new ArrayList<>();
        final Path copy = directory.resolve("etc/lockstep2.conf");

        new LocalTunnel(files, 2).startFromCopy(directory.resolve("etc"), command -> {
            commands.add(String.join(" ", command).replaceFirst("^sudo ", ""));
            return new Shell.Result(0, "");
        });

        assertThat(commands).containsExactly("install -D -m 600 " + files.file(2) + " " + copy, "wg-quick up " + copy);
    }

    @Test
    void shouldStartFromTheOriginalIfTheCopyIsNotPermitted() throws IOException {
        final TunnelFiles files = new TunnelFiles(directory);
        files.create(HOSTS);
        final List<List<String>> commands = new ArrayList<>();

        new LocalTunnel(files, 2).startFromCopy(directory.resolve("etc"), command -> {
            commands.add(command);
            return new Shell.Result(command.contains("install") ? 1 : 0, "");
        });

        assertThat(commands.getLast())
                .containsExactly("wg-quick", "up", files.file(2).toString());
    }

    @Test
    void shouldInstallAServiceButNoAddedCommand() throws IOException {
        final TunnelFiles files = new TunnelFiles(directory);
        files.create(HOSTS);
        final List<String> commands = new ArrayList<>();
        final Shell shell = command -> {
            commands.add(String.join(" ", command));
            return new Shell.Result(0, "");
        };

        new LocalTunnel(files, 2).install(directory, false, shell);
        assertThat(directory.resolve("lockstep2.conf")).hasSameTextualContentAs(files.file(2));
        Files.writeString(files.file(2), "postup=true\n", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> new LocalTunnel(files, 2).install(directory, false, shell))
                .hasMessageContaining("Review it");
        assertThat(commands)
                .containsExactly(
                        "systemctl enable wg-quick@lockstep2.service", "systemctl restart wg-quick@lockstep2.service");
    }
}
