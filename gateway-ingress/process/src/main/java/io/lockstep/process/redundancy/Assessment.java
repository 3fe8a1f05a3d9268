package io.lockstep.process.redundancy;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.redundancy.Redundancy.Cause;
import io.lockstep.process.redundancy.Redundancy.Problem;
import io.lockstep.process.redundancy.Redundancy.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes each machine in turn, and checks that every service still has enough processes that could take over. */
final class Assessment {
    private static final int MAX_LISTED = 3;

    private final List<Replicas> services;
    private final Links links;
    private final Map<String, List<ProcessReport>> machines;

    /** A sentence about the paper venue, which has no standby; empty without one. */
    private final String paperVenue;

    /** @param storedSettings see {@link Differences} */
    Assessment(List<ProcessReport> reports, Function<DeployedProcess, Map<String, String>> storedSettings) {
        paperVenue = reports.stream()
                .map(ProcessReport::process)
                .filter(each -> each.kind() == ProcessKind.VENUE)
                .map(each -> " As a dry run, it also needs the paper venue on " + each.host() + ".")
                .findFirst()
                .orElse("");
        final List<ProcessReport> members = reports.stream()
                .filter(each -> each.process().kind() == ProcessKind.MEMBER)
                .toList();
        links = new Links(members);
        final Differences differences = new Differences(reports, storedSettings);
        services = Stream.of(Service.values())
                .map(service -> new Replicas(service, reports, members, links, differences))
                .filter(each -> !each.all.isEmpty())
                .toList();
        machines = services.stream()
                .flatMap(each -> each.all.stream())
                .collect(Collectors.groupingBy(each -> each.process().host(), LinkedHashMap::new, Collectors.toList()));
    }

    Redundancy result() {
        final List<Problem> problems = new ArrayList<>();
        services.stream()
                .filter(each -> each.service == Service.CLUSTER)
                .forEach(cluster -> problems.addAll(links.problems(endangersTrading(cluster))));
        machines.keySet().stream()
                .filter(host -> isLost(host) && !links.hides(host))
                .map(this::lostMachine)
                .forEach(problems::add);
        for (final Replicas replicas : services) {
            replicas.all.stream()
                    .filter(each -> !isLost(each.process().host()))
                    .filter(each ->
                            each.responds() || !links.hides(each.process().host()))
                    .forEach(each -> fault(replicas, each).ifPresent(problems::add));
            replicas.difference.ifPresent(problems::add);
        }
        if (machines.size() == 1) {
            return new Redundancy(
                    State.SINGLE_MACHINE,
                    "The cell runs on one machine, and does not survive its loss. For three machines, see ops/runbooks/grow.md",
                    problems);
        }
        services.forEach(each -> layout(each).ifPresent(problems::add));
        if (services.stream().noneMatch(each -> each.service == Service.NOTIFICATIONS)) {
            problems.add(new Problem(
                    "notifier",
                    Cause.NO_NOTIFIER,
                    false,
                    "The cell has no notifier, so a failure sends no notification",
                    "Set a channel in connect.notify, and list two machines in deployment.connectors."));
        }
        final List<String> endangered = endangered();
        if (!endangered.isEmpty()) {
            return new Redundancy(
                    State.AT_RISK,
                    "The cell may not survive the loss of a machine. At risk: " + String.join(", ", endangered) + ".",
                    problems);
        }
        final boolean mayBeContainers = machines.values().stream().allMatch(processes -> processes.size() == 1);
        return new Redundancy(
                problems.isEmpty() ? State.REDUNDANT : State.DEGRADED,
                "Trading survives the loss of any one machine"
                        + (mayBeContainers ? ", if each address is a separate machine." : ".") + paperVenue,
                problems);
    }

    /** A broken link hides other processes from only some machines, which must all list the same services. */
    private List<String> endangered() {
        final List<String> labels = services.stream()
                .filter(each -> endangersTrading(each)
                        || each.difference.filter(Problem::endangersTrading).isPresent())
                .map(each -> each.service.label)
                .toList();
        return labels.contains(Service.CLUSTER.label) && !links.problems(true).isEmpty()
                ? List.of(Service.CLUSTER.label)
                : labels;
    }

