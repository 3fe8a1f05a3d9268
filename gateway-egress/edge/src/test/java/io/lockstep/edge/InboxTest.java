package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.inbox.Inbox;
import io.lockstep.edge.inbox.InboxUsers;
import io.lockstep.edge.inbox.NotificationPreferences;
import io.lockstep.edge.model.Json;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The inbox's routes, without any set-up. */
final class InboxTest {
    private static final String PREFERENCES = "/v1/notification-preferences";

    private final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 7);
    private final Edge edge = PlayMain.edge(cell, 0);
    private final Browser operator = new Browser(edge.linkFor("operator"));
    private final Browser guest = new Browser(edge.linkFor("guest"));

    InboxTest() throws IOException, InterruptedException {}

    @AfterEach
    void close() {
        CloseHelper.closeAll(operator, guest, edge);
    }

    private static HttpResponse<String> put(Browser browser, String path, String body)
            throws IOException, InterruptedException {
        return browser.send("PUT", path, body.replace('\'', '"'));
    }

    private static JsonNode inbox(Browser browser) throws IOException, InterruptedException {
        return Json.MAPPER.readTree(browser.get("/v1/notifications?limit=1000").body());
    }

    /** A cell that does not tick while a slow test runs is reported as lost. */
    private static void mute(Browser browser, String topics) throws IOException, InterruptedException {
        put(browser, PREFERENCES, "{'minSeverity': 'info', 'mutedTopics': 'cluster-lost" + topics + "'}");
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
    }

    @Test
    void shouldListAHaltUntilItIsResolvedAndKeepEachUsersReadMarker() throws IOException, InterruptedException {
        mute(operator, ",fill");
        mute(guest, ",fill");
        operator.send("POST", "/v1/halts", "{}");
        final JsonNode halted = inbox(operator);
        assertThat(halted.get("firing").findValuesAsText("title"))
                .containsExactly("Trading halted on the whole cell: operator command");
        assertThat(halted.get("unread").asInt()).isOne();

        final String id = halted.at("/latest/0/id").asText();
        assertThat(put(operator, "/v1/notifications/read", "{'id': '" + id + "'}")
                        .statusCode())
                .isEqualTo(204);
        assertThat(inbox(operator).get("unread").asInt()).isZero();
        assertThat(inbox(guest).get("unread").asInt()).isOne();

        tick(1);
        final String change = Browser.fields(put(operator, "/v1/trading-states", "{'state': 'ACTIVE'}")
                        .body())
                .get("change");
        try (Browser second = new Browser(edge.linkFor("operator-2"))) {
            put(second, "/v1/changes/" + change, "{'decision': 'approve'}");
        }
        final JsonNode resumed = inbox(operator);
        assertThat(resumed.get("firing")).isEmpty();
        assertThat(resumed.get("latest").findValuesAsText("status"))
                .containsExactly("resolved", "resolved", "firing", "firing");
        assertThat(resumed.get("unread").asInt()).isEqualTo(3);
    }

    @Test
    void shouldApplyPreferencesToTheirUserOnly() throws IOException, InterruptedException {
        tick(400);
        operator.send("POST", "/v1/halts", "{}");
        assertThat(guest.get(PREFERENCES).body())
                .isEqualTo("{\"minSeverity\":\"info\",\"mutedTopics\":\"fill\",\"desktop\":false}");

        put(operator, PREFERENCES, "{'minSeverity': 'info'}");
        assertThat(inbox(operator).findValuesAsText("topic")).contains("fill", "halt");
        assertThat(inbox(guest).findValuesAsText("topic")).contains("halt").doesNotContain("fill");
        put(operator, PREFERENCES, "{'minSeverity': 'critical', 'mutedTopics': 'Halt, cluster-lost'}");
        assertThat(inbox(operator).findValuesAsText("topic")).isEmpty();
    }

    @Test
    void shouldNameTheInvalidField() throws IOException, InterruptedException {
        assertThat(put(guest, PREFERENCES, "{'minSeverity': 'info', 'mutedTopics': 'fills'}")
                        .body())
                .contains("mutedTopics may list halt, loss-limit", "fills");
        assertThat(put(guest, PREFERENCES, "{'minSeverity': 'urgent'}").body())
                .contains("minSeverity must be one of [info, warning, critical]");
        assertThat(put(guest, "/v1/notifications/read", "{'id': '1'}").body())
                .contains("id must be the id of a notification");
    }

    @Test
    void shouldReportTheLossOfTheCluster() {
        final Inbox inbox = new Inbox();
        IntStream.range(0, 20).forEach(second -> inbox.checkCluster(Instant.ofEpochSecond(second)));
        assertThat(inbox.firing(_ -> true)).extracting(Notification::topic).containsExactly(Topic.CLUSTER_LOST);
    }

    @Test
    void shouldKeepPreferencesAndReadMarkersAcrossARestart(@TempDir Path directory) throws IOException {
        final Path people = directory.resolve("people");
        final NotificationPreferences preferences =
                new NotificationPreferences(Severity.WARNING, Set.of(Topic.LOW_DISK), true);
        final InboxUsers before = InboxUsers.beside(people);
        before.setPreferences("guest", preferences);
        before.markRead("guest", Instant.ofEpochSecond(20));
        before.markRead("guest", Instant.ofEpochSecond(10));

        assertThat(InboxUsers.beside(people).get("guest"))
                .isEqualTo(new InboxUsers.User(preferences, Instant.ofEpochSecond(20)));
        Files.writeString(directory.resolve("people-inbox.json"), "{\"guest\": {}}");
        assertThatThrownBy(() -> InboxUsers.beside(people)).hasMessageContaining("people-inbox.json is damaged");
    }
}
