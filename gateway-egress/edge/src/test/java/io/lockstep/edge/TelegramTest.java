package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.commands.validation.Conventions;
import io.lockstep.edge.api.CommandRoutes;
import io.lockstep.edge.bots.ListedRunners;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.LinkCodes;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.telegram.CellControl;
import io.lockstep.edge.telegram.ChatReply;
import io.lockstep.edge.telegram.Conversations;
import io.lockstep.edge.view.Members;
import io.lockstep.edge.view.Sections;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with a linked operator, and an open trade with a stop. */
@Tag("slow")
final class TelegramTest {
    private static final long USER = 7_000_000_001L;
    private static final long OTHER = 42;

    private TelegramStandIn telegram;
    private HookCell hook;
    private long messageId;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException, InterruptedException {
        telegram = new TelegramStandIn();
        hook = new HookCell(directory, telegram.settings());
        hook.signal(hook.message(0, "'position': 0.01, 'stop': 50000"));
        final String code = link(USER, "operator");
        telegram.deliver(message(OTHER, code));
    }

    @AfterEach
    void close() {
        hook.close();
        telegram.close();
    }

    private String link(long from, String user) throws IOException, InterruptedException {
        try (Browser browser = new Browser(hook.edge.linkFor(user))) {
            final String code = Browser.fields(
                            browser.send("POST", "/v1/telegram-link", "").body())
                    .getOrDefault("message", "");
            assertThat(reply(message(from, code))).contains("Linked to the user " + user);
            return code;
        }
    }

    private Map<String, Object> message(long from, String text) {
        return message(from, text, Map.of());
    }

    /** Dated a second ahead, because the edge ignores the second of its start. */
    private Map<String, Object> message(long from, String text, Map<String, Object> overrides) {
        final Map<String, Object> fields = new HashMap<>(Map.of(
                "message_id",
                ++messageId,
                "date",
                Instant.now().getEpochSecond() + 1,
                "from",
                Map.of("id", from),
                "chat",
                Map.of("id", from, "type", "private"),
                "text",
                text));
        fields.putAll(overrides);
        return Map.of("message", fields);
    }

    private static Map<String, Object> press(long from, String data) {
        return Map.of("callback_query", Map.of("id", "1", "from", Map.of("id", from), "data", data));
    }

    private String reply(Map<String, Object> update) throws InterruptedException {
        telegram.deliver(update);
        return telegram.nextReply().path("text").asText();
    }

    /** Returns the data of the buttons Confirm and Cancel. */
    private List<String> request(String command) throws InterruptedException {
        telegram.deliver(message(USER, command));
        return telegram.nextReply().findValuesAsText("callback_data");
    }

    private String confirm(String command) throws InterruptedException {
        return reply(press(USER, request(command).getFirst()));
    }

    @Test
    void shouldKeepStopsThroughPauseAndHaltAndStillClose() throws IOException, InterruptedException {
        hook.send("POST", "/v1/orders", "{'shard': 0, 'side': 'BUY', 'quantity': '0.01', 'price': 59000}");
        assertThat(reply(message(USER, "/status@my_bot")))
                .contains("chart can trade", "Open orders: 2", "(chart), stop 50000");
        telegram.limitsNextReply.set(true);
        assertThat(reply(message(USER, "/profit"))).contains("USDT: today");
        assertThat(confirm("/pause")).isEqualTo("[PAPER] Accepted: pause chart");
        assertThat(confirm("/halt")).startsWith("[PAPER] Accepted");
        assertThat(hook.trades()).containsExactly("0.01 ARMED");
        assertThat(reply(message(USER, "/status")))
                .contains("REDUCING: everything", "Open orders: 1", "chart cannot trade: it is paused");

        assertThat(confirm("/close btcusdt chart")).startsWith("[PAPER] Accepted: close 0.01");

        assertThat(hook.trades()).isEmpty();
        try (Browser admin = new Browser(hook.edge.linkFor("admin"))) {
            assertThat(admin.get("/v1/audit").body())
                    .contains("\"from\":\"telegram:" + USER + "\",\"what\":\"/halt\",\"result\":\"done\"");
        }
    }

    @Test
    void shouldNotLoosenAKill() throws IOException, InterruptedException {
        hook.send("POST", "/v1/halts", "{}");
        assertThat(confirm("/halt")).startsWith("[PAPER] FAILED").contains("already HALTED", "SUSPENDS ALL STOPS");
        assertThat(confirm("/pause")).contains("Accepted", "NOT WORKING");

        assertThat(reply(message(USER, "/status")))
                .contains("PAPER: NO STRATEGY CAN TRADE", "HALTED: everything", "NOT WORKING");
        assertThat(hook.send("GET", "/v1/changes", "")).contains("\"data\":[]");
    }

