package io.lockstep.cell.deploy.up;

import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.deploy.trading.PairSelector;
import io.lockstep.cli.LockstepMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The command lines that start a deployment's processes. */
public record Launcher(Deployment deployment) {
    /** The launcher script, so that a restart runs the version that is installed then. Without one, as in an IDE, this JVM's build. */
    public static List<String> lockstep(List<String> arguments) {
        final String home = System.getProperty("lockstep.home", "");
        if (home.isEmpty()) {
            return ChildProcess.command("-Xmx512m", LockstepMain.class.getName(), arguments);
        }
        final Path packaged = Path.of(home, "bin", "lockstep");
        final Path script = Files.exists(packaged) ? packaged : Path.of(home, "lockstep");
        return Stream.concat(Stream.of(script.toString()), arguments.stream()).toList();
    }

    List<String> of(DeployedProcess process) {
        return lockstep(
                startsAsShared(process)
                        ? List.of(
                                Deployment.SHARED, "--config", deployment.file().toString())
                        : deployment.arguments(process));
    }

    /** The command {@code feed} lacks the classes of the pair lists. Outside a compact deployment, such a feed keeps its name. */
    boolean startsAsShared(DeployedProcess process) {
        return deployment.isShared(process) || PairSelector.runsWith(deployment, process);
    }

    /** One process for each JVM of this machine. The first of the shared ones stands for all. */
    List<DeployedProcess> services() {
        final Set<String> seen = new HashSet<>();
        return deployment.local().stream()
                .filter(process -> seen.add(deployment.serviceOf(process)))
                .toList();
    }

    String nameOf(DeployedProcess process) {
        return deployment.isShared(process) ? Deployment.SHARED : deployment.qualifiedName(process);
    }

    /** Variables for the launcher script. */
    Map<String, String> environment() {
        return deployment.isCompact() ? Map.of("LOCKSTEP_COMPACT", "1") : Map.of();
    }

    public List<String> restart(DeployedProcess process) {
        return lockstep(List.of("process", "--config", deployment.file().toString(), "restart", process.name()));
    }

    List<String> applyIfNew() {
        return lockstep(List.of("command", "--config", deployment.file().toString(), "apply", "--if-new"));
    }

    /** Relative paths in the processes' own sections start here. */
    Path workingDirectory() {
        return Objects.requireNonNull(deployment.file().getParent());
    }
}
