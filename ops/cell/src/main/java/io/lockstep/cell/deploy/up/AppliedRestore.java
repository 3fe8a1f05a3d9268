package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.gatewayingress.command.AppliedDeployment;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.UsersCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Replaces an outdated deployment file and its includes with those of the last {@code apply}. */
final class AppliedRestore {
    private static final String KEPT = ".before-rejoin";

    private AppliedRestore() {}

    /**
     * Each cell's members keep the whole file, so the latest copy is restored. The sections {@code deployment} stay: addresses change without
     * an {@code apply}, and these have just reached the members.
     *
     * @param copies by the {@link Deployment#file} of each cell
     */
    static void restore(Map<Path, UsersCopy> copies, Consumer<String> lines) throws IOException {
        final Map<Path, AppliedCopy> applied = new LinkedHashMap<>();
        copies.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> each.getValue().version()))
                .forEach(each -> AppliedCopy.in(each.getValue()).ifPresent(copy -> applied.put(each.getKey(), copy)));
        if (applied.entrySet().stream().allMatch(AppliedRestore::isCurrent)) {
            return;
        }
        final Map.Entry<Path, AppliedCopy> latest =
                List.copyOf(applied.entrySet()).getLast();
        final Path file = FirmFile.withoutCell(latest.getKey());
        final SettingsFile before = SettingsFile.read(file);
        final Map<String, String> files = latest.getValue().files();
        final String name = String.valueOf(file.getFileName());
        for (final Map.Entry<String, String> each : files.entrySet()) {
            if (AppliedDeployment.isKeptInclude(each.getKey()) && !each.getKey().equals(name)) {
                replace(file, each.getKey(), each.getValue(), lines);
            }
        }
        replace(file, name, files.getOrDefault(name, Files.readString(file)), lines);
        keep(file, before, List.of(Deployment.SECTION));
        for (final String cell : before.cells()) {
            keep(file, before, List.of(FirmFile.CELLS, cell, Deployment.SECTION));
        }
        applied.entrySet().stream()
                .filter(each -> !isCurrent(each))
                .forEach(each -> lines.accept("warning: " + each.getKey() + " differs from the last apply, on "
                        + each.getValue().machine()
                        + ". Restore it and the files that it includes from your backup before the next apply"));
    }

    private static boolean isCurrent(Map.Entry<Path, AppliedCopy> cell) {
        return cell.getValue().checksum().equals(AppliedDeployment.checksum(cell.getKey()));
    }

    private static void keep(Path file, SettingsFile before, List<String> keys) throws IOException {
        final String section = text(before, keys);
        if (section != null && !section.equals(text(SettingsFile.read(file), keys))) {
            DeploymentEdit.replace(
                    file,
                    new DeploymentEdit(file)
                            .set(ConfigUtil.joinPath(keys), section)
                            .text());
        }
    }

    /** Null if the file has no such section. */
    private static @Nullable String text(SettingsFile file, List<String> keys) {
        ConfigValue value = file.content().root();
        for (final String key : keys) {
            value = value instanceof ConfigObject parent ? parent.get(key) : null;
        }
        return value == null
                ? null
                : value.render(ConfigRenderOptions.concise().setFormatted(true)).strip();
    }

    private static void replace(Path deploymentFile, String name, String text, Consumer<String> lines)
            throws IOException {
        final Path file = deploymentFile.resolveSibling(name);
        if (Files.notExists(file)) {
            createDirectories(file.toAbsolutePath().resolveSibling(""), deploymentFile);
            DeploymentEdit.copyWith(deploymentFile, name, text);
        } else if (!Files.readString(file).equals(text)) {
            DeploymentEdit.copyWith(file, file.getFileName() + KEPT, Files.readString(file));
            DeploymentEdit.replace(file, text);
            lines.accept("restored " + name + " from the last apply. The previous file is " + name + KEPT);
        }
    }

    /** They get the deployment file's owner, also under sudo. */
    private static void createDirectories(Path directory, Path deploymentFile) throws IOException {
        if (Files.notExists(directory)) {
            createDirectories(directory.resolveSibling(""), deploymentFile);
            Files.setOwner(Files.createDirectory(directory), Files.getOwner(deploymentFile));
        }
    }
}
