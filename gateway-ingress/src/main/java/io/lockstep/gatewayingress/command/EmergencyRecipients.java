package io.lockstep.gatewayingress.command;

import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.deployment.RunningDeployment;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cells for {@code halt}, {@code kill} and {@code close}, which must also work from any directory, and while the deployment file is invalid. */
record EmergencyRecipients(
        List<RunningDeployment> running,
        List<String> settings,
        @Nullable String cellName,
        PrintWriter err) {
    List<Recipient> find(@Nullable Path config, Routing routing) {
        final Path named = config == null ? Project.defaultFile() : config;
        final RunningDeployment deployment = named == null
                ? discover()
                : running.stream().filter(each -> each.isAt(named)).findFirst().orElse(null);
        if (deployment == null) {
            return Recipient.find(Project.settingsFile(config), settings, cellName, routing);
        }
        final Path file = named == null ? deployment.file() : named;
        try {
            Firm.load(file).cells().forEach(cell -> ConfigFiles.load("operator", cell.file(), List.of()));
        } catch (RuntimeException e) {
            err.println("warning: using the settings of the running processes, because the file is invalid: "
                    + e.getMessage());
            return announced(deployment, cellName == null ? FirmFile.cellOf(file) : cellName, routing);
        }
        return Recipient.find(file, settings, cellName, routing);
    }

    /** Null if the options or the working directory already identify a cell. */
    private @Nullable RunningDeployment discover() {
        final List<RunningDeployment> candidates = running.stream()
                .filter(each -> cellName == null
                        || (each.cells().size() > 1 && each.cells().containsKey(cellName)))
                .toList();
        if (candidates.isEmpty()
                || settings.stream().anyMatch(each -> each.matches("(members|cell-name|firm|principals)=.*"))
                || !OperatorConfig.load(null, settings).principals().isMissingFile()) {
            return null;
        } else if (candidates.size() > 1) {
            throw new IllegalArgumentException("several deployments run on this machine: choose one with --config");
        }
        err.println("using the running deployment " + candidates.getFirst().file());
        return candidates.getFirst();
    }

    private List<Recipient> announced(RunningDeployment deployment, @Nullable String chosen, Routing routing) {
        final List<Recipient> cells = deployment.cells().entrySet().stream()
                .filter(cell -> chosen == null || chosen.equals(cell.getKey()))
                .map(cell ->
                        new Recipient(deployment.cells().size() > 1 ? cell.getKey() : "", cell.getValue(), settings))
                .toList();
        if (cells.isEmpty() || (cells.size() > 1 && !routing.equals(Routing.ALL_CELLS))) {
            throw new IllegalArgumentException(
                    "name one of the cells " + deployment.cells().keySet() + " with --cell-name");
        }
        return cells;
    }

    void explainFailedKill(int exitCode) {
        if (exitCode == 2) {
            err.println(
                    "TRADING MAY CONTINUE. Correct the command, or run it on a machine of the cell as the cell's user.");
        }
        running.forEach(each -> err.println("To stop a deployment that runs on this machine: lockstep kill --config "
                + forShell(each.file().toString())));
    }

    private static String forShell(String path) {
        return path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
