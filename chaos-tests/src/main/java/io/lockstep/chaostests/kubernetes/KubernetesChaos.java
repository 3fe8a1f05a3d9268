package io.lockstep.chaostests.kubernetes;

import io.lockstep.cell.CellReport;
import io.lockstep.chaostests.chaos.containers.Shell;
import io.lockstep.codecs.Release;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs the chart, injects faults while the cell trades on paper, and compares the venue's ledger with the log. */
public final class KubernetesChaos {
    public static final String NAME = "kubernetes";
    public static final String DESCRIPTION =
            "the Helm chart on a real kubelet: deleted pods, a lost volume and an upgrade; only on request";

    private static final int VOLUMES = 9;
    private static final int ORDERS_AFTER_A_FAULT = 20;

    /** @param audit empty if the run failed before it */
    public record Result(long seconds, String audit, List<String> violations) {
        public String summary() {
            return audit + "\n" + (violations.isEmpty() ? "passed" : "FAILED") + " in " + seconds + " s";
        }
    }

    private final KubernetesNode node;
    private final ChartRelease release;
    private final Path directory;
    private final Consumer<String> progress;
    private final long startNs = System.nanoTime();

    private KubernetesChaos(KubernetesNode node, Path home, Path directory, Consumer<String> progress) {
        this.node = node;
        this.directory = directory;
        this.progress = progress;
        release = new ChartRelease(node, home);
    }

    /**
     * @param home the source tree
     * @param image an archive of {@code package --image}; null builds one
     * @throws IOException if the node could not start; a cell that does not recover is a violation
     */
    public static Result run(Path home, @Nullable Path image, Path directory, Consumer<String> progress)
            throws IOException {
        if (image != null && !Files.isRegularFile(image)) {
            throw new IOException("--image must be a file from ./lockstep package --image, but is " + image);
        }
        progress.accept("starting a Kubernetes node; the first run installs it");
        try (KubernetesNode node =
                new KubernetesNode(home.resolve("chaos-tests/kubernetes"), directory.resolve("kubernetes"))) {
            if (image == null) {
                progress.accept("building the image");
                Shell.run(home.resolve("lockstep").toString(), "package", "--image", "--no-training");
            }
            node.load(
                    image == null
                            ? home.resolve("target/lockstep-" + Release.VERSION + "-image.tar")
                            : image.toAbsolutePath());
            return new KubernetesChaos(node, home, directory, progress).run();
        }
    }

    private Result run() {
        try {
            install();
            deleteLeader();
            deleteGateway();
            loseVolume();
            upgrade();
            final CellReport report = audit();
            step("running a parameter search as an indexed Job");
            SplitSearch.check(node, release, directory.resolve("search"));
            return new Result(
                    seconds(), report.summary(), report.isGood() ? List.of() : List.of("the audit has findings"));
        } catch (IOException e) {
            return new Result(seconds(), "", List.of(String.valueOf(e.getMessage()), pods()));
        }
    }

    private void install() throws IOException {
        node.kubectl(
                "label namespace default pod-security.kubernetes.io/enforce=restricted",
                "pod-security.kubernetes.io/warn=restricted");
        step("validating the manifests of " + String.join(", ", ChartRelease.ENVIRONMENTS) + " on the server");
        for (String environment : ChartRelease.ENVIRONMENTS) {
            release.validate(environment, directory.resolve("manifests").resolve(environment));
        }
        step("installing the chart");
        node.addVolumes(VOLUMES);
        release.install(directory.resolve("init"));
        awaitTrading();
    }

    private void deleteLeader() throws IOException {
        final String leader = release.leader();
        step("deleting the leader's pod, " + leader);
        delete(leader);
    }

    private void deleteGateway() throws IOException {
        final String gateway = release.activeGateway();
        step("deleting the active gateway's pod, " + gateway);
        delete(gateway);
    }

    private void loseVolume() throws IOException {
        final String member = release.leader();
        final Path lost = node.volume("data-" + member);
        step("deleting the leader's volume and pod, " + member);
        node.kubectl("delete pvc data-" + member + " --wait=false");
        delete(member);
        if (node.volume("data-" + member).equals(lost)) {
            throw new IOException(member + " still has its old volume");
        }
    }

    private void delete(String pod) throws IOException {
        node.kubectl("delete pod " + pod + " --grace-period=1");
        node.await(pod + " to be ready again", () -> {
            node.kubectl("wait pod " + pod + " --for=condition=Ready --timeout=30s");
            return true;
        });
        awaitTrading();
    }

    /** The new image is the same build under another tag; check-upgrade covers different builds. */
    private void upgrade() throws IOException {
        step("upgrading");
        final String image = node.kubectl("get pod lockstep-member-0 -o jsonpath={.status.containerStatuses[0].image}");
        node.images("tag", image, image + "-next");
        progress.accept(release.upgrade("image.tag=" + Release.VERSION + "-next"));
        final String images = node.kubectl("get pods -o jsonpath={.items[*].spec.containers[0].image}");
        if (!Stream.of(images.split(" ")).allMatch(each -> each.endsWith("-next"))) {
            throw new IOException("some pods still run the old image: " + images);
        }
        awaitTrading();
    }

    private void awaitTrading() throws IOException {
        node.await("all pods to be ready", release::isReady);
        final Path ledger = node.volume("data-lockstep-venue-0").resolve("venue/venue-ledger.jsonl");
        final long target = orders(ledger) + ORDERS_AFTER_A_FAULT;
        node.await("new orders at the venue", () -> orders(ledger) >= target);
        step("trading: " + orders(ledger) + " orders at the venue");
    }

    private static long orders(Path ledger) throws IOException {
        try (Stream<String> lines = Files.lines(ledger, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains("\"fact\":\"order\"")).count();
        }
    }

    /** Lets every order end, stops the cell, and arranges its volumes like the data directory of a cell on one machine. */
    private CellReport audit() throws IOException {
        step("halting, and auditing the volumes");
        release.command("kill");
        final String leader = release.leader();
        node.await("all orders to end", () -> release.member(leader).openOrders() == 0);
        release.command("checkpoint");
        final MemberStatus end = release.member(leader);
        final List<Path> parts =
                new ArrayList<>(List.of(node.volume("data-lockstep-venue-0").resolve("venue")));
        for (String member : ChartRelease.MEMBERS) {
            node.await(member + " to catch up", () -> release.member(member).position() > end.position());
            parts.add(node.volume("data-" + member).resolve("node-" + ChartRelease.MEMBERS.indexOf(member)));
        }
        Files.createDirectories(directory.resolve("cell"));
        node.run("helm", "uninstall", "lockstep");
        node.kubectl("wait pods --all --for=delete --timeout=120s");
        for (Path part : parts) {
            Files.move(part, directory.resolve("cell").resolve(part.getFileName()));
        }
        return CellReport.of(directory.resolve("cell"), List.of(), List.of());
    }

    private String pods() {
        try {
            return node.kubectl("get pods");
        } catch (IOException e) {
            return "cannot list the pods: " + e.getMessage();
        }
    }

    private void step(String description) {
        progress.accept(seconds() + " s: " + description);
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }
}
