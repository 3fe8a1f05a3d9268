package io.lockstep.gatewayingress.command;

import com.typesafe.config.Config;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmDirectory;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.discovery.CellLookup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cell that a command goes to.
 *
 * @param name empty unless it is one of several
 * @param file its settings file
 * @param settings each {@code path=value}
 */
record Recipient(String name, @Nullable Path file, List<String> settings) {
    /**
     * Finds the cells in a deployment file that has several, or else at ZooKeeper if the settings name a firm.
     *
     * @param cellName the user's choice; null for none
     * @throws RuntimeException that names the invalid setting, or why the cell is not clear
     */
    static List<Recipient> find(
            @Nullable Path file, List<String> settings, @Nullable String cellName, Routing routing) {
        if (file != null && !SettingsFile.read(file).cells().isEmpty()) {
            final List<String> names = cellName == null
                    ? route(
                            () -> Firm.load(file).directory(),
                            SettingsFile.read(file).cells(),
                            routing)
                    : List.of(cellName);
            return names.stream()
                    .map(name -> new Recipient(name, FirmFile.withCell(file, name), settings))
                    .toList();
        } else if (cellName != null) {
            return List.of(registered("", cellName, file, settings));
        }
        final Config config = ConfigFiles.load("operator", file, settings);
        if (config.getString("firm").isEmpty() || !config.getString("cell-name").isEmpty()) {
            return List.of(new Recipient("", file, settings));
        }
        final FirmDirectory firm = CellLookup.firm(config);
        return route(() -> firm, firm.names(), routing).stream()
                .map(name -> registered(name, name, file, settings))
                .toList();
    }

    private static Recipient registered(String label, String cellName, @Nullable Path file, List<String> settings) {
        return new Recipient(
                label,
                file,
                Stream.concat(settings.stream(), Stream.of("cell-name=" + cellName))
                        .toList());
    }

    /** A kill of everything does not read the directory, so that an error in one cell's settings cannot keep it from the others. */
    private static List<String> route(Supplier<FirmDirectory> directory, List<String> names, Routing routing) {
        if (names.size() == 1 || routing.equals(Routing.ALL_CELLS)) {
            return names;
        }
        final String remedy = ". Name the cell with --cell-name";
        final Optional<String> found;
        try {
            found = directory.get().route(routing.shard(), routing.account(), routing.strategy());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + remedy, e);
        }
        return List.of(found.orElseThrow(() -> new IllegalArgumentException(
                "this command applies to one of the cells " + String.join(", ", names) + remedy)));
    }

    /** Null if its settings file is not a deployment. */
    @Nullable
    Path deploymentFile() {
        return SettingsFile.ifDeployment(file);
    }
}
