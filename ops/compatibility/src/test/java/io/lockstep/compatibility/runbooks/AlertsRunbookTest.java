package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.services.Await;
import io.lockstep.services.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every remedy of alerts.md on a cell with one member. */
@Tag("slow")
@Tag("long")
final class AlertsRunbookTest {
    private static final String HOST = PackagedCell.host(1);

    private final Runbook page = new Runbook("alerts");

    /** Without TLS, the edge listens on 127.0.0.1, which other tests share. */
    private final int edgePort = Server.freePort();

    private final String edge = "http://127.0.0.1:" + edgePort;

    @TempDir
    private Path directory;

    AlertsRunbookTest() throws IOException {}

    @Test
    void shouldRunEveryCommand() throws Exception {
        try (PackagedCell cell = new PackagedCell(directory)) {
            cell.install(PackagedCell.ROOT, "installed");
            cell.start(1, """
                deployment { members = ["%s:20000"], edge = "%<s:%d" }
                runner { members = ${deployment.members}, principals = secrets/operator, beside-gateway = true, offline = true, http-port = 0 }
                """.formatted(HOST, edgePort));
            resumeAStrategy(cell);
            endAHalt(cell);
            limitLosses(cell);
            keepAStopAndClose(cell);
            assertThat(cell.run(page.command("snapshot"))).contains("snapshot");
            testAChannel(cell);
            readABotsFailure(cell);
            showFirmLimits(cell);
            page.assertAllUsedIncludingInline();
            cell.flatten();
            cell.audit();
        }
    }

    private void resumeAStrategy(PackagedCell cell) throws Exception {
        cell.awaitOutput(page.command("lockstep status"), "member-0");
        cell.run("lockstep strategy pause maker-btc-spot");
        cell.awaitOutput(page.command("show"), "maker-btc-spot[^\n]*PAUSED");
        cell.run(page.command("strategy resume", "NAME", "maker-btc-spot"));
        cell.awaitOutput(page.command("show"), "maker-btc-spot[^\n]*RUNNING");
    }

    private void endAHalt(PackagedCell cell) throws IOException {
        cell.run("lockstep halt");
        final String change = cell.request(page.command("lockstep resume"));
        cell.run("lockstep command --set principal=operator-2 approve " + change);
        assertThat(cell.run(page.command("show"))).contains("halts: none");
        assertThat(cell.run(page.command("lockstep logs"))).contains("member-0");
    }

    private void limitLosses(PackagedCell cell) throws Exception {
        cell.run(page.command("limit daily-loss"));
        cell.run(page.command("exit", "NAME", "maker-btc-spot"));
        cell.awaitOutput(page.command("show"), "(?s)maker-btc-spot[^\n]*STOPPED.*daily-loss +500");
    }

    private void keepAStopAndClose(PackagedCell cell) throws Exception {
        cell.run("lockstep command submit --shard 1 BUY 0.01 --bracket-stop 58000 --bracket-take-profit 62000");
        final long order = cell.restOrder(1);
        cell.run("lockstep command cancel-all --keep-exits");
        Await.until("the cancellation", () -> cell.has("cancelled", order));
        assertThat(cell.run(page.command("show"))).containsPattern("stop 58000.* ARMED");
        cell.run(page.command("close", "BTCUSDT", "BTC/USDT:USDT"));
        Await.until("the closed position", () -> !cell.run(page.command("show")).contains("stop 58000"));
        assertThat(cell.run(page.command("pnl"))).contains("by hand");
    }

    private void testAChannel(PackagedCell cell) throws IOException {
        final HttpServer slack = HttpServer.create(new InetSocketAddress(InetAddress.getByName(HOST), 0), 0);
        slack.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        slack.start();
        try {
            cell.configure("connect.notify.slack.url = \"http://%s:%d/\""
                    .formatted(HOST, slack.getAddress().getPort()));
            assertThat(cell.run(page.command("notify test"))).containsPattern("ok +slack");
        } finally {
            slack.stop(0);
        }
    }

    private void readABotsFailure(PackagedCell cell) throws Exception {
        signIn(cell, "admin");
        post(cell, "people", "{\"name\":\"desk\",\"roles\":\"operator,developer,runner\",\"principal\":\"operator\"}");
        signIn(cell, "desk");
        final String key = post(cell, "keys", "{\"name\":\"bots\",\"rights\":\"read,strategies,push,run\"}")
                .replaceAll("(?s).*\"key\":\"([^\"]+).*", "$1");
        final String access = "env LOCKSTEP_URL=" + edge + " LOCKSTEP_API_KEY=" + key + " ";
        Files.writeString(directory.resolve("broken.py"), "raise ValueError('the model is missing')\n");
        cell.spawn("runner", access + "lockstep bot runner --name runner");
        cell.run(access + "lockstep bot push broken.py --no-check");
        cell.awaitOutput("curl -s -b cookies " + edge + "/v1/runners", "\"runner\"");
        cell.run(access + "lockstep bot start broken");
        cell.awaitOutput(access + page.command("bot logs", "NAME", "broken"), "the model is missing");
        cell.run(access + "lockstep bot stop broken");
    }

    private void signIn(PackagedCell cell, String user) throws Exception {
        final String link = "sed -n 's/.*" + user + ".*welcome=//p' data/logs/edge.log";
        cell.awaitOutput(link, "\\w");
        post(cell, "session", "{\"link\":\"" + cell.run(link).strip() + "\"}");
    }

    private String post(PackagedCell cell, String route, String body) throws IOException {
        return cell.run("curl -sSf -b cookies -c cookies -d '" + body + "' " + edge + "/v1/" + route);
    }

    private void showFirmLimits(PackagedCell cell) throws Exception {
        cell.run("lockstep principals secrets/risk-1 --names risk-1");
        cell.configure("deployment.risk { 1 = \"" + HOST + ":20180\" }, risk.limits.assets.BTC = 2000000");
        cell.spawn("risk", "lockstep risk");
        cell.awaitOutput(page.command("risk status"), "(?s)USED +UNMANAGED.*BTC +2000000");
    }
}
