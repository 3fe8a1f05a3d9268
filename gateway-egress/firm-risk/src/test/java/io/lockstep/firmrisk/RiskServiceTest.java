package io.lockstep.firmrisk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import io.lockstep.firmrisk.budget.FirmLimit;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.process.HostPort;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.status.StatusClient;
import io.lockstep.services.Await;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service between a real member and the paper venue, while each of them fails. */
@Tag("slow")
final class RiskServiceTest {
    private final int memberPort = FreePorts.reserve(10);
    private final int venuePort = memberPort + 10;
    private final int statusPort = memberPort + 11;

    @TempDir
    Path directory;

    RiskServiceTest() throws IOException {}

    @Test
    void shouldRejectAKeyThatMayTradeOrWithdraw() throws IOException {
        VenueReader.requireReadOnly(new AccountReview.Rights(true, false, false, false));
        assertThatThrownBy(() -> VenueReader.requireReadOnly(new AccountReview.Rights(true, true, false, true)))
                .hasMessageContaining("may trade");
        assertThatThrownBy(() -> VenueReader.requireReadOnly(new AccountReview.Rights(true, false, true, true)))
                .hasMessageContaining("may withdraw");
    }

    @Test
    void shouldWithholdBudgetsDuringFailuresAndResumeByItself() throws Exception {
        Principals.create(directory.resolve("principals"), List.of("member-0", "risk-1"));
        final RiskConfig config = config();
        final Path file = Files.writeString(
                directory.resolve("lockstep.conf"), "deployment.members = [\"127.0.0.1:" + memberPort + "\"]\nrisk {}");
        try (RiskService service = new RiskService(config, new LimitsEndpoint(file, List.of(), config.policy()))) {
            try (Member _ = member("node")) {
                await(
                        "a budget without the account",
                        List.of(service),
                        cell -> cell.budgetValid() && cell.accounts().isEmpty());
                try (VenueProcess venue = venue()) {
                    await(
                            "the account",
                            List.of(service, venue),
                            cell -> cell.accounts().contains(0));
                }
                await(
                        "the account's withdrawal",
                        List.of(service),
                        cell -> cell.accounts().isEmpty());
            }
            copy("node", "backup");
            try (Member _ = member("node");
                    VenueProcess venue = venue()) {
                await(
                        "both reconnections",
                        List.of(service, venue),
                        cell -> cell.accounts().contains(0));
            }
            await("the outage", List.of(service), cell -> !cell.reachable());
            try (Member _ = member("backup");
                    VenueProcess venue = venue()) {
                await(
                        "a budget for the restored cell",
                        List.of(service, venue),
                        cell -> cell.reachable()
                                && cell.budgetValid()
                                && cell.accounts().contains(0));
            }
        }
    }

    private void await(String what, List<WorkLoop.Worker> workers, Predicate<FirmStatus.Cell> condition)
            throws Exception {
        try (StatusClient client = new StatusClient(Duration.ofSeconds(10))) {
            Await.until(what, () -> {
                workers.forEach(WorkLoop.Worker::poll);
                return client.status(new HostPort("127.0.0.1", statusPort), FirmStatus.class)
                        .filter(status -> condition.test(status.cells().getFirst()))
                        .isPresent();
            });
        }
    }

    private RiskConfig config() {
        final RiskConfig.Cell cell = new RiskConfig.Cell(
                "a",
                new ClusterAddress(List.of("127.0.0.1:" + memberPort), "127.0.0.1"),
                PrincipalsSource.inFile(directory.resolve("principals")),
                "risk-1",
                directory.resolve("strategies").toString(),
                GatewayConfig.load(
                        null,
                        List.of(
                                "venue-url=http://127.0.0.1:" + venuePort,
                                "accounts=[{id=0,venue=BINANCE_USDM,api-key=paper}]")));
        final FirmPolicy policy = new FirmPolicy(
                "USDT",
                List.of(FirmLimit.ofDailyLoss(100)),
                new TreeMap<>(Map.of("a", List.of(0))),
                IdleCell.LIFETIME_NS,
                IdleCell.LIFETIME_NS);
        return new RiskConfig(1, policy, List.of(cell), Duration.ofMillis(500), "127.0.0.1", statusPort);
    }

    private Member member(String name) throws IOException {
        return new Member(NodeConfig.load(
                null,
                List.of(
                        "id=0",
                        "members=[\"127.0.0.1:" + memberPort + "\"]",
                        "data-dir=" + directory.resolve(name),
                        "principals=" + directory.resolve("principals"),
                        "log-term-length=1m",
                        "segment-length=1m")));
    }

    private VenueProcess venue() throws IOException {
        return new VenueProcess(VenueConfig.load(
                null,
                List.of("port=" + venuePort, "http-port=0", "speed=0.1", "data-dir=" + directory.resolve("venue"))));
    }

    private void copy(String from, String to) throws IOException {
        final Path source = directory.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (final Path file : files.toList()) {
                Files.copy(file, directory.resolve(to).resolve(source.relativize(file)));
            }
        }
    }
}
