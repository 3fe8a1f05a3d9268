package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell is a stand-in for ssh, so no test connects to an address. */
final class SurvivorTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void init() {
        Cli.run(new InitMain(), directory.toString(), "--wireguard", "--hosts=198.51.100.1,198.51.100.2,198.51.100.3")
                .expect(0);
    }

    private void rejoinAs(int machine, int exitCode, String output) throws IOException {
        new Survivor("one", _ -> new Shell.Result(exitCode, output))
                .requireMissing(
                        machine,
                        Deployment.load(directory.resolve("lockstep.conf")).all(ProcessKind.MEMBER));
    }

    @Test
    void shouldAdmitOnlyTheMissingMachine() {
        assertThatCode(() -> rejoinAs(3, 0, "Welcome\nmissing 3\n")).doesNotThrowAnyException();
        assertThatThrownBy(() -> rejoinAs(2, 0, "missing 3\n"))
                .hasMessageContainingAll(
                        "machine 2 (10.77.0.2 in the tunnel) is running", "missing one is machine 3 (10.77.0.3)");
        assertThatThrownBy(() -> rejoinAs(2, 0, "")).hasMessageContaining("No machine is missing");
    }

    @Test
    void shouldAdmitNoMachineWithoutAnAnswer() {
        assertThatThrownBy(() -> rejoinAs(3, 255, "Connection refused"))
                .hasMessageContainingAll("cannot ask one", "Connection refused");
        assertThatThrownBy(() -> rejoinAs(3, 0, "missing 1\nmissing 2\nmissing 3\n"))
                .hasMessageContaining("no member responds");
    }
}
