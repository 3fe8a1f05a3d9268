package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.CellReport;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.services.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real cell of {@code ./lockstep test}. It needs only the JDK. */
@Tag("slow")
final class StopAfterFailoverTest {
    @TempDir
    private Path directory;

    @TempDir
    private Path market;

    @Test
    void shouldCloseAPositionAtTheStopThatTheKilledLeaderAccepted() throws Exception {
        FlatMarket.record(market, "BTCUSDT", 60_000);
        FlatMarket.record(market, "ETHUSDT", 3_000);
        try (DeployedCell cell = new DeployedCell(directory, "-Xmx256m", _ -> settings());
                StatusClient http = new StatusClient(Duration.ofMinutes(1))) {
            cell.up();
            cell.awaitReady();
            cell.command("submit --shard 0 BUY 0.01 --bracket-stop 59000 --bracket-take-profit 62000");
            cell.awaitShown("backstop 58410");

            final Deployment deployment = Deployment.load(cell.file());
            final List<DeployedProcess> members = deployment.all(ProcessKind.MEMBER);
            kill(deployment, awaitLeader(http, members, ""));
            awaitLeader(http, members, "");
            assertThat(cell.filledOrders()).containsExactly("0.010");

            // Between the stop and the backstop, so only the cell can close the position. The venue reads it when up
            // restarts it.
            FlatMarket.record(market, "BTCUSDT", 58_800);
            FlatMarket.record(market, "ETHUSDT", 3_000);
            kill(deployment, cell.first(ProcessKind.VENUE));
            Await.until(
                    "the stop's fill at the venue", () -> cell.filledOrders().size() > 1);
            awaitLeader(http, members, "\"openOrders\":0");
            cell.awaitReady();

            // Bought at the ask, and sold at the bid.
            assertThat(cell.venueFills())
                    .extracting(fill -> fill.get("quantity") + " at " + Double.valueOf(fill.getOrDefault("price", "0")))
                    .containsExactly("0.010 at 60000.1", "0.010 at 58800.0");
        }
        final CellReport report = CellReport.of(directory.resolve("data"), List.of(), List.of());
        assertThat(report.audit().isGood()).as(report.summary()).isTrue();
        assertThat(report.leaderChanges()).isPositive();
    }

    private String settings() {
        return """
                deployment.edge = ""
                venue { source = "file:%s", speed = "1" }
                """.formatted(market);
    }

    private static void kill(Deployment deployment, DeployedProcess process) throws Exception {
        final ProcessHandle running = PidFile.of(deployment, process).running().orElseThrow();
        running.destroyForcibly();
        Await.until("the end of " + process.name(), () -> !running.isAlive());
    }

    /** Waits for a leader whose status contains this text. */
    private static DeployedProcess awaitLeader(StatusClient http, List<DeployedProcess> members, String text)
            throws Exception {
        final List<DeployedProcess> leaders = new ArrayList<>();
        Await.until(
                "a leader " + text,
                Duration.ofMillis(200),
                () -> leaders.addAll(members.stream()
                        .filter(member -> leads(http, member, text))
                        .toList()));
        return leaders.getFirst();
    }

    private static boolean leads(StatusClient http, DeployedProcess member, String text) {
        try {
            final String status = http.send("GET", URI.create("http://" + member.status() + "/status"))
                    .body();
            return status.contains("\"role\":\"LEADER\"") && status.contains(text);
        } catch (IOException _) {
            return false; // it is restarting
        }
    }
}
