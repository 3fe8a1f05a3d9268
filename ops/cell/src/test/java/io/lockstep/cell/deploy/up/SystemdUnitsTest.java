package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemdUnitsTest {
    @TempDir
    private Path directory;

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
        assertThat(commands).hasSize(2).first().isEqualTo("systemctl daemon-reload");
        assertThat(commands.getLast()).startsWith("systemctl enable --now lockstep-member-0.service");
    }
}
