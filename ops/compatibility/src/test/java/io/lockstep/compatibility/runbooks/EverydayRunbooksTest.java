package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** init, up, trade, upgrade, the emergency stop and an audit, on one cell with three hosts. */
@Tag("slow")
@Tag("long")
final class EverydayRunbooksTest {
    @Test
    void shouldKeepAnOrderThroughAnUpgradeAndCancelItWithABrokenFile(@TempDir Path directory) throws Exception {
        try (PackagedCell cell = new PackagedCell(directory)) {
            cell.start(PackagedCell.ROOT, 3);
            final long order = cell.restOrder(1);
            upgrade(cell);
            tightenALimit(cell);
            stopOneProcess(cell);
            final Runbook page = new Runbook("stop-trading-now");
            for (final String scope : List.of("--strategy", "--shard", "--account")) {
                // Two of this cell's markets have the pair.
                final String kill = page.command("kill " + scope).replace("BTCUSDT", "BTCUSDT.spot#0");
                assertThat(cell.run(kill)).contains("HALTED");
            }
            assertThat(cell.has("cancelled", order)).isFalse();

            cell.configure("cell {");
            assertThat(cell.run(page.command("lockstep kill")))
                    .contains("the file is invalid", "everything: trading is HALTED");
            Await.until("the cancellation", () -> cell.has("cancelled", order));
            cell.configure("}");
            assertThat(cell.facts("order"))
                    .filteredOn(line -> line.contains("USDM"))
                    .hasSize(1);
            page.assertAllUsedExcept("sudo");
            cell.audit();
        }
    }

    private static void upgrade(PackagedCell cell) throws Exception {
        final String upgrade = new Runbook("upgrade").command("lockstep upgrade");
        assertThat(cell.run(upgrade)).contains("all processes are up to date");
        cell.configure("gateway.absence-margin = 2s, node.snapshots.every = 2h");
        assertThat(cell.run(upgrade)).contains(", the leader", ", which trades", "restarted 5 ");
        cell.awaitTrading();
    }

    private static void tightenALimit(PackagedCell cell) throws IOException {
        cell.configure("cell.btc.max-position = 0.25");
        assertThat(cell.run("lockstep command apply --dry-run")).contains("→ 0.25", "2 change(s)");
        assertThat(cell.attempt("lockstep doctor").output()).containsPattern("not applied: .*max-position");
        cell.run("lockstep command apply");
        assertThat(cell.attempt("lockstep doctor").output()).contains("OK    limits");
    }

    private static void stopOneProcess(PackagedCell cell) throws IOException {
        cell.run("lockstep process stop feed-1");
        assertThat(cell.run("lockstep status", 1)).containsPattern("feed-1 .* down");
        cell.run("lockstep process start feed-1");
        cell.run("lockstep status --wait 150s");
    }
}
