package io.lockstep.cell.account;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.deployment.SettingsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the cell whose shards an account command uses. */
final class CellOption {
    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description = "The cell's file, with overrides of ops/config/cell.conf (default: the deployment file).")
    private @Nullable Path cell;

    CellConfig load(@Nullable Path config) {
        Project.find(config)
                .map(Project::cell)
                .filter(each -> each.environment() == Mode.PAPER)
                .ifPresent(Project::requireOwnPorts);
        return CellConfig.load(file(config), List.of());
    }

    String describe(@Nullable Path config) {
        return Objects.toString(file(config), "none: the default shards of ops/config/cell.conf");
    }

    private @Nullable Path file(@Nullable Path config) {
        return cell == null && config != null && SettingsFile.read(config).isDeployment() ? config : cell;
    }
}
