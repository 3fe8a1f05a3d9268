package io.lockstep.chaostests.reference;

import static io.lockstep.chaostests.reference.RentedMachines.EXCHANGE;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.VenueAccess;
import io.lockstep.cell.audit.ConditionalLines;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A cell from {@code init} on three machines, with two notifiers and a bot that holds a position with a stop. */
final class PredictedCell implements AutoCloseable {
    static final List<Integer> MACHINES = List.of(1, 2, 3);
    static final int VENUE_PORT = 20_100;
    static final int CHANNEL_PORT = 8_025;

    private static final String VENUE = "10.0.0." + EXCHANGE;
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_ELECTIONS = 20;

    /** The module {@code sizing} stands for an installed package. */
    private static final String BOT = """
            from lockstep import Bar, Bot
            from sizing import QUANTITY

            class Keeper(Bot):
                symbols = ["BTC/USDT:USDT"]
                timeframe = "1s"

                def on_bar(self, bar: Bar) -> None:
                    position = self.position(bar.symbol)
                    if not position and not position.has_target and min(bar.close, self.price(bar.symbol) or 0) > 59000:
                        self.target_position(bar.symbol, QUANTITY)
                        self.stop_loss(bar.symbol, 57000)
            """;

    private static final String SLACK = """
            from http.server import *
            class Slack(BaseHTTPRequestHandler):
                def do_POST(self):
                    print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
                    self.send_response(200)
                    self.end_headers()
            ThreadingHTTPServer(("%s", %d), Slack).serve_forever()
            """.formatted(VENUE, CHANNEL_PORT);

    private final RentedMachines machines;
    private final Path events;

    PredictedCell(Path directory) {
        machines = new RentedMachines(directory);
        events = directory.resolve("events.log");
    }

