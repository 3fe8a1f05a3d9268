package io.lockstep.cell.deploy.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            final Machines machines = new Machines(deployment, client, recorder, restartCommand, false);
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
    void shouldRestartOnlyTheProcessesThatAChangeConcerns() throws IOException {
        final Deployment deployment = Cli.init(directory);

        assertThat(outdatedBy(deployment, "# a comment")).isEmpty();
        assertThat(outdatedBy(deployment, "policy = KEEP, gateway.on-shutdown = ${policy}"))
                .containsExactly("gateway-1", "edge");
        assertThat(outdatedBy(deployment, "policy = CANCEL")).containsExactly("gateway-1", "edge");
        assertThat(outdatedBy(deployment, "cell.btc.max-position = 1"))
                .contains("feed-1")
                .doesNotContain("member-0");
        assertThat(outdatedBy(deployment, "deployment.name = other")).hasSameSizeAs(deployment.processes());
    }

    private static List<String> outdatedBy(Deployment deployment, String line) throws IOException {
        ProcessInfo.startedWith(SettingsFile.read(deployment.file()).checksums());
        final ProcessInfo running = ProcessInfo.now();
        ProcessInfo.startedWith(Map.of());
        Files.writeString(deployment.file(), line + "\n", StandardOpenOption.APPEND);
        return deployment.processes().stream()
                .filter(each -> Machines.isOutdated(deployment, each, running))
                .map(DeployedProcess::name)
                .toList();
    }

    @Test
    void shouldNameTheRemedyIfThereIsNoService() {
        assertThatThrownBy(() -> restartFirst(null, new Shell.Result(5, "Unit not found.")))
                .hasMessageContainingAll("cannot restart member-0", "Unit not found", "--restart-command");
    }

    @Test
    void shouldWarnOfAProcessThatStillRunsAnotherVersion() throws IOException {
        final Deployment deployment = Cli.init(directory);
        final DeployedProcess edge = deployment.processes().stream()
                .filter(each -> each.name().equals("edge"))
                .findFirst()
                .orElseThrow();
        final Path file = Files.createDirectories(deployment.dataDirOf(edge)).resolve(ProcessInfo.EDGE_FILE);
        final ProcessInfo current = ProcessInfo.now();
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            final Machines machines = new Machines(deployment, client, _ -> new Shell.Result(0, ""), null, true);

            Files.writeString(file, StatusJson.write(current));
            assertThat(machines.versionWarnings()).isEmpty();

            Files.writeString(file, StatusJson.write(new ProcessInfo("0.4.0", null, current.instance(), 0, Map.of())));
            assertThat(machines.versionWarnings()).singleElement().asString().contains("edge still runs 0.4.0");
        }
    }

    @Test
    void shouldRestartASharedJvmOnce() throws IOException {
        final Path file =
                Files.writeString(Cli.init(directory).file(), "deployment.compact = true\n", StandardOpenOption.APPEND);
        final Deployment deployment = Deployment.load(file);
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            assertThat(new Machines(deployment, client, _ -> new Shell.Result(0, ""), null, true).units())
                    .filteredOn(Platform.Unit::isOutdated)
                    .extracting(Platform.Unit::name)
                    .contains("member-0", "gateway-1")
                    .doesNotContain("edge", "venue");
        }
    }
}