    private static Predicate<DeployedProcess> on(String host) {
        return process -> process.host().equals(host);
    }

    /** On a single machine, the next failure is that of a process. */
    private boolean endangersTrading(Replicas replicas) {
        return replicas.service.isForTrading()
                && replicas.all.stream()
                        .map(ProcessReport::process)
                        .anyMatch(
                                next -> !replicas.worksWithout(machines.size() == 1 ? next::equals : on(next.host())));
    }

    private List<ProcessReport> processesOn(String host) {
        return machines.getOrDefault(host, List.of());
    }

    private boolean isLost(String host) {
        return machines.size() > 1
                && processesOn(host).size() > 1
                && processesOn(host).stream().noneMatch(ProcessReport::responds);
    }

    private Problem lostMachine(String host) {
        return new Problem(
                Problem.MACHINE + host,
                Cause.FAULT,
                services.stream()
                        .filter(each ->
                                each.all.stream().map(ProcessReport::process).anyMatch(on(host)))
                        .anyMatch(this::endangersTrading),
                "No process on " + host + " responds: "
                        + processesOn(host).stream()
                                .map(each -> each.process().name())
                                .collect(Collectors.joining(", ")),
                "Check the machine and its network, and run lockstep up there. If its disk is lost, run lockstep rejoin on a new one: ops/runbooks/lost-machine.md");
    }

    /** The failure of a service's only process is an outage, which has its own alerts. */
    private Optional<Problem> fault(Replicas replicas, ProcessReport report) {
        final DeployedProcess process = report.process();
        final List<String> unserved = replicas.unserved(report);
        final Takeover.Fault dormant = replicas.dormantFault(report).orElse(null);
        final String text;
        String remedy = "Check its log, and run lockstep doctor on its machine.";
        if (!report.damage().isEmpty()) {
            text = "has damaged files";
            remedy = firstFew(report.damage(), " ");
        } else if (replicas.all.size() == 1 && replicas.service.isForTrading()) {
            return Optional.empty();
        } else if (!report.responds()) {
            text = "does not respond";
            remedy = "Run lockstep process start " + process.name()
                    + " on its machine. If it exits again, lockstep logs " + process.name()
                    + " has the cause and its remedy.";
        } else if (dormant != null) {
            text = dormant.text();
            remedy = dormant.remedy();
        } else if (!report.isHealthy()) {
            text = "is not ready";
        } else if (!unserved.isEmpty()) {
            text = "cannot serve " + firstFew(unserved, ", ")
                    + report.sessionFailure().map(cause -> " (" + cause + ")").orElse("");
            remedy = switch (replicas.service) {
                case BOTS ->
                    "The bot fails only there: lockstep logs " + process.name()
                            + " on that machine has the error. Install the same Python and packages as on the other machines.";
                case ORDERS ->
                    "Correct its machine's access to the exchange, or its API key. lockstep account check there tests both.";
                default -> "Check its log, and its machine's access to the exchange.";
            };
        } else {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                process.name(), Cause.FAULT, endangersTrading(replicas), report.label() + " " + text, remedy));
    }

    private static String firstFew(List<String> items, String separator) {
        return items.stream().limit(MAX_LISTED).collect(Collectors.joining(separator))
                + (items.size() > MAX_LISTED ? " (and " + (items.size() - MAX_LISTED) + " more)" : "");
    }

    private Optional<Problem> layout(Replicas replicas) {
        final Service service = replicas.service;
        return machines.keySet().stream()
                .filter(host -> !replicas.couldWorkWithout(on(host)))
                .reduce((one, other) -> one + " or " + other)
                .map(hosts -> new Problem(
                        service.label,
                        Cause.LAYOUT,
                        service.isForTrading(),
                        "The loss of " + hosts + " stops " + service.label,
                        service.layoutRemedy()));
    }
}
