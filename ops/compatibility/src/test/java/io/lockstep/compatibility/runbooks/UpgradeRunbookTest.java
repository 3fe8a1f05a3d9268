package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.PostgresServer;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * From the last release's package to this build, with every kind of strategy. {@code -Dlockstep.released=DIR} names a tree in which that
 * release is already built, and {@code -Dlockstep.small=true} runs one member instead of three machines.
 */
@Tag("slow")
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class UpgradeRunbookTest {
    private static final String ONE_MEMBER = "deployment.members = [\"" + PackagedCell.host(1) + ":20000\"]\n";
    private static final String SWAP = "mv installed SWAP; mv NEW installed; mv SWAP NEW";

    @Test
    void shouldKeepEveryStrategyTradingAndLoseNoOrder(@TempDir Path directory) throws Exception {
        final Runbook page = new Runbook("upgrade");
        try (PostgresServer postgres = new PostgresServer();
                KafkaServer kafka = new KafkaServer(false);
                PackagedCell cell = new PackagedCell(directory)) {
            final Connectors connectors = new Connectors(postgres, kafka);
            final Traders traders = new Traders(cell, directory);
            cell.install(release(), "installed");
            cell.install(PackagedCell.ROOT, "NEW");
            final boolean isSmall = Boolean.getBoolean("lockstep.small");
            cell.start(isSmall ? 1 : 3, (isSmall ? ONE_MEMBER : "") + traders.settings() + connectors.start());
            traders.start();
            traders.awaitProtectedPositions();
            final List<Long> resting = List.of(cell.restOrder(0), cell.restOrder(1));
            final boolean hasNewLevel = !cell.run("lockstep command show").contains("behaviour level " + Levels.NEWEST);

            cell.run(page.command("certify"));
            cell.run(page.command("backup --from", "data/live", "data"));
            swapAndRestart(cell, page);
            awaitFill(connectors, "swing", Instant.now());
            swapAndRestart(cell, page); // the rollback
            cell.stopSuccessors();
            traders.startBots();
            awaitFill(connectors, "swing", Instant.now());
            cell.run(SWAP);
            if (hasNewLevel) {
                for (int id = 0; id < (isSmall ? 1 : 3); id++) {
                    cell.run("lockstep process restart member-" + id + "; lockstep status --wait 4m");
                }
                cell.awaitOutput(page.command("command upgrade"), "process \\d+ .*swing.py");
            }
            final String outdated = cell.run(page.command("lockstep upgrade"));
            assertThat(outdated).containsPattern("restarting .*bot runner").containsPattern("restarting .*swing.py");
            cell.run(PackagedCell.find("(kill -KILL \\d+)", outdated));
            cell.spawn("new-up", "lockstep up");
            cell.awaitOutput(
                    page.command("command upgrade"),
                    "behaviour level (\\d+ → )?" + Levels.NEWEST + "( is already|\\n)");
            final String lastUpgrade = cell.run(page.command("lockstep upgrade"));
            assertThat(lastUpgrade).contains("all processes are up to date");
            page.assertAllUsedExcept("--kubernetes");

            traders.awaitProtectedPositions();
            connectors.awaitCount(
                    "position_owners WHERE strategy IN ('" + String.join("', '", Traders.NAMES) + "')",
                    Traders.NAMES.size());
            final Instant raised = Instant.now();
            traders.causeTrades();
            for (final String name : Traders.NAMES) {
                awaitFill(connectors, name, raised);
            }
            assertThat(resting).noneMatch(order -> cell.has("cancelled", order));

            cell.flatten();
            Await.until("the cancellations", () -> resting.stream().allMatch(order -> cell.has("cancelled", order)));
            connectors.assertEachFillOnce(cell.facts("fill").size());
            cell.audit();
        }
    }

    private static Path release() throws IOException {
        final String built = System.getProperty("lockstep.released");
        return built == null
                ? ReleasedBuild.of(PackagedCell.ROOT, ReleasedBuild.previous(PackagedCell.ROOT))
                        .home()
                : Path.of(built);
    }

    /** Exchanges the installed version with the other one. */
    private static void swapAndRestart(PackagedCell cell, Runbook page) throws Exception {
        cell.run(SWAP);
        final String output = cell.run(page.command("lockstep upgrade"));
        assertThat(output).contains("restarting member-0", "restarting gateway-1", "restarting connect-1");
        cell.awaitTrading();
    }

    private static void awaitFill(Connectors connectors, String strategy, Instant since) throws Exception {
        connectors.awaitCount("fills WHERE strategy = '" + strategy + "' AND time > '" + since + "'", 1);
    }
}
