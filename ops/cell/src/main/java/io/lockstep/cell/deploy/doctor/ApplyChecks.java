package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.trading.Trading;
import io.lockstep.codecs.FileErrors;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CellValues;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.OverriddenSettings;
import io.lockstep.process.deployment.ProcessKind;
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
        try {
            CellValues.require(CellConfig.load(deployment.file(), List.of()), deployment.file());
        } catch (RuntimeException e) {
            report(e, true);
            return;
        }
        strategies();
    }

    void strategies() {
        final Path file = deployment.file();
        try {
            if (SettingsFile.read(file).sections().contains(Trading.SECTION)) {
                Trading.load(file).requireApplicable();
            }
        } catch (IOException e) {
            report(e, deployment.hosts().size() == 1);
        } catch (RuntimeException e) {
            report(e, true);
        }
    }

    /** @param stopped a process that runs already, as under systemd or in a container, has passed this check */
    void keyIsolation(ProcessKind stopped) {
        if (stopped == ProcessKind.RUNNER && deployment.exposesKeysTo(stopped)) {
            findings.warn(
                    SETTINGS,
                    "a plain up refuses to start, because the bots could read the exchange keys",
                    "use up --systemd, or accept that with runner.beside-gateway = true");
        } else if (stopped == ProcessKind.CALC && deployment.exposesKeysTo(stopped)) {
            findings.fail(
                    SETTINGS,
                    "the Python models could read the exchange keys",
                    "move deployment.calc to another machine, or accept that with calc.beside-gateway = true");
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