    @Test
    void shouldIgnoreOldRepeatedAndForeignMessages() throws IOException, InterruptedException {
        final Map<String, Object> overtaken = message(USER, "/halt");
        final Map<String, Object> close = message(USER, "/close");
        assertThat(reply(close)).contains("name a symbol");
        List.of(
                        close,
                        overtaken,
                        message(OTHER, "/status"),
                        message(USER, "/status", Map.of("chat", Map.of("type", "group"))),
                        message(USER, "/halt", Map.of("forward_origin", Map.of())))
                .forEach(telegram::deliver);
        assertThat(reply(message(USER, "/halt", Map.of("date", 1)))).contains("older than 60 s");

        final List<String> buttons = request("/close all");
        link(OTHER, "guest");
        assertThat(reply(press(OTHER, buttons.getFirst()))).contains("expired");
        assertThat(reply(message(OTHER, "/halt"))).contains("needs the right \"halt\"");
        assertThat(reply(press(USER, buttons.getLast()))).contains("cancelled");
        assertThat(reply(press(USER, buttons.getFirst()))).contains("already used");
        assertThat(hook.trades()).containsExactly("0.01 ARMED");
    }

    @Test
    void shouldNotCloseALaterTradeWithARepeatedConfirmation() throws IOException, InterruptedException {
        final Map<String, Object> confirmation =
                press(USER, request("/close all").getFirst());
        reply(confirmation);
        assertThat(hook.trades()).isEmpty();
        hook.signal(hook.message(0, "'position': 0.02, 'stop': 50000"));

        assertThat(reply(confirmation)).contains("already used");
        hook.restartEdge();
        assertThat(reply(confirmation)).contains("already used");
        assertThat(hook.trades()).containsExactly("0.02 ARMED");
    }

    @Test
    void shouldCheckTheTimeAndTheRightAgainAtTheConfirmation() {
        final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        final People people = new People(List.of(new Person("tina", Set.of(Role.TRADER), "operator", null)));
        people.setTelegramId("tina", USER);
        try (Members members = new Members(new ClusterAddress(List.of("127.0.0.1:1"), "127.0.0.1"))) {
            final PlayCell cell = hook.cell;
            final CellControl control = new CellControl(
                    "",
                    cell,
                    new Sections(cell.history(), members, "PAPER"),
                    new CommandRoutes(
                                    Conventions.JSON,
                                    cell,
                                    cell.history(),
                                    cell,
                                    List::of,
                                    new ListedRunners(List.of(), PrincipalsSource.inFile(Path.of("none"))))
                            .desk());
            final Conversations chat =
                    new Conversations(List.of(control), people, new LinkCodes(now::get), new Audit(null), now::get);
            final Function<Map<String, Object>, ChatReply> send =
                    update -> Objects.requireNonNull(chat.onUpdate(Json.MAPPER.valueToTree(update)));
            final Map<String, Object> confirmation = press(
                    USER, String.valueOf(send.apply(message(USER, "/halt")).nonce()));

            now.updateAndGet(time -> time.plusSeconds(61));
            assertThat(send.apply(confirmation).text()).contains("expired");
            now.updateAndGet(time -> time.minusSeconds(2));
            people.put(new Person("tina", Set.of(Role.VIEWER), "operator", null));
            assertThat(send.apply(confirmation).text()).contains("needs the right");
        }
    }

    @Test
    void shouldShowTheStopOfAnUnownedPositionAsItIs() throws IOException, InterruptedException {
        hook.cell.atVenue(venue -> venue.lostFill(20));
        assertThat(reply(message(USER, "/status"))).contains("NO STOP, owner unknown");
        hook.send("PUT", "/v1/trade-stops", "{'shard': 1, 'price': 55000}");
        assertThat(reply(message(USER, "/status"))).contains("stop 55000.0, owner unknown");
        assertThat(hook.send("GET", "/v1/trades", "")).contains("\"isUnowned\":true", "\"unprotected\":0");
        hook.send("POST", "/v1/halts", "{'shard': 1}");
        assertThat(reply(message(USER, "/status"))).contains("stop 55000.0, NOT WORKING: the kill switch");
        assertThat(confirm("/halt")).contains("Accepted", "NOT WORKING");
    }

    @Test
    void shouldWarnInEachReplyWhileTheEdgeReplays() throws InterruptedException {
        hook.cell.setBehind(true);
        for (final String command :
                List.of("/status", "/profit", "/close all", "/close newer", "/pause newer", "/halt")) {
            assertThat(reply(message(USER, command))).contains("OUT OF DATE").doesNotContain("matches");
        }
    }
}
