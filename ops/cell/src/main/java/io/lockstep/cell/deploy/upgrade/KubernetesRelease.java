package io.lockstep.cell.deploy.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.codecs.Unit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The pods of a Helm release. Their StatefulSets update on deletion, so a pod is outdated until it is deleted. */
final class KubernetesRelease implements Platform {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CONTAINER = "lockstep";

    private final Shell shell;
    private final List<String> kubectl;
    private final String release;
    private final Map<String, JsonNode> pods = new TreeMap<>();

    /** @param kubectl the command with its options for namespace and context */
    KubernetesRelease(Shell shell, List<String> kubectl, String release) {
        this.shell = shell;
        this.kubectl = kubectl;
        this.release = release;
    }

    private List<String> command(String... arguments) {
        return Stream.concat(kubectl.stream(), Stream.of(arguments)).toList();
    }

    private JsonNode list(String kind) throws IOException {
        return JSON.readTree(shell.require(
                        command("get", kind, "-l", "app.kubernetes.io/instance=" + release, "-o", "json")))
                .path("items");
    }

    @Override
    public List<Unit> units() throws IOException {
        final JsonNode sets = list("statefulsets");
        if (sets.isEmpty()) {
            throw new IOException(
                    "the release " + release + " has no StatefulSets here: check --release, --namespace and --context");
        }
        list("pods").forEach(pod -> pods.put(pod.at("/metadata/name").asText(), pod));
        final List<Unit> units = new ArrayList<>();
        for (final JsonNode set : sets) {
            final String setName = set.at("/metadata/name").asText();
            if (set.at("/status/observedGeneration").asLong()
                    < set.at("/metadata/generation").asLong()) {
                throw new IOException(
                        "Kubernetes has not yet processed the change of " + setName + ": try again in a moment");
            }
            final int first = set.at("/spec/ordinals/start").asInt();
            for (int i = first; i < first + set.at("/spec/replicas").asInt(); i++) {
                units.add(unit(setName + "-" + i, set));
            }
        }
        return units;
    }

    /** A missing pod still counts as a member, so that no second one is stopped. */
    private Unit unit(String name, JsonNode set) {
        final JsonNode pod = pods.get(name);
        final Group group = switch (set.at("/spec/template/metadata/labels/app.kubernetes.io~1component")
                .asText()) {
            case "member" -> Group.MEMBER;
            case "gateway" -> Group.GATEWAY;
            case "feed" -> Group.FEED;
            default -> Group.OTHER;
        };
        return new Unit(
                name,
                group,
                pod != null
                        && !pod.at("/metadata/labels/controller-revision-hash")
                                .equals(set.at("/status/updateRevision")));
    }

    /** Through {@code exec}, because the chart's network policies block the API server's proxy. */
    @Override
    public Optional<String> status(Unit unit) throws IOException {
        if (!pods.containsKey(unit.name())) {
            current(unit).ifPresent(pod -> pods.put(unit.name(), pod));
        }
        final Optional<String> port = pods
                .getOrDefault(unit.name(), JSON.createObjectNode())
                .at("/spec/containers")
                .findParents("containerPort")
                .stream()
                .filter(each -> each.path("name").asText().equals("status"))
                .map(each -> each.path("containerPort").asText())
                .findFirst();
        if (port.isEmpty()) {
            return Optional.empty();
        }
        final Shell.Result result =
                shell.run(command("exec", unit.name(), "-c", CONTAINER, "--", "lockstep-probe", port.get(), "/status"));
        return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
    }

    @Override
    public void restart(Unit unit) throws IOException {
        shell.require(command("delete", "pod", unit.name(), "--wait=false"));
    }

    @Override
    public boolean isBack(Unit unit) throws IOException {
        final JsonNode deleted = Objects.requireNonNull(pods.get(unit.name())).at("/metadata/uid");
        return current(unit).filter(pod -> !pod.at("/metadata/uid").equals(deleted)).stream()
                .flatMap(pod -> pod.at("/status/conditions").findParents("type").stream())
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    private Optional<JsonNode> current(Unit unit) throws IOException {
        final Shell.Result result = shell.run(command("get", "pod", unit.name(), "-o", "json"));
        return result.exitCode() == 0 ? Optional.of(JSON.readTree(result.output())) : Optional.empty();
    }
}
