package io.lockstep.process.redundancy;

import io.lockstep.process.deployment.DeployedProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The processes that provide one service. */
final class Replicas {
    final Service service;
    final List<ProcessReport> all;
    final Optional<Redundancy.Problem> difference;
    private final Map<DeployedProcess, Map<String, Boolean>> assignments = new HashMap<>();

    /** An assignment that no healthy process serves indicates an outage of the exchange, which has its own alerts. */
    private final Set<String> served = new TreeSet<>();

    private final List<ProcessReport> members;
    private final Links links;

    Replicas(
            Service service,
            List<ProcessReport> reports,
            List<ProcessReport> members,
            Links links,
            Differences differences) {
        this.service = service;
        this.members = members;
        this.links = links;
        all = reports.stream()
                .filter(each -> each.process().kind() == service.kind && !each.lacksNotifier())
                .toList();
        difference = differences.problem(service, all);
        for (final ProcessReport report : all) {
            assignments.put(report.process(), report.isHealthy() ? report.assignments() : Map.of());
            assigned(report).entrySet().stream().filter(Map.Entry::getValue).forEach(each -> served.add(each.getKey()));
        }
    }

    private Map<String, Boolean> assigned(ProcessReport report) {
        return assignments.getOrDefault(report.process(), Map.of());
    }

    /** The assignments that this process fails at, while another one serves them. */
    List<String> unserved(ProcessReport report) {
        return served.stream()
                .filter(each -> !assigned(report).getOrDefault(each, true))
                .toList();
    }

    /** A fault that prevents a healthy process from taking over. */
    Optional<Takeover.Fault> dormantFault(ProcessReport report) {
        return report.clockFault(members)
                .or(() -> report.takeover().faults().stream().findFirst())
                .or(() -> report.killFileFault(all));
    }

    /** One of the remaining processes must reach a quorum of them. */
    boolean worksWithout(Predicate<DeployedProcess> isLost) {
        final List<ProcessReport> left = others(isLost).stream()
                .filter(each -> each.isHealthy() && dormantFault(each).isEmpty())
                .toList();
        return left.stream()
                .anyMatch(next -> isEnough(
                        left.stream()
                                .filter(each -> !links.isBroken(next, each))
                                .toList(),
                        (report, assignment) -> assigned(report).getOrDefault(assignment, false)));
    }

    /** As {@link #worksWithout}, if no process were faulty. */
    boolean couldWorkWithout(Predicate<DeployedProcess> isLost) {
        return isEnough(
                others(isLost),
                (report, assignment) -> !report.isHealthy() || assigned(report).containsKey(assignment));
    }

    private List<ProcessReport> others(Predicate<DeployedProcess> isLost) {
        return all.stream().filter(each -> !isLost.test(each.process())).toList();
    }

    private boolean isEnough(List<ProcessReport> left, BiPredicate<ProcessReport, String> serves) {
        return left.size() >= service.quorum(all.size())
                && served.stream()
                        .allMatch(assignment -> left.stream().anyMatch(each -> serves.test(each, assignment)));
    }
}
