package io.lockstep.chaostests.kubernetes;

import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The chart, installed as the release {@code lockstep} with the commands of ops/docs/operations/kubernetes.md. */
final class ChartRelease {
    static final List<String> MEMBERS = List.of("lockstep-member-0", "lockstep-member-1", "lockstep-member-2");
    static final List<String> ENVIRONMENTS = List.of("test", "dev", "staging", "prod", "small");

    private final KubernetesNode node;
    private final Path home;
    private final Path chart;

    /** @param home the source tree */
    ChartRelease(KubernetesNode node, Path home) {
        this.node = node;
        this.home = home;
        chart = home.resolve("ops/helm/lockstep");
    }

    /** The API server validates the environment's manifests. An unknown field or a pod security warning fails. */
    void validate(String environment, Path directory) throws IOException {
        node.run(
                "helm",
                "template",
                "lockstep",
                chart.toString(),
                "--values=" + chart.resolve("values-" + environment + ".yaml"),
                "--values=" + home.resolve("chaos-tests/kubernetes/all-components.yaml"),
                "--output-dir=" + Files.createDirectories(directory));
        node.kubectl("create --dry-run=server --validate=strict --warnings-as-errors -R -f", directory.toString());
    }

    void install(Path directory) throws IOException {
        lockstep("init", directory.toString(), "--hosts", "a,b,c");
        node.kubectl("create secret generic lockstep", "--from-file=" + directory.resolve("secrets"));
        helm("install", "lockstep", "--wait");
    }

    /** Changes values, and replaces all pods that they affect. Returns the output of {@code lockstep upgrade}. */
    String upgrade(String values) throws IOException {
        helm("upgrade", "lockstep", "--set=" + values);
        return lockstep("upgrade", "--kubernetes");
    }

    void helm(String action, String release, String... options) throws IOException {
        final List<String> command = new ArrayList<>(List.of("helm", action, release, chart.toString()));
        command.add("--values=" + home.resolve("chaos-tests/kubernetes/values.yaml"));
        command.addAll(List.of(options));
        node.run(command.toArray(String[]::new));
    }

    String lockstep(String... arguments) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(home.resolve("lockstep").toString()));
        command.addAll(List.of(arguments));
        return node.run(command.toArray(String[]::new));
    }

    String command(String words) throws IOException {
        return node.kubectl("exec lockstep-console-0 -- lockstep command --set timeout=60s " + words);
    }

    MemberStatus member(String pod) throws IOException {
        return status(pod, 20_006, MemberStatus.class);
    }

    String leader() throws IOException {
        for (String pod : MEMBERS) {
            if (member(pod).role() == MemberStatus.Role.LEADER) {
                return pod;
            }
        }
        throw new IOException("no member leads");
    }

    /** A gateway that holds a lease. */
    String activeGateway() throws IOException {
        for (String pod : List.of("lockstep-gateway-1", "lockstep-gateway-2")) {
            if (status(pod, 20_110, GatewayStatus.class).accounts().stream().anyMatch(account -> account.epoch() > 0)) {
                return pod;
            }
        }
        throw new IOException("no gateway holds a lease");
    }

    private <T extends Record> T status(String pod, int port, Class<T> type) throws IOException {
        final String body = node.kubectl("exec " + pod + " -- lockstep-probe " + port + " /status");
        return StatusJson.read(body, type).orElseThrow(() -> new IOException(pod + " has an invalid status: " + body));
    }

    /** Whether every StatefulSet has all its pods, and they are ready. */
    boolean isReady() throws IOException {
        return node.kubectl(
                        "get statefulsets -o",
                        "jsonpath={range .items[*]}{.spec.replicas} {.status.readyReplicas}{\"\\n\"}{end}")
                .lines()
                .allMatch(line -> line.matches("(\\d+) \\1"));
    }
}
