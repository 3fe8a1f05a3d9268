package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.FreePorts;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An edge that is a process of its own, as {@code ./lockstep edge} starts it, and programs that follow it. Edge, order gateway and
 * leader are killed in turns: {@code -Dkills=200} says how often in all.
 */
@Tag("slow")
@Tag("long")
final class EdgeKillsTest {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final List<String> CHANNELS = List.of("orders", "fills", "positions", "decisions", "events");

    private static final Path CLIENT =
            Path.of(System.getProperty("lockstep.root", "../.."), "gateway-egress/edge/target/web/run-client.js");

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private TradingCell trading;

    @SuppressWarnings("NullAway.Init")
    private CellProcess edge;

    private final List<Follower> followers = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        final Cell.Market market = new Cell.Market("synthetic", "2", 7); // most of the time is spent waiting for fills
        trading = new TradingCell(new Cell(directory, new Cell.Plan(market, null, 1)), event -> {});
        final int port = FreePorts.reserve(1);
        final List<String> arguments = new ArrayList<>();
        for (final String setting : List.of(
                "members=[\"" + String.join("\",\"", trading.cell().address().members()) + "\"]",
                "principals=" + trading.cell().principals(),
                "people=" + directory.resolve("edge").resolve("people"),
                "port=" + port,
                "data-dir=" + directory)) {
            arguments.addAll(List.of("--set", setting));
        }
        final List<String> jvm = new ArrayList<>(ChildProcess.jvmArguments("-Xmx256m"));
        jvm.add("-XX:TieredStopAtLevel=1");
        edge = new ChildProcess(
                "edge", trading.cell().logs(), ChildProcess.command(jvm, "io.lockstep.edge.EdgeMain", arguments));
        edge.start();
    }

    @AfterEach
    void stop() {
        followers.forEach(Follower::close);
        edge.kill();
        trading.close();
    }

    /** The first start prints a link for each of the first people. */
    private URI link(String person) throws IOException {
        final Pattern printed = Pattern.compile("one-time sign-in link for " + person + ": (\\S+)");
        final List<String> links = new ArrayList<>();
        trading.await("a link for " + person, () -> {
            final Matcher found = printed.matcher(Files.readString(Path.of(edge.log())));
            if (found.find()) {
                links.add(found.group(1));
            }
            return !links.isEmpty();
        });
        return URI.create(links.getFirst());
    }

    /** As somebody does who writes a program: sign in, and make a key. */
    private static String key(URI link) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            final String token = link.getFragment().substring("welcome=".length());
            final HttpResponse<String> session =
                    http.send(post(link.resolve("/v1/session"), "{\"link\": \"" + token + "\"}"), text());
            final String cookie = session.headers().firstValue("Set-Cookie").orElse(session.body());
            final HttpRequest.Builder request = HttpRequest.newBuilder(link.resolve("/v1/keys"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"bot\", \"rights\": \"read,trade\"}"))
                    .header("Cookie", cookie.substring(0, cookie.indexOf(';')));
            final String body = http.send(request.build(), text()).body();
            return body.substring(body.indexOf(':') + 2, body.lastIndexOf('"'));
        }
    }

    private static HttpRequest post(URI address, String body) {
        return HttpRequest.newBuilder(address)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private static HttpResponse.BodyHandler<String> text() {
        return HttpResponse.BodyHandlers.ofString();
    }

    private void await(String what, TradingCell.Condition condition) throws IOException {
        trading.await(what, () -> {
            followers.forEach(Follower::poll);
            return condition.holds();
        });
    }

    /** Whoever invites others never sees the links that let them in. */
    private void shouldInvite(String program) throws IOException {
        try (Chromium browser = new Chromium(program)) {
            final Dashboard admin = new Dashboard(browser.open(link("admin").toString()), trading::poll);
            admin.click("Users");
            admin.await("document.querySelector('input[value=trader]')");
            admin.page().write("name", "tina");
            admin.page().write("principal", "operator-2");
            admin.ask("document.querySelector('input[value=trader]').click()");
            admin.click("Invite");
            admin.awaitText("ask its operator to pass it on");
            assertThat(admin.ask("document.body.innerText")).doesNotContain("welcome=");
            assertThat(link("tina").getFragment()).startsWith("welcome=");
            admin.await("!" + Dashboard.shows("The state of trading is unknown"));
            admin.look("people");
            assertThat(admin.obstacles()).isEmpty();
        }
    }

    /** The client's types are generated from openapi.json, and it validates the responses against their schemas. */
    private void shouldTradeWithTheGeneratedClient(URI link, String key) throws IOException {
        if (!Files.exists(CLIENT)) {
            assertThat(System.getenv("CI"))
                    .as("check-web installs the generated client")
                    .isNull();
            System.out.println("skipping the generated client: run gateway-egress/edge/check-web first");
            return;
        }
        final Path output = directory.resolve("client.log");
        final Process client = new ProcessBuilder("node", CLIENT.toString(), "http://" + link.getAuthority(), key)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await("the generated client to exit", () -> !client.isAlive());
        } finally {
            client.destroyForcibly();
        }
        assertThat(Files.readString(output)).containsPattern("placed: BUY 0\\.0010* by hand");
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS) // for hundreds of kills
    void shouldTellEveryEventOnceAndInOrder() throws IOException, InterruptedException {
        final String program = Chromium.find();
        if (program != null) {
            shouldInvite(program);
        }
        final URI link = link("operator");
        final String key = key(link);
        for (final String channel : CHANNELS) {
            followers.add(new Follower(URI.create("ws://" + link.getAuthority() + "/v1/stream"), key, channel));
        }
        final Follower fills = followers.get(CHANNELS.indexOf("fills"));
        final long startPosition = trading.observer().position();
        await("a fill on the stream", () -> fills.position() > startPosition);
        shouldTradeWithTheGeneratedClient(link, key);
        for (int kill = 0; kill < KILLS; kill++) {
            switch (kill % 3) {
                case 0 -> {
                    edge.kill();
                    edge.start();
                }
                case 1 -> trading.killGateway().start();
                default -> trading.killLeader().start();
            }
            final long position = trading.observer().position();
            await("a fill after kill " + kill, () -> fills.position() > position);
            assertThat(followers).extracting(Follower::wrong).containsOnly("");
            if (kill % 10 == 9) {
                System.out.println((kill + 1) + " kills; " + followers);
            }
        }
        final Set<String> traded = VenueBooks.read(trading.cell().ledger()).trades();
        await("all fills", () -> fills.trades().containsAll(traded));
        final Set<String> told = Set.copyOf(fills.trades());
        await(
                "the venue's word for all fills",
                () -> VenueBooks.read(trading.cell().ledger()).trades().containsAll(told));
        assertThat(followers).extracting(Follower::wrong).containsOnly("");
        System.out.println(KILLS + " kills; " + followers);
    }
}