    static Optional<Path> libfaketime() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("LIBFAKETIME")),
                        Stream.of("x86_64", "aarch64")
                                .map("/usr/lib/%s-linux-gnu/faketime/libfaketimeMT.so.1"::formatted))
                .map(Path::of)
                .filter(Files::exists)
                .findFirst();
    }

    void start() throws Exception {
        machines.createNetwork();
        for (int machine = 1; machine <= EXCHANGE; machine++) {
            machines.rent(machine);
        }
        for (final int machine : MACHINES) {
            machines.limitDisk(machine);
            machines.sh(machine, """
                    python3 -m venv --without-pip --system-site-packages ../python
                    cd ../python/lib/*/site-packages; echo 'QUANTITY = 0.01' >sizing.py
                    """);
            machines.setEnvironment(machine, List.of(python(machine)));
        }
        init();
        copySettings();
        machines.start(EXCHANGE, "venue-simulator");
        machines.spawn("slack", machines.in(EXCHANGE, "exec python3 -c '" + SLACK + "'"));
        for (final int machine : MACHINES) {
            machines.start(machine, "up");
        }
        machines.lockstep(1, "status --wait 4m");
        awaitPosition();
    }

    private String python(int machine) {
        return "LOCKSTEP_PYTHON=" + machines.disk(machine).resolve("python/bin/python");
    }

    private void init() throws IOException {
        final Path folder = machines.folder(1);
        Files.writeString(folder.resolve("keeper.py"), BOT);
        machines.lockstep(
                1, "init --bot=keeper.py --synthetic --wallet=100000 --data-dir=../data --hosts=" + machines.hosts());
        VenueAccess.in(folder.resolve("other-keys"), VenueRegistry.DEFAULT);
        final VenueAccess key = VenueAccess.in(folder.resolve("keys"), VenueRegistry.DEFAULT);
        final String settings = """
                deployment { compact = true, edge = "", paper-venue = "%1$s:%2$d", connectors = ["%4$s:20140", "%5$s:20140"] }
                connect.notify.slack.url = "http://%1$s:%3$d"
                gateway.%6$s
                venue.%7$s
                venue.speed = "0.25"
                """.formatted(
                VENUE, VENUE_PORT, CHANNEL_PORT, address(1), address(2), key.gatewaySetting(2), key.venueSetting(2));
        Files.writeString(
                folder.resolve("lockstep.conf"),
                "\n" + Harness.RENTED_REFERENCE.text() + "\n" + settings.replace(folder + "/", ""),
                StandardOpenOption.APPEND);
    }

    private void copySettings() throws IOException {
        for (int machine = 2; machine <= EXCHANGE; machine++) {
            machines.sh(1, "cp -a . " + machines.folder(machine));
        }
    }

    String address(int machine) {
        return machines.address(machine);
    }

    /** Runs a script of a {@link DormantFault}. */
    void run(int machine, int lost, String script) throws IOException {
        final int peer = MACHINES.stream()
                .filter(each -> each != machine && each != lost)
                .findFirst()
                .orElseThrow();
        for (final String command : script.split("; ", 0)) {
            if (command.startsWith("lockstep ")) {
                machines.lockstep(machine, command.replace("lockstep ", "").replace("$machine", "" + machine));
            } else {
                machines.sh(machine, command.replace("$peer", address(peer)));
            }
        }
    }

    /** The machine's processes then follow its file {@code clock}. */
    void restartWithOwnClock(int machine) throws IOException {
        machines.killProcesses(machine);
        machines.setEnvironment(
                machine,
                List.of(
                        python(machine),
                        "LD_PRELOAD=" + libfaketime().orElseThrow(),
                        "FAKETIME_TIMESTAMP_FILE=" + machines.disk(machine).resolve("clock"),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        machines.start(machine, "up");
    }

    /** For the other machines and the exchange, this equals a power failure. Its return is much cheaper. */
    void setLost(int machine, boolean isLost) throws IOException {
        machines.setLinks(machine, !isLost);
        log("machine " + machine + (isLost ? " is lost" : " returns"));
    }

    /** Suspends each other leader, because only the leader's loss needs an election. */
    void makeLeader(int machine) throws Exception {
        for (final int each : MACHINES) {
            Await.until(
                    "the member on machine " + each,
                    INTERVAL,
                    () -> hasRole(each, "FOLLOWER") || hasRole(each, "LEADER"));
        }
        for (int election = 0; !hasRole(machine, "LEADER"); election++) {
            if (election == MAX_ELECTIONS) {
                throw new TimeoutException("machine " + machine + " has lost " + election + " elections");
            }
            for (final int other : MACHINES) {
                if (other != machine && hasRole(other, "LEADER")) {
                    depose(other);
                }
            }
        }
    }

    private void depose(int leader) throws Exception {
        final Deployment deployment = Deployment.load(machines.folder(leader).resolve("lockstep.conf"));
        final long pid = PidFile.of(
                        deployment, deployment.all(ProcessKind.MEMBER).get(leader - 1))
                .running()
                .orElseThrow()
                .pid();
        machines.sh(leader, "kill -STOP " + pid);
        try {
            Await.until(
                    "another leader",
                    Duration.ofMillis(500),
                    () -> hasRole(leader % 3 + 1, "LEADER") || hasRole((leader + 1) % 3 + 1, "LEADER"));
        } finally {
            machines.sh(leader, "kill -CONT " + pid);
        }
        Await.until("the old leader's return", Duration.ofMillis(500), () -> hasRole(leader, "FOLLOWER"));
    }

    private boolean hasRole(int machine, String role) throws IOException {
        return machines.sh(machine, "curl -s -m 5 " + address(machine) + ":20006/status || true")
                .contains("\"role\":\"" + role + '"');
    }

    /** By {@code status} on this machine: its verdict, and a line for each problem. */
    List<String> redundancy(int machine) throws IOException {
        final String output = machines.attempt(machine, "status --json").output();
        final JsonNode redundancy = StatusJson.tree(output.substring(Math.max(0, output.indexOf('{'))))
                .path("redundancy");
        return Stream.concat(
                        Stream.of(redundancy.path("text").asText(output)),
                        redundancy
                                .path("problems")
                                .valueStream()
                                .map(each -> each.path("text").asText() + ". "
                                        + each.path("remedy").asText()))
                .toList();
    }

    void awaitNoProblem(int machine) throws Exception {
        final List<String> lines = new ArrayList<>();
        try {
            Await.until("a redundant cell", INTERVAL, () -> {
                lines.clear();
                lines.addAll(redundancy(machine));
                return lines.size() == 1 && lines.getFirst().startsWith("Trading survives");
            });
        } catch (TimeoutException e) {
            throw new AssertionError("the cell has not become redundant: " + lines, e);
        }
        log("status reports no problem");
    }

    void movePrice(String level) throws IOException {
        machines.sh(EXCHANGE, "curl -sf -m 10 -X POST '%s:20102/admin/event?price-level=%s'".formatted(VENUE, level));
    }

    void awaitPosition() throws Exception {
        Await.until("the bot's position and its backstop", Duration.ofMillis(500), () -> {
            final OwnerLedger ledger = new OwnerLedger(venueLines());
            return !ledger.trades().isEmpty() && !ledger.backstops().isEmpty();
        });
    }

    boolean isFlat() throws IOException {
        return new OwnerLedger(venueLines()).trades().isEmpty();
    }

    /** The number of exits that the venue has received, without backstops. */
    long stopOrders() throws IOException {
        return ConditionalLines.fold(venueLines()).stream()
                .filter(line -> line.isOrder() && !OwnerLedger.isEntry(line))
                .filter(order -> ClientOrderId.parse(order.clientOrderId()).attempt() != ClientOrderId.STOP_ATTEMPT)
                .count();
    }

    private List<VenueLedgerFile.Line> venueLines() throws IOException {
        return VenueLedgerFile.readAllExchanges(CellReport.ledgerIn(ReferenceCell.dataDir(machines.disk(EXCHANGE))));
    }

    void log(String event) throws IOException {
        Files.writeString(
                events,
                "%tT %s%n".formatted(LocalTime.now(ZoneOffset.UTC), event),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Override
    public void close() throws IOException {
        machines.close();
    }
}
