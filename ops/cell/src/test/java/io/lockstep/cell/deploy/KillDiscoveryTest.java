package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.process.deployment.RunningDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cells {@code kill} and {@code close} connect to. Every connection is recorded and refused. */
final class KillDiscoveryTest {
    @TempDir
    private Path directory;

    private final List<List<String>> connections = new CopyOnWriteArrayList<>();

    private Path announce(int pid, Path file) throws IOException {
        RunningDeployment.write(file, Files.createDirectory(directory.resolve("lockstep-" + pid + "-deployment")));
        return file;
    }

    private Cli command(String... arguments) {
        connections.clear();
        return Cli.run(
                new CommandMain(
                        config -> {
                            connections.add(config.cluster().members());
                            throw new IOException("refused");
                        },
                        List.of(directory)),
                arguments);
    }

    @Test
    void shouldFindTheOnlyDeploymentWhateverItsFileContains() throws IOException {
        final Path file = announce(1, Cli.init(directory.resolve("a")).file());
        final List<String> members =
                OperatorConfig.load(file, List.of()).cluster().members();
        final String valid = Files.readString(file);
        for (final String text : List.of(valid, valid + "cell {", valid + "operator.typo = 1", "")) {
            Files.writeString(file, text);
            command("kill").expect(1);
            assertThat(connections).containsExactly(members);
            command("close", "--shard", "0").expect(1);
            assertThat(connections).containsExactly(members);
        }
        Files.delete(file);
        command("--config", file.toString(), "kill").expect(1);
        assertThat(connections).containsExactly(members);
    }

    @Test
    void shouldNotChooseBetweenDeployments() throws IOException {
        final Path first = announce(1, Cli.init(directory.resolve("a")).file());
        final Path second = announce(2, Cli.init(directory.resolve("b")).file());

        assertThat(command("kill").expect(2))
                .contains("TRADING MAY CONTINUE", "kill --config " + first, "kill --config " + second);
        assertThat(connections).isEmpty();
    }

    @Test
    void shouldReachAllCellsOfABrokenFile() throws IOException {
        // These ports are never opened, and no other test's gateway has them.
        Cli.run(new InitMain(), directory.toString(), "--cells", "a,b", "--base-port", "1100")
                .expect(0);
        Files.writeString(announce(1, directory.resolve("lockstep.conf")), "{");

        command("kill").expect(1);
        assertThat(connections).hasSize(2).doesNotHaveDuplicates();
        assertThat(command("kill", "--account", "0").expect(2)).contains("[a, b] with --cell-name");
        command("--cell-name", "b", "kill", "--account", "0").expect(1);
        assertThat(connections).hasSize(1);
    }
}
