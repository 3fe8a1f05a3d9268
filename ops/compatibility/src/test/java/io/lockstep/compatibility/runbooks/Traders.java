package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.JarBuilder;
import io.lockstep.services.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A jar, a bot under {@code bot run}, a Freqtrade bot under a runner, and a webhook, each with an open position. */
final class Traders {
    static final List<String> NAMES = List.of("hold", "swing", "steady", "alerts");

    private static final Path SOURCES = Path.of("src/test/resources/upgrade");

    private final PackagedCell cell;
    private final Path directory;
    private final int edgePort;
    private final String edge;
    private String withKey = "";
    private String hookUrl = "";

    Traders(PackagedCell cell, Path directory) throws IOException {
        edgePort = Server.freePort();
        edge = "http://127.0.0.1:" + edgePort;
        this.cell = cell;
        this.directory = directory;
    }

    /** For the deployment file. The jar, the bot {@code swing} and the operator share one derivative. */
    String settings() {
        return """
            deployment.edge = "%s:%d"
            cell {
              backstop-owners = 3
              eth { stale-after = 60s, place-within = 5s }
              instruments += { id = 2, venue = BINANCE_SPOT, symbol = ETHUSDT }
              instruments += { id = 3, venue = BINANCE_USDM, symbol = ETHUSDT }
              shards += { id = 2, account = 0, instrument = 2, limits = ${cell.eth} }
              shards += { id = 3, account = 1, instrument = 3, limits = ${cell.eth} }
            }
            """.formatted(PackagedCell.host(1), edgePort);
    }

    void start() throws Exception {
        createUserAndKey();
        write();
        cell.run(withKey + " lockstep bot push steady.py --freqtrade-config config.json");
        startBots();
        cell.run(withKey + " lockstep bot start steady --runner here");

        cell.configure(
                "cell.strategies += { id = 2, name = hold, kind = hold, shards = [1], parameters {}, start = true }");
        final Path jar =
                JarBuilder.build("Hold", source("Hold.java"), Files.createDirectory(directory.resolve("hold")));
        cell.run("lockstep strategy deploy '" + jar + "' --offline --config lockstep.conf --cell lockstep.conf");

        request("PUT", "hooks/alerts", "{\"shards\": \"ETHUSDT.usdm#1\", \"maxPosition\": \"5000\"}");
        hookUrl = edge + PackagedCell.find("(/v1/hooks/[^\"]+)", request("POST", "hooks/alerts/secret", "{}"));
        signal("0.2");
    }

    private void signIn(String user) throws Exception {
        cell.awaitOutput("cat data/logs/edge.log", "link for " + user);
        final String link =
                PackagedCell.find("for " + user + ": \\S+welcome=(\\S+)", cell.run("cat data/logs/edge.log"));
        request("POST", "session", "{\"link\": \"%s\"}".formatted(link));
    }

    private void createUserAndKey() throws Exception {
        signIn("admin");
        request("POST", "people", """
            {"name": "quant", "roles": "trader,operator,developer,runner", "principal": "operator"}""");
        signIn("quant");
        final String key = request("POST", "keys", "{\"name\": \"bots\", \"rights\": \"read,strategies,push,run\"}");
        withKey = "env LOCKSTEP_URL=" + edge + " LOCKSTEP_API_KEY=" + PackagedCell.find("\"key\": ?\"([^\"]+)", key);
    }

    private String request(String method, String route, String json) throws IOException {
        return cell.run(
                "curl -s --fail-with-body -b jar -c jar -X %s -d '%s' %s/v1/%s".formatted(method, json, edge, route));
    }

    private String source(String name) throws IOException {
        return Files.readString(SOURCES.resolve(name + ".txt")).replace("DIRECTORY", directory.toString());
    }

    private void write() throws IOException {
        for (final String bot : List.of("swing.py", "steady.py")) {
            Files.writeString(directory.resolve(bot), source(bot));
        }
        Files.writeString(directory.resolve("config.json"), """
            {"stake_currency": "USDT", "stake_amount": 500, "max_open_trades": 1, "exchange": {"pair_whitelist": ["ETH/USDT"]}}
            """);
        Files.writeString(directory.resolve("runner.conf"), """
            runner {
              name = here, members = %1$s, egress-host = "%2$s", http-host = "%2$s"
              principals = "secrets/operator", offline = true, beside-gateway = true
            }
            """.formatted(cell.members(), PackagedCell.host(1)));
    }

    /** The deployment file lists neither process. */
    void startBots() throws IOException {
        cell.spawn("runner", withKey + " lockstep bot runner --config runner.conf");
        cell.spawn("swing", "lockstep bot run swing.py --offline --set capital=10000");
    }

    private void signal(String position) throws IOException {
        final String json = """
            {"time": "%s", "symbol": "ETHUSDT", "position": "%s", "stop": "20%%"}""".formatted(Instant.now(), position);
        assertThat(cell.run("curl -s --retry 5 -d '" + json + "' '" + hookUrl + "'"))
                .containsPattern("ACCEPTED|UNKNOWN");
    }

    void awaitProtectedPositions() throws Exception {
        for (final String name : NAMES) {
            cell.awaitOutput("lockstep status", "\\(" + name + "\\), stop [0-9.]+ ARMED; backstop [0-9]");
        }
    }

    /** The bot {@code swing} needs no cause. */
    void causeTrades() throws IOException {
        cell.run("lockstep command set hold size 0.02");
        Files.createFile(directory.resolve("exit"));
        signal("0.3");
    }
}
