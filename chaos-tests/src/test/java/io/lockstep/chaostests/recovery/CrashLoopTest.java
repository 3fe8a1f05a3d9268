package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.deploy.up.ProcessMain;
import io.lockstep.clusternode.QuarantineMain;
import io.lockstep.clusternode.ReplaceMain;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.services.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows ops/runbooks/crash-loop.md, for an allocation that fits the strategy's budget but not the heap. */
@Tag("slow")
@Tag("long")
final class CrashLoopTest {
    @Test
    void shouldResumeAfterOneMemberHasQuarantinedTheStrategy(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (DeployedCell cell = new DeployedCell(
                directory, "-Xmx92m", port -> "deployment.backup = \"127.0.0.1:" + (port + 30) + "\"")) {
            cell.up();
            cell.awaitReady();
            quarantineAfterCrash(cell);
            cell.awaitReady();
            cell.awaitShown("greedy.*FAULTED", "good.*ARMED", "greedy.*ARMED", "LOG_LOSS");
            cell.resume();
            cell.command("set good size 0.02");
            cell.awaitShown("0\\.02 .*good.*ARMED");
            assertThat(cell.filledOrders()).containsExactly("0.010", "0.010", "0.010");

            cell.run(new ProcessMain(), "STOP member-2").succeeded();
            cell.run(new ReplaceMain(), "--id 2 --fetch --wait 60").succeeded();
            for (final String copy : List.of("data", "data/backup")) {
                DeployedCell.execute(ArchiveMain.commandLine(), "verify", "--data-dir=" + directory.resolve(copy))
                        .succeeded();
            }
            // Between two crashes of the members, the edge may start and then find none that serves the jar.
            assertThat(cell.log("edge").replaceAll("ERROR.*\\R.*its jar cannot be fetched", ""))
                    .contains("OutOfMemoryError")
                    .doesNotContain("ERROR");
        }
    }

    @Test
    void shouldRestartAnEdgeWhoseLargerHeapHasSurvivedTheEntry(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (DeployedCell cell = new DeployedCell(directory, "-Xmx92m", _ -> "")) {
            cell.up();
            cell.awaitReady();
            cell.run(new ProcessMain(), "STOP edge").succeeded();
            cell.start(
                    "edge",
                    List.of("_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -Xmx512m"),
                    "edge",
                    "--config=" + cell.file());
            cell.awaitReady();

            quarantineAfterCrash(cell);

            Await.until(
                    "the edge's restart",
                    () -> Files.readString(directory.resolve("edge.log"))
                            .matches("(?s).*was quarantined after.*following member.*"));
            cell.awaitShown("greedy.*FAULTED");
            cell.awaitReady();
        }
    }

    private static void quarantineAfterCrash(DeployedCell cell) throws Exception {
        cell.deployHold("good", "greedy");
        cell.awaitShown("good.*ARMED", "greedy.*ARMED");

        cell.run(new CommandMain(), "--set timeout=10s set greedy megabytes 63"); // the crash can precede the response
        Await.until("a restart", () -> cell.log("member-0").contains("the previous run ended in strategy 2 (hold@"));
        cell.run(
                        new QuarantineMain(),
                        "--id 0 --position " + DeployedCell.find("quarantine --position (\\d+)", cell.log("member-0")))
                .succeeded();
    }
}
