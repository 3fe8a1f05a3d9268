package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.gatewayingress.command.AppliedDeployment;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.AppliedCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Replaces an outdated deployment file and its includes with those of the last {@code apply}. */
final class AppliedRestore {
    private static final String KEPT = ".before-rejoin";

    private AppliedRestore() {}

    /** The section {@code deployment} stays: addresses change without an {@code apply}, and these have just reached the members. */
    static void restore(Path file, AppliedCopy applied, Consumer<String> lines) throws IOException {
        if (applied.checksum().equals(AppliedDeployment.checksum(file))) {
            return;
        }
        final SettingsFile before = SettingsFile.read(file);
        for (final Map.Entry<String, String> each : applied.files().entrySet()) {
            if (each.getKey().matches("[\\w.-]+\\.conf") && !file.endsWith(each.getKey())) {
                replace(file, each.getKey(), each.getValue(), lines);
            }
        }
        final String name = String.valueOf(file.getFileName());
        replace(file, name, applied.files().getOrDefault(name, Files.readString(file)), lines);
        if (!Objects.equals(
                before.checksums().get(Deployment.SECTION),
                SettingsFile.read(file).checksums().get(Deployment.SECTION))) {
            final String section = before.content()
                    .getValue(Deployment.SECTION)
                    .render(ConfigRenderOptions.concise().setFormatted(true));
            DeploymentEdit.replace(
                    file,
                    new DeploymentEdit(file)
                            .set(Deployment.SECTION, section.strip())
                            .text());
        }
        if (!applied.checksum().equals(AppliedDeployment.checksum(file))) {
            lines.accept("warning: " + file + " differs from the last apply, on " + applied.machine()
                    + ". Restore the files that it includes from your backup before the next apply");
        }
    }

    private static void replace(Path deploymentFile, String name, String text, Consumer<String> lines)
            throws IOException {
        final Path file = deploymentFile.resolveSibling(name);
        if (Files.notExists(file)) {
            DeploymentEdit.copyWith(deploymentFile, name, text);
        } else if (!Files.readString(file).equals(text)) {
            DeploymentEdit.copyWith(file, name + KEPT, Files.readString(file));
            DeploymentEdit.replace(file, text);
            lines.accept("restored " + name + " from the last apply. The previous file is " + name + KEPT);
        }
    }
}
