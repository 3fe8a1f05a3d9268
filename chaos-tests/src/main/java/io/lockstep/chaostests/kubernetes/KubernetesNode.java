package io.lockstep.chaostests.kubernetes;

import io.lockstep.chaostests.chaos.containers.HostCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A Kubernetes cluster of one node, started by chaos-tests/kubernetes/node. It also ends if this process is killed. */
final class KubernetesNode implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 240;

    private final Path tools =
            Path.of(System.getenv().getOrDefault("LOCKSTEP_KUBERNETES", "/var/tmp/lockstep-kubernetes"));
    private final Path directory;
    private final Process process;

    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException;
    }

    /** Installs the programs if they are missing, and starts the node without waiting for it. */
    KubernetesNode(Path scripts, Path directory) throws IOException {
        HostCommands.run(scripts.resolve("install").toString(), tools.toString());
        this.directory = Files.createDirectories(directory);
        process = new ProcessBuilder(scripts.resolve("node").toString(), tools.toString(), directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("node.log").toFile())
                .start();
    }

    /** Waits for the API server, and imports an image archive. */
    void load(Path image) throws IOException {
        await("the API server", () -> Files.exists(directory.resolve("ready")));
        images("import", image.toString());
    }

    /** Runs {@code ctr images}. */
    String images(String... arguments) throws IOException {
        return enter(List.of("--mount", "ctr", "--namespace=k8s.io", "images"), arguments);
    }

    /** @param words separated by spaces */
    String kubectl(String words, String... more) throws IOException {
        final List<String> command = new ArrayList<>(List.of(("kubectl " + words).split(" ")));
        command.addAll(List.of(more));
        return run(command.toArray(String[]::new));
    }

    /** Runs a command in the node's network, with kubectl and Helm set up for it. */
    String run(String... command) throws IOException {
        return enter(
                List.of(
                        "--net",
                        "env",
                        "PATH=" + tools.resolve("bin") + ":" + System.getenv("PATH"),
                        "KUBECONFIG=" + directory.resolve("kubeconfig"),
                        "KUBECACHEDIR=" + directory.resolve("cache")),
                command);
    }

    private String enter(List<String> prefix, String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                "nsenter",
                "--target",
                Files.readString(directory.resolve("pid")).strip()));
        command.addAll(prefix);
        command.addAll(List.of(arguments));
        return HostCommands.run(command.toArray(String[]::new));
    }

    void apply(String manifests) throws IOException {
        kubectl(
                "apply -f",
                Files.writeString(directory.resolve("apply.yaml"), manifests).toString());
    }

    /** Creates empty local volumes, because nothing provisions them here. */
    void addVolumes(int count) throws IOException {
        final StringBuilder manifests = new StringBuilder();
        for (int number = 0; number < count; number++) {
            final String name = "volume-" + number;
            Files.createDirectories(directory.resolve("lib").resolve(name));
            manifests.append("""
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s}, spec: {
                  capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], local: {path: /var/lib/%1$s},
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}
                """.formatted(name));
        }
        apply(manifests.toString());
    }

    /** The directory of a claim's volume, as seen from outside the node. */
    Path volume(String claim) throws IOException {
        return directory.resolve("lib").resolve(kubectl("get pvc " + claim + " -o jsonpath={.spec.volumeName}"));
    }

    /** A condition that throws counts as false, because pods come and go. */
    void await(String description, Condition condition) throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        String lastError = "";
        while (process.isAlive() && System.nanoTime() < deadlineNs) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (IOException e) {
                lastError = ": " + e.getMessage();
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
        throw new IOException(
                process.isAlive()
                        ? "timed out after " + TIMEOUT_SECONDS + " s waiting for " + description + lastError
                        : "the Kubernetes node has stopped: " + Files.readString(directory.resolve("node.log")));
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
