package io.lockstep.cell.deploy.up;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** The included configuration of Prometheus, with the targets of one deployment. */
final class PrometheusFile {
    static final String NAME = "prometheus.yml";

    private PrometheusFile() {}

    /** Does nothing in an installation without the rule files. */
    static void write(Deployment cell) throws IOException {
        final Path included = Path.of(System.getProperty("lockstep.home", ""), "ops", "prometheus")
                .toAbsolutePath();
        if (Files.exists(included.resolve(NAME))) {
            Files.createDirectories(cell.dataDir());
            DurableFiles.replace(
                    cell.dataDir().resolve(NAME), text(cell, included).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String text(Deployment cell, Path included) throws IOException {
        final String template = Files.readString(included.resolve(NAME));
        final String settings = template.substring(template.indexOf("global:"), template.indexOf("      - targets:"));
        return "# Written by lockstep up, for the processes of its deployment file.\n"
                + settings.replace(
                        "[alerts.yml, slo.yml]",
                        "[" + quoted(included.resolve("alerts.yml")) + ", " + quoted(included.resolve("slo.yml")) + "]")
                + cell.processes().stream()
                        .filter(each -> each.kind() != ProcessKind.EDGE)
                        .map(each -> target(cell, each))
                        .collect(Collectors.joining());
    }

    /** The rules count the members by the label {@code process_kind}. Only a live cell has the stage prod. */
    private static String target(Deployment cell, DeployedProcess process) {
        return "      - {targets: [%s], labels: {cell: %s, stage: %s, process_kind: %s}}\n"
                .formatted(
                        quoted(process.status()),
                        quoted(cell.name()),
                        cell.mode() == null || cell.mode() == Mode.LIVE ? "prod" : "dev",
                        process.kind().label());
    }

    private static String quoted(Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }
}
