package io.lockstep.chaostests.kubernetes;

import io.lockstep.cell.CellReport;
import io.lockstep.chaostests.chaos.containers.HostCommands;
import io.lockstep.codecs.Release;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs the chart, injects faults while the cell trades on paper, and compares the venue's ledger with the log. */
public final class KubernetesChaos {
    public static final String DESCRIPTION =
            "the Helm chart on a real kubelet: deleted pods, a lost volume and an upgrade; only on request";

    private static final int VOLUMES = 9;
    private static final int ORDERS_AFTER_A_FAULT = 20;

    private final KubernetesNode node;
    private final ChartRelease release;
    private final Path directory;
    private final ScenarioRunner run;

    private KubernetesChaos(KubernetesNode node, ScenarioRunner run) {
        this.node = node;
        this.run = run;
        directory = run.directory();
        release = new ChartRelease(node, ScenarioRunner.home());
    }

    /** @param image an archive of {@code package --image}; null builds one */
    public static void run(ScenarioRunner run, @Nullable Path image) throws IOException {
        final Path home = ScenarioRunner.home();
        if (image != null && !Files.isRegularFile(image)) {
            throw new IOException("--image must be a file from ./lockstep package --image, but is " + image);
        }
        run.report("starting a Kubernetes node; the first run installs it");
        try (KubernetesNode node = new KubernetesNode(
                home.resolve("chaos-tests/kubernetes"), run.directory().resolve("kubernetes"))) {
            if (image == null) {
                run.report("building the image");
                HostCommands.run(home.resolve("lockstep").toString(), "package", "--image", "--no-training");
            }
            node.load(
                    image == null
                            ? home.resolve("target/lockstep-" + Release.VERSION + "-image.tar")
                            : image.toAbsolutePath());
            run.started();
            run.result(Map.of("audit", ""));
            new KubernetesChaos(node, run).run();
        }
    }

    private void run() throws IOException {
        try {
            install();
            deleteLeader();
            deleteGateway();
            loseVolume();
            upgrade();
            final CellReport report = audit();
            run.audit(report.audit().venueOrders(), report.isGood(), report.summary());
            run.result(Map.of("audit", report.summary()));
            run.report("running a parameter search as an indexed Job");
            SplitSearch.check(node, release, directory.resolve("search"));
        } catch (IOException e) {
            run.violation(pods());
            throw e;
        }
    }

    private void install() throws IOException {
        node.kubectl(
                "label namespace default pod-security.kubernetes.io/enforce=restricted",
                "pod-security.kubernetes.io/warn=restricted");
        run.report("validating the manifests of " + String.join(", ", ChartRelease.ENVIRONMENTS) + " on the server");
        for (String environment : ChartRelease.ENVIRONMENTS) {
            release.validate(environment, directory.resolve("manifests").resolve(environment));
        }
        run.report("installing the chart");
        node.addVolumes(VOLUMES);
        release.install(directory.resolve("init"));
        awaitTrading();
    }

    private void deleteLeader() throws IOException {
        final String leader = release.leader();
        run.report("deleting the leader's pod, " + leader);
        delete(leader);
    }

    private void deleteGateway() throws IOException {
        final String gateway = release.activeGateway();
        run.report("deleting the active gateway's pod, " + gateway);
        delete(gateway);
    }

    private void loseVolume() throws IOException {
        final String member = release.leader();
        final Path lost = node.volume("data-" + member);
        run.report("deleting the leader's volume and pod, " + member);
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
        run.report("upgrading");
        final String image = node.kubectl("get pod lockstep-member-0 -o jsonpath={.status.containerStatuses[0].image}");
        node.images("tag", image, image + "-next");
        run.report(release.upgrade("image.tag=" + Release.VERSION + "-next"));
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
        run.report("trading: " + orders(ledger) + " orders at the venue");
    }

    private static long orders(Path ledger) throws IOException {
        try (Stream<String> lines = Files.lines(ledger, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains("\"fact\":\"order\"")).count();
        }
    }

    /** Lets every order end, stops the cell, and arranges its volumes like the data directory of a cell on one machine. */
    private CellReport audit() throws IOException {
        run.report("halting, and auditing the volumes");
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
}
