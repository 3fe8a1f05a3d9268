package io.lockstep.chaostests.reference;

import static io.lockstep.chaostests.reference.RentedMachines.EXCHANGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.Place;
import io.lockstep.cell.audit.ConditionalLines;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.process.status.StatusJson;
import io.lockstep.services.Await;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.TradingStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the reference cell through WireGuard, and follows the runbooks grow.md, lost-machine.md and sole-survivor.md. */
@Tag("slow")
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class LostMachinesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final String VENUE = "10.0.0." + EXCHANGE;
    private static final String PASSWORD = "\"password\":\"only for this test\"";

    private final RentedMachines machines;
    private final Map<Integer, Process> supervisors = new HashMap<>();
    private String apiKey = "";
    private String hookPath = "";

    LostMachinesTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        machines = new RentedMachines(directory);
    }

    @Test
    void shouldRebuildEachMachineAndThenTradeOnTheLast() throws Exception {
        assumeTrue(
                RentedMachines.areAvailable(), "needs root, wireguard-tools, wireguard-go, iptables, tcpdump and curl");
        try (machines) {
            machines.createNetwork();
            for (int machine = 1; machine <= EXCHANGE; machine++) {
                machines.rent(machine);
            }
            startCell();
            createCredentials();
            for (int machine = 1; machine <= 3; machine++) {
                rebuild(machine);
            }
            assertCredentialsWork(1);
            for (int machine = 1; machine <= 3; machine++) {
                assertThat(machines.output(machine).lines())
                        .filteredOn(line -> line.contains("HALTED"))
                        .isEmpty();
                assertThat(machines.sh(machine, "ss -Hltn").lines())
                        .allMatch(line -> line.contains("10.77.0.") || line.contains("127.0.0.1"));
            }
            continueOnMachine3();
            assertOnlyTunnelPackets();
            assertThat(ConditionalLines.fold(venueLines()).stream()
                            .filter(VenueLedgerFile.Line::isOrder)
                            .map(VenueLedgerFile.Line::clientOrderId))
                    .doesNotHaveDuplicates();
            stop(3);
            machines.lockstep(3, "archive verify --data-dir ../data/paper");
        }
    }

    private void startCell() throws Exception {
        final ReferenceCell cell = new ReferenceCell(machines.disk(1), machines.installation(1), new AtExchange());
        cell.init(20_000);
        cell.append(Harness.RENTED_REFERENCE.text());
        supervisors.put(1, machines.start(1, "node"));
        Await.until(
                "a log",
                INTERVAL,
                () -> machines.sh(1, "curl -s 127.0.0.1:20006/status || true").contains("LEADER"));
        stop(1);
        machines.lockstep(1, "grow --wireguard --hosts " + machines.hosts());
        cell.append("deployment.paper-venue = \"" + VENUE + ":20100\"");
        copySettings();
        machines.start(EXCHANGE, "venue-simulator");
        for (int machine = 3; machine >= 1; machine--) {
            if (machine > 1) {
                machines.sh(
                        1,
                        "mkdir -p %1$s; mv ../data/paper/node-%2$s %1$s"
                                .formatted(ReferenceCell.dataDir(machines.disk(machine)), machine - 1));
            }
            supervisors.put(machine, machines.start(machine, "up"));
        }
        Await.until("the first member", INTERVAL, () -> machines.output(1).contains("starting reference"));
        machines.lockstep(1, "status --processes-only --wait 4m");
        Await.until("the first apply", INTERVAL, () -> {
            copySettings();
            return machines.output(1).contains("deployed 1 bot");
        });
        cell.addMarketMaker();
        copySettings();
        Await.until("a quote", INTERVAL, () -> ledger().entries(ReferenceCell.MAKER) > 0);
        cell.placeBracket();
        cell.startQuoting();
        copySettings();
        awaitTrading(1);
    }

    private void copySettings() throws IOException {
        for (int machine = 2; machine <= EXCHANGE; machine++) {
            machines.sh(1, "cp -au . " + machines.folder(machine));
        }
    }

    private void rebuild(int machine) throws Exception {
        final int survivor = machine % 3 + 1;
        machines.destroy(machine);
        awaitEntries(List.of(ReferenceCell.PORTFOLIO, ReferenceCell.MAKER));
        machines.rent(machine);
        supervisors.put(
                machine,
                machines.start(machine, "rejoin --from " + machines.folder(survivor) + " --hosts " + machines.hosts()));
        awaitReady(machine);
        awaitTrading(machine);
    }

    /** That machine has had no gateway, feed or edge. */
    private void continueOnMachine3() throws Exception {
        Await.until(
                "its copy of the users",
                () -> Files.exists(ReferenceCell.dataDir(machines.disk(3)).resolve("node-2/edge-users")));
        stop(3);
        assertThat(machines.attempt(3, "shrink --others-are-off").output()).contains("still running: member-0");
        awaitEntries(List.of(ReferenceCell.MAKER)); // the survivor's log lacks these
        machines.destroy(1);
        machines.destroy(2);
        machines.lockstep(3, "shrink --others-are-off");
        machines.sh(3, "wg-quick down lockstep3");
        supervisors.put(3, machines.start(3, "up"));
        machines.lockstep(3, "status --wait 4m");
        Await.until(
                "the reconciliation",
                INTERVAL,
                () -> !machines.lockstep(3, "command show").contains("NOT YET"));
        assertThat(machines.lockstep(3, "command show")).contains("HALTED, cause LOG_LOSS");
        assignRecoveredPositions(3);
        machines.lockstep(3, "resume --yes");
        awaitTrading(3);
        assertCredentialsWork(3);
    }

    /** The log may have lost that the bot's pair list added a shard. The cell rejects an assignment until that list has recovered the shard. */
    private void assignRecoveredPositions(int machine) throws Exception {
        Await.until("the bot to own its positions at the venue", INTERVAL, () -> {
            final List<TradingStatus.Position> positions = positions(machine);
            final List<String> unownedShards = positions.stream()
                    .filter(each -> each.stopState() == StopState.UNOWNED)
                    .map(TradingStatus.Position::shard)
                    .distinct()
                    .toList();
            for (final String shard : unownedShards) {
                System.out.println(
                        machines.attempt(machine, "command assign --shard " + shard + " --to " + ReferenceCell.BOT)
                                .output());
            }
            final List<OwnerLedger.Key> listed = positions.stream()
                    .map(each -> new OwnerLedger.Key(each.owner(), each.shard()))
                    .toList();
            return unownedShards.isEmpty()
                    && ledger().trades().keySet().stream()
                            .filter(key -> key.owner().equals(ReferenceCell.BOT))
                            .allMatch(listed::contains);
        });
    }

    /** Positions change faster than the command status starts, so this asks a member. */
    private List<TradingStatus.Position> positions(int machine) throws IOException {
        final DeployedProcess member = Deployment.load(machines.folder(machine).resolve("lockstep.conf"))
                .all(ProcessKind.MEMBER)
                .getFirst();
        final String json = machines.sh(machine, "curl -sf -m 10 " + member.status() + "/trading || true");
        return StatusJson.read(json, TradingStatus.class)
                .map(TradingStatus::positions)
                .orElse(List.of());
    }

    private void awaitReady(int machine) throws Exception {
        Await.until(
                "the tunnel", INTERVAL, () -> machines.sh(machine, "ip address").contains("10.77.0."));
        machines.lockstep(machine, "status --wait 4m");
    }

    private void awaitTrading(int machine) throws Exception {
        awaitEntries(List.of(ReferenceCell.BOT, ReferenceCell.PORTFOLIO, ReferenceCell.MAKER, ReferenceCell.HEDGED));
        Await.until("each position's stop and backstop, and a balanced hedge", INTERVAL, () -> {
            final List<TradingStatus.Position> positions = positions(machine);
            final List<String> findings = new ArrayList<>(TraderChecks.unprotected(ledger(), positions));
            findings.addAll(new HedgeLedger(venueLines()).findings());
            System.out.println("findings on machine " + machine + ": " + findings);
            return findings.isEmpty();
        });
    }

    private void awaitEntries(List<String> strategies) throws Exception {
        final OwnerLedger before = ledger();
        for (final String strategy : strategies) {
            Await.until(
                    "an entry of " + strategy, INTERVAL, () -> ledger().entries(strategy) > before.entries(strategy));
        }
    }

    private void createCredentials() throws Exception {
        final Matcher link =
                Pattern.compile("link for operator: \\S+welcome=(\\S+)").matcher(machines.output(1));
        assertThat(link.find()).isTrue();
        request(1, "POST /v1/session", "{\"link\":\"" + link.group(1) + "\"}");
        request(1, "PUT /v1/password", "{" + PASSWORD + "}");
        apiKey = request(1, "POST /v1/keys", "{\"name\":\"script\",\"rights\":\"read\"}")
                .required("key")
                .asText();
        request(1, "PUT /v1/hooks/alerts", "{\"shards\":\"BTCUSDT.spot#0\",\"maxPosition\":\"100\"}");
        hookPath = request(1, "POST /v1/hooks/alerts/secret", "{}")
                .required("url")
                .asText()
                .replaceFirst(".*/v1/", "/v1/");
        assertCredentialsWork(1);
        Await.until(
                "a member's copy",
                () -> UsersCopy.read(ReferenceCell.dataDir(machines.disk(2)).resolve("node-1"))
                        .text()
                        .contains("hook alerts"));
    }

    private void assertCredentialsWork(int machine) throws IOException {
        final String curl = "curl -s -m 30 -o /dev/null -w '%{http_code}' '127.0.0.1:20130";
        assertThat(machines.sh(machine, curl + "/v1/keys' -H 'Authorization: Bearer " + apiKey + "'"))
                .isEqualTo("200");
        // An empty signal is authenticated, and then rejected as invalid.
        assertThat(machines.sh(machine, curl + hookPath + "' --json {}")).isIn("400", "422");
        assertThat(machines.sh(machine, curl + hookPath + "x' --json {}")).isEqualTo("401");
        request(machine, "POST /v1/session", "{\"person\":\"operator\"," + PASSWORD + "}");
    }

    private JsonNode request(int machine, String route, String body) throws IOException {
        return JSON.readTree(machines.sh(
                machine,
                "curl -s -m 30 --fail-with-body -b ../cookies -c ../cookies -H 'Origin: http://127.0.0.1:20130' --json '%s' -X %s"
                        .formatted(body, route.replace(" ", " '127.0.0.1:20130") + "'")));
    }

    /** The kernel adds neighbour discovery, and reports tunnel packets for a port that is closed. */
    private void assertOnlyTunnelPackets() throws IOException {
        final String tunnel = "(udp src port 51820 and udp dst port 51820 and udp[8] <= 4 and udp[9:2] = 0)";
        assertThat(machines.captured(tunnel)).hasSize(1_000);
        assertThat(machines.captured(
                        "not (" + tunnel + " or arp or igmp or ip6 multicast or (icmp and icmp[30:2] = 51820))"))
                .isEmpty();
    }

    private void stop(int machine) throws InterruptedException {
        final Process process = Objects.requireNonNull(supervisors.remove(machine));
        process.destroy();
        assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
    }

    private OwnerLedger ledger() throws IOException {
        return new OwnerLedger(venueLines());
    }

    private List<VenueLedgerFile.Line> venueLines() throws IOException {
        return VenueLedgerFile.readAllExchanges(CellReport.ledgerIn(ReferenceCell.dataDir(machines.disk(EXCHANGE))));
    }

    private static final class AtExchange implements Place {
        @Override
        public String host(String process) {
            return VENUE;
        }

        @Override
        public int basePort() {
            return 20_000;
        }

        @Override
        public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
            throw new IllegalStateException("lockstep up starts the processes");
        }
    }
}
