package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.deploy.status.StatusMain;
import io.lockstep.cli.LockstepMain;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cell of real processes, and a real ZooKeeper server that is down when the cell starts and when it stops. */
@Tag("slow")
@Tag("long")
final class DiscoveryTest {
    private static final int SOME_ORDERS = 5;

    private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
    private final int port = InstanceSpec.getRandomPort();
    private final String servers = "127.0.0.1:" + port;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        processes.values().forEach(ChildProcess::kill);
    }

    @Test
    void shouldBeFoundByNameAndTradeWhileZooKeeperIsDown() throws Exception {
        startCell();
        awaitOrders();
        assertThat(Cli.run(new DiscoverMain(), "--zookeeper", servers, "--timeout", "100ms")
                        .expect(1))
                .contains("did not respond");

        final Map<String, Object> loopback = Map.of("clientPortAddress", "127.0.0.1");
        try (TestingServer _ =
                new TestingServer(new InstanceSpec(null, port, -1, -1, true, -1, -1, -1, loopback), true)) {
            Await.until("all processes", () -> registered().equals(List.of("edge", "feed-1", "gateway-1", "member-0")));
            assertThat(Cli.run(new DiscoverMain(), "prod", "--zookeeper", servers)
                            .expect(0))
                    .containsPattern("prod +member-0 +127.0.0.1 +http://127.0.0.1:");
            assertThat(show("prod").expect(0)).contains("BTC/USDT at Binance");
            assertThat(show("prd").expect(2)).contains("Registered cells: prod");

            Objects.requireNonNull(processes.get("edge")).stop();
            Await.until("the edge to leave", () -> !registered().contains("edge"));
        }

        awaitOrders();
        final ChildProcess gateway = Objects.requireNonNull(processes.get("gateway"));
        gateway.stop();
        assertThat(gateway.exitCode()).as("it did not have to be killed").isIn(0, 143);
    }

    private void startCell() throws IOException {
        final Deployment deployment = Cli.init(directory);
        final String config = deployment.file().toString();
        Files.writeString(
                deployment.file(),
                "deployment { name = prod, zookeeper = \"%s\", members = [\"%s\"] }\nnode.idle = sleep\n"
                        .formatted(
                                servers,
                                deployment.all(ProcessKind.MEMBER).getFirst().address()),
                StandardOpenOption.APPEND);
        final List<String> jvm =
                ChildProcess.jvmArguments(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
        for (final String command : List.of("node", "venue-simulator", "feed", "gateway", "edge")) {
            final ChildProcess process = new ChildProcess(
                    command,
                    directory,
                    ChildProcess.command(jvm, LockstepMain.class.getName(), List.of(command, "--config", config)));
            processes.put(command, process);
            process.start();
        }
        Cli.run(new StatusMain(), "--config", config, "--wait", "150s", "--processes-only")
                .expect(0);
        Cli.run(new CommandMain(), "--config", config, "--set", "timeout=60s", "apply")
                .expect(0);
    }

    /** As on a person's machine, which has their secret and no deployment file. */
    private Cli show(String cell) {
        return Cli.run(
                new CommandMain(),
                "--cell-name=" + cell,
                "--set=zookeeper=" + servers,
                "--set=principals=" + directory.resolve("secrets/operator"),
                "--set=timeout=60s",
                "show");
    }

    private List<String> registered() throws IOException {
        final JsonNode listing = new ObjectMapper()
                .readTree(Cli.run(new DiscoverMain(), "--zookeeper", servers, "--json")
                        .expect(0));
        return listing.at("/cells/0/processes").findValuesAsText("name");
    }

    private void awaitOrders() throws Exception {
        final long wanted = orders() + SOME_ORDERS;
        Await.until("orders at the venue", () -> orders() >= wanted);
    }

    private long orders() throws IOException {
        try (Stream<String> facts = Files.lines(directory.resolve("data/venue/venue-ledger.jsonl"))) {
            return facts.filter(fact -> fact.contains("\"fact\":\"order\"")).count();
        }
    }
}
