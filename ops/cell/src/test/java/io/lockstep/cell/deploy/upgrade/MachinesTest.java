package io.lockstep.cell.deploy.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.StatusClient;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands are recorded, and not run. */
final class MachinesTest {
    @TempDir
    private Path directory;

    private final List<String> commands = new ArrayList<>();

    private void restartFirst(@Nullable String restartCommand, Shell.Result result) throws IOException {
        final Deployment deployment = Cli.init(directory);
        final Shell recorder = command -> {
            commands.add(String.join(" ", command));
            return result;
        };
        try (StatusClient client = new StatusClient(deployment)) {
            final Machines machines = new Machines(deployment, client, recorder, restartCommand);
            final Platform.Unit first = machines.units().getFirst();
            machines.restart(first);
            assertThat(machines.isBack(first)).isFalse();
        }
    }

    @Test
    void shouldRestartTheServiceOfAProcess() throws IOException {
        restartFirst(null, new Shell.Result(0, ""));

        assertThat(commands)
                .singleElement()
                .asString()
                .matches("(sudo -n )?systemctl restart lockstep-member-0.service");
    }

    @Test
    void shouldPassHostAndNameToTheUsersCommandAsVariables() throws IOException {
        restartFirst("restart $NAME", new Shell.Result(0, ""));

        assertThat(commands).containsExactly("env HOST=127.0.0.1 NAME=member-0 sh -c restart $NAME");
    }

    @Test
    void shouldNameTheRemedyIfThereIsNoService() {
        assertThatThrownBy(() -> restartFirst(null, new Shell.Result(5, "Unit not found.")))
                .hasMessageContainingAll("cannot restart member-0", "Unit not found", "--restart-command");
    }
}
