package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.audit.VenueLedgerFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Causes each runbook's incident in turn, on one cell, and follows the page until the cell trades again. */
@Tag("slow")
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class RecoveryRunbooksTest {
    @Test
    void shouldRecoverFromEachIncident(@TempDir Path directory) throws Exception {
        try (PackagedCell cell = new PackagedCell(directory)) {
            cell.start(PackagedCell.ROOT, 1);
            noOrders(cell, new Runbook("no-orders"));
            damagedLog(cell, new Runbook("damaged-log"));
            replay(cell, new Runbook("replay-an-incident"));
            ledgerDifference(cell, new Runbook("ledger-difference"));
            lostGateway(cell, new Runbook("lost-gateway"));
            cell.run("lockstep kill");
            cell.audit();
        }
    }

    private static void approve(PackagedCell cell, Runbook page, String example, String request) throws IOException {
        cell.run(page.command(example, "THEIR-NAME", "operator-2", example, "approve " + cell.request(request)));
    }

    private static void noOrders(PackagedCell cell, Runbook page) throws Exception {
        cell.run("lockstep kill --shard 0");
        assertThat(cell.run(page.command("command show"))).contains("COMMAND", "resume --shard");
        cell.run("lockstep command submit --shard 0 BUY 0.01", 1);
        cell.awaitOutput(page.command("engine_refused"), "HALTED");
        approve(cell, page, "approve 1", page.command("lockstep resume"));
        assertThat(cell.run(page.command("archive log"))).contains("HALTED");
        assertThat(cell.run(page.command("for port"))).contains("LEADER", "FOLLOWER");
        assertThat(cell.run(page.command(":20110"))).contains("\"trading\":true");
        assertThat(cell.run(page.command(":20101"))).contains("SYNCED");
        cell.awaitTrading();
        page.assertAllUsedExcept();
    }

    private static void damagedLog(PackagedCell cell, Runbook page) throws Exception {
        cell.run("lockstep backup --from data/node-0 --to backup/node-0");
        cell.run(page.command("process stop"));
        cell.run(
                "head -c 512 /dev/zero | tr '\\0' x | dd of=data/node-1/archive/0-0.rec bs=512 seek=40 conv=notrunc,nocreat");
        assertThat(cell.run(page.command("archive verify"), 1)).contains("member 1, position", "NOT all agree");
        assertThat(cell.run(page.command("replace --id 1"))).contains("member 1 is replaced");
        assertThat(cell.run(page.command("--from /backup", "/backup", "backup")))
                .contains("member 1 is replaced");
        cell.run(page.command("process start"));
        cell.run("lockstep status --wait 2m");
        cell.run(page.command("checkpoint"));
        assertThat(cell.run(page.command("archive verify"))).contains("all agree");
        page.assertAllUsedExcept();
    }

    private static void replay(PackagedCell cell, Runbook page) throws IOException {
        final VenueLedgerFile.Line sent =
                VenueLedgerFile.parse(cell.facts("order").getFirst());
        final String order = Long.toString(Long.parseLong(sent.clientOrderId().split("-", -1)[3], 36));
        final String minute = Instant.EPOCH.plusNanos(sent.timeNs()).toString().substring(0, 16);
        cell.run(page.command("mkdir", "data/live", "data"));
        assertThat(cell.run(page.command("archive why", "42", order))).contains("maker-btc-spot");
        assertThat(cell.run(page.command("--order", "42", order))).contains("order " + order);
        final String period = page.command(
                "--shard 2", "2026-11-21T07:35", minute, "2026-11-21T07:36", minute, "--shard 2", "--shard 0");
        assertThat(cell.run(period)).contains(minute);
        assertThat(cell.run(page.command("archive wire", "L-1-2-16-1", sent.clientOrderId())))
                .contains("SENT");
        page.assertAllUsedExcept();
    }

    private static void ledgerDifference(PackagedCell cell, Runbook page) throws Exception {
        final String venue = " --status-url http://" + PackagedCell.host(1) + ":20102";
        cell.run(page.command("simulator deposit") + venue);
        cell.run(page.command("simulator withdraw") + venue);
        cell.awaitOutput("lockstep command show", "cause DIFFERENCE");
        cell.awaitOutput(page.command("command ledger"), "(?s)BTC +\\S+ +-2 .*USDT +\\S+ +500 ");
        cell.run(page.command("archive log"));
        cell.run("lockstep command drop " + cell.request(page.command("accept-balances")));
        approve(cell, page, "approve 7", page.command("correct --account"));
        approve(cell, page, "approve 7", page.command("correct --account", "500 USDT", "-2 BTC"));
        cell.run("lockstep kill --shard 1"); // as a position difference would
        cell.run("lockstep command drop " + cell.request(page.command("correct --shard")));
        approve(cell, page, "approve 7", page.command("tolerance"));
        approve(cell, page, "approve 8", page.command("lockstep resume"));
        cell.awaitTrading();
        page.assertAllUsedExcept();
    }

    private static void lostGateway(PackagedCell cell, Runbook page) throws Exception {
        cell.run("touch data/run/gateway-1.pid.stopped; kill -KILL $(cut -d' ' -f1 data/run/gateway-1.pid)");
        cell.run(page.command("process stop"));
        cell.run("rm -r data/gateway-1; sed -i 's/gateways { 1 =/gateways { 3 =/' lockstep.conf");
        cell.spawn("gateway-3", page.command("gateway --id 3"));
        cell.awaitOutput(page.command("curl"), "(\"trading\":true,\"inDoubt\":0.*){2}");
        cell.awaitTrading();
        page.assertAllUsedExcept();
    }
}
