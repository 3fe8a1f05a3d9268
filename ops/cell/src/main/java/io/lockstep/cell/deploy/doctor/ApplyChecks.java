package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.trading.Trading;
import io.lockstep.codecs.FileErrors;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CellValues;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.OverriddenSettings;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds what {@code apply}, and so a cell's first {@code up}, would reject or ignore. */
record ApplyChecks(Deployment deployment, Findings findings) {
    private static final String SETTINGS = "settings";

    void overriddenLines() throws IOException {
        OverriddenSettings.in(deployment.file())
                .forEach(line -> findings.warn(SETTINGS, line, "remove one of the two"));
    }

    /** A cell that has run starts in spite of an invalid edit: its log has valid limits, and its positions need their stops. */
    void beforeStart() {
        try {
            CellValues.require(CellConfig.load(deployment.file(), List.of()), deployment.file());
        } catch (RuntimeException e) {
            report(
                    e,
                    deployment.hosts().size() == 1
                            && deployment.local().stream()
                                    .map(deployment::dataDirOf)
                                    .noneMatch(Files::exists));
        }
    }

    /** Also imports the strategies, which only one of several machines needs to have. */
    void all() {
        final Path file = deployment.file();
        try {
            CellValues.require(CellConfig.load(file, List.of()), file);
            if (SettingsFile.read(file).sections().contains(Trading.SECTION)) {
                Trading.load(file).requireApplicable();
            }
        } catch (IOException e) {
            report(e, deployment.hosts().size() == 1);
        } catch (RuntimeException e) {
            report(e, true);
        }
    }

    private void report(Exception error, boolean isFailure) {
        final String message =
                error instanceof IOException io ? FileErrors.text(io) : String.valueOf(error.getMessage());
        if (isFailure) {
            findings.fail(SETTINGS, message, "correct " + deployment.file() + " or the strategy");
        } else {
            findings.warn(SETTINGS, message, "correct that before the next lockstep apply");
        }
    }
}
