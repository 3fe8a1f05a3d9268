package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.OverriddenSettings;
import io.lockstep.process.deployment.PriceSource;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The edits of a deployment file that {@code apply} cannot make effective, each with the reason and the remedy. */
final class UnappliedEdits {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private UnappliedEdits() {}

    static List<String> of(Deployment cell) throws IOException {
        final List<String> lines = new ArrayList<>();
        OverriddenSettings.in(cell.file()).forEach(line -> lines.add(line + ". Remove one of the two"));
        new PriceSource(cell)
                .pendingChange()
                .ifPresent(change -> lines.add(change + ". That takes effect only after lockstep down and lockstep up,"
                        + " and only without open trades. To start the dry run over instead, run lockstep reset"));
        final Map<String, String> wanted = SettingsFile.read(cell.file()).checksums();
        final Set<String> sections = new TreeSet<>();
        try (StatusClient http = new StatusClient(TIMEOUT)) {
            StatusClient.concurrently(
                            cell.processes(),
                            process -> changedSections(process, startSettings(cell, process, http), wanted))
                    .forEach(sections::addAll);
        }
        if (!sections.isEmpty()) {
            lines.add("the changes in " + String.join(" and ", sections)
                    + " take effect only after a restart: run lockstep "
                    + (cell.all(ProcessKind.MEMBER).size() == 1 ? "down, then lockstep up" : "upgrade")
                    + (sections.contains("venue")
                            ? ". An existing paper wallet changes only by lockstep venue-simulator deposit or withdraw"
                            : ""));
        }
        return lines;
    }

    /** {@link FirmApply} updates the risk service. */
    private static List<String> changedSections(
            DeployedProcess process, Map<String, String> running, Map<String, String> wanted) {
        return running.isEmpty() || process.kind() == ProcessKind.RISK
                ? List.of()
                : Stream.of(Deployment.SECTION, "network", process.kind().section())
                        .filter(section -> !Objects.equals(running.get(section), wanted.get(section)))
                        .toList();
    }

    /** Empty if they are unknown. */
    private static Map<String, String> startSettings(Deployment cell, DeployedProcess process, StatusClient http) {
        final boolean isEdge = process.kind() == ProcessKind.EDGE;
        try {
            return (isEdge
                            ? Optional.of(
                                    Files.readString(cell.dataDirOf(process).resolve(ProcessInfo.EDGE_FILE)))
                            : http.page(process.status(), ProcessInfo.ROUTE))
                    .flatMap(json -> StatusJson.read(json, ProcessInfo.class))
                    .filter(info -> !isEdge || info.isRunning())
                    .map(ProcessInfo::settings)
                    .orElse(Map.of());
        } catch (IOException _) {
            return Map.of();
        }
    }

    /** Deleting the line of a limit or a parameter leaves its value in the engine. */
    static List<String> deletedLines(ClusterQueries queries, CellConfig cell) {
        final List<String> lines = new ArrayList<>();
        final Map<RiskLimit, Long> limits = queries.limits(Target.EVERYTHING);
        new TreeMap<>(Map.of(
                        "backstop",
                        RiskLimit.BACKSTOP_PPM,
                        "backstop-owners",
                        RiskLimit.BACKSTOP_OWNERS,
                        "daily-loss",
                        RiskLimit.DAILY_LOSS_UNITS,
                        "max-exposure",
                        RiskLimit.GROSS_EXPOSURE_UNITS))
                .forEach((name, limit) -> {
                    final long value = limits.getOrDefault(limit, RiskLimit.NONE);
                    if (value != RiskLimit.NONE && !cell.limits().containsKey(name)) {
                        lines.add("cell." + name + " is not in the file, but stays "
                                + Unit.of(limit.name()).format(value) + ". To remove it: lockstep command limit "
                                + name + " none");
                    }
                });
        for (final CellConfig.Strategy listed : cell.strategies()) {
            final Directory.Strategy known = queries.directory().findStrategy(listed.id());
            if (known == null) {
                continue;
            }
            for (final CellQueries.Parameter parameter : queries.parameters(known)) {
                final String name = Unit.plainName(parameter.name());
                if (parameter.value() != parameter.standard()
                        && listed.parameters().keySet().stream().noneMatch(name::equalsIgnoreCase)) {
                    final Unit unit = queries.directory().shard(known.shardId()).unit(parameter.name());
                    lines.add(listed.name() + ": " + name + " is not in the file, but stays "
                            + unit.format(parameter.value()) + ". For the default, set it to "
                            + unit.format(parameter.standard()));
                }
            }
        }
        return lines;
    }
}
