package io.lockstep.process.redundancy;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ExchangeNetwork;
import io.lockstep.process.redundancy.Redundancy.Cause;
import io.lockstep.process.redundancy.Redundancy.Problem;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the builds and settings of a service's processes with each other, so the result does not depend on the machine that asks. */
final class Differences {
    /** Twice the default timeout for each step of {@code lockstep upgrade}. */
    private static final Duration UPGRADE_PAUSE = Duration.ofMinutes(10);

    private record Running(ProcessReport report, ProcessInfo info) {}

    private final Function<DeployedProcess, Map<String, String>> storedSettings;
    private final boolean mayBeUpgrading;

    /** @param storedSettings the checksums of the deployment file on a process's machine; empty if they are unknown */
    Differences(List<ProcessReport> reports, Function<DeployedProcess, Map<String, String>> storedSettings) {
        this.storedSettings = storedSettings;
        mayBeUpgrading = running(reports).anyMatch(each -> each.info.uptime().compareTo(UPGRADE_PAUSE) < 0);
    }

    static Map<String, String> storedSettings(DeployedProcess process, StatusClient http) {
        return http.page(process.status(), ProcessInfo.STORED_ROUTE)
                .flatMap(json -> StatusJson.read(json, ProcessInfo.StoredSettings.class))
                .map(ProcessInfo.StoredSettings::checksums)
                .orElse(Map.of());
    }

    private static Stream<Running> running(List<ProcessReport> reports) {
        return reports.stream().flatMap(each -> Stream.ofNullable(each.info()).map(info -> new Running(each, info)));
    }

    Optional<Problem> problem(Service service, List<ProcessReport> replicas) {
        final List<Running> all = running(replicas).toList();
        return all.stream()
                .skip(1)
                .flatMap(other -> compare(service, all.getFirst(), other).stream())
                .findFirst();
    }

    private Optional<Problem> compare(Service service, Running one, Running other) {
        final String both = one.report.label() + " and " + other.report.label();
        if (!one.info.build().equals(other.info.build())) { // their checksums need not be comparable
            return unfinishedUpgrade(
                    service,
                    both + " run different versions, " + one.info.build() + " and " + other.info.build(),
                    "Install the same version on every machine, and run lockstep upgrade.");
        }
        final List<String> sections = differing(service, one.info.settings(), other.info.settings());
        if (sections.isEmpty()) {
            return Optional.empty();
        }
        final String text = both + " run with different settings in the section " + String.join(" and ", sections);
        return differing(service, stored(one), stored(other)).isEmpty()
                ? unfinishedUpgrade(service, text, "Run lockstep upgrade, which restarts the outdated processes.")
                : Optional.of(
                        problem(
                                service,
                                service.isForTrading(),
                                text,
                                "Put the same deployment file on every machine. Then restart the process whose file has changed, or run lockstep upgrade. Take a value that must differ from an environment variable."));
    }

    private Map<String, String> stored(Running process) {
        return storedSettings.apply(process.report.process());
    }

    /** The section {@code deployment} is left out, because {@code rejoin} edits it. A runner of another user does not read the file. */
    private static List<String> differing(Service service, Map<String, String> one, Map<String, String> other) {
        return Stream.of(service.kind.section(), ExchangeNetwork.SECTION)
                .filter(section -> !one.isEmpty() && !other.isEmpty())
                .filter(section -> !Objects.equals(one.get(section), other.get(section)))
                .toList();
    }

    /** Old and new processes can replace each other, which every rolling upgrade relies on. */
    private Optional<Problem> unfinishedUpgrade(Service service, String text, String remedy) {
        return mayBeUpgrading ? Optional.empty() : Optional.of(problem(service, false, text, remedy));
    }

    private static Problem problem(Service service, boolean endangersTrading, String text, String remedy) {
        return new Problem("the installation for " + service.label, Cause.FAULT, endangersTrading, text, remedy);
    }
}
