package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemdUnitsTest {
    @TempDir
    private Path directory;

    /** {@code systemd-analyze} only parses the files; it needs no running systemd. */
    @Test
    void shouldWriteUnitsThatSystemdAccepts() throws IOException {
        final Path analyze = Path.of("/usr/bin/systemd-analyze");
        assumeTrue(Files.isExecutable(analyze), "systemd is not installed");
        final Deployment deployment = Cli.init(directory.resolve("100% of a cell"));
        final SystemdUnits units = new SystemdUnits(new Launcher(deployment), "lockstep");
        final List<String> command = new ArrayList<>(List.of(analyze.toString(), "verify", "--man=no"));
        for (final DeployedProcess process : deployment.local()) {
            command.add(
                    Files.writeString(directory.resolve(SystemdUnits.name(deployment, process)), units.text(process))
                            .toString());
        }
        // An unknown or invalid directive is only a warning on standard error.
        command.addAll(0, List.of("sh", "-c", "\"$@\" 2>&1", "sh"));

        assertThat(Shell.withTimeout(Duration.ofMinutes(1)).require(command)).doesNotContain("lockstep-");
    }

    @Test
    void shouldInstallAServiceForEachProcessOfTheMachine() throws IOException {
        final Deployment deployment = Cli.init(directory.resolve("100% of a cell"));
        final Path units = Files.createDirectory(directory.resolve("units"));
        final List<String> commands = new ArrayList<>();
        final Shell recorder = command -> {
            commands.add(String.join(" ", command));
            return new Shell.Result(0, "");
        };

        new SystemdUnits(new Launcher(deployment), Files.getOwner(directory).getName())
                .install(units, recorder, _ -> {});

        assertThat(units.toFile().list()).hasSize(7);
        assertThat(Files.readString(units.resolve("lockstep-gateway-1.service")))
                .contains(" gateway --config \"" + directory + "/100%% of a cell/lockstep.conf\" --id 1\n")
                .containsPattern("After=.* lockstep-member-2.service");
        commands.removeIf(
                command -> command.startsWith("loginctl enable-linger ")); // depends on the user and the machine
        assertThat(commands).hasSize(2).first().isEqualTo("systemctl daemon-reload");
        assertThat(commands.getLast()).startsWith("systemctl enable --now lockstep-member-0.service");
    }

    @Test
    void shouldLeaveTheServicesOfAnotherFolderAlone(@TempDir Path units) throws IOException {
        final Deployment first = Cli.init(units.resolve("first"));
        final Deployment second = Cli.init(units.resolve("second"));
        final DeployedProcess member = first.processes().getFirst();
        Files.writeString(
                Files.createDirectory(units.resolve("multi-user.target.wants"))
                        .resolve(SystemdUnits.name(first, member)),
                new SystemdUnits(new Launcher(first), "trader").text(member));
        SystemdUnits.requireNoOther(first, units);
        assertThatThrownBy(() -> SystemdUnits.requireNoOther(second, units))
                .hasMessageContaining("belongs to the cell in " + units.resolve("first"));
    }
}
