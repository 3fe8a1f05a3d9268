package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** openapi.json describes every operation, and real responses match it. {@link Browser} does the validation. */
final class OpenApiTest {
    /** One successful request for each operation; a line is user, method, path and body. */
    private static final String REQUESTS = """
            operator POST orders {'shard': 0, 'side': 'BUY', 'quantity': '0.01', 'price': 59000}
            operator POST order-checks {'shard': 0, 'side': 'BUY', 'quantity': '0.01'}
            operator GET orders/ORDER
            operator PATCH orders/ORDER {'price': 59100}
            operator DELETE orders/ORDER
            operator GET outcomes/request-0
            operator GET closing-orders/0
            operator PUT limits {'limit': 'OPEN_ORDERS', 'value': '500'}
            operator POST halts {'shard': 0}
            operator PUT trading-states {'shard': 0, 'state': 'ACTIVE'}
            operator GET changes
            operator PUT changes/CHANGE {'decision': 'drop'}
            operator PUT notification-preferences {'minSeverity': 'warning', 'mutedTopics': 'fill,halt'}
            operator PUT hooks/chart {'shards': 0, 'maxPosition': 1000}
            operator POST hooks/chart/secret
            operator DELETE hooks/chart/secret
            operator DELETE telegram-link
            operator GET books/0
            operator GET bars/0
            operator GET strategies/1/values/0
            operator GET volumes/0
            operator GET profit/USDT
            operator GET account-value/USDT?length=all
            operator GET strategies/1/details
            operator POST keys {'name': 'bot', 'rights': 'read'}
            operator GET keys
            operator DELETE keys/bot
            operator PUT password {'password': 'correct horse battery'}
            operator POST session {'person': 'operator', 'password': 'correct horse battery'}
            operator POST tokens {'rights': 'read'}
            operator POST demo/kills {'process': 'leader'}
            operator POST demo/second-person
            admin POST people {'name': 'tina', 'roles': 'viewer'}
            admin GET people
            admin DELETE people/tina
            admin GET audit
            admin DELETE session
            """;

    @Test
    void shouldGiveEveryOperationAnIdSecurityAndResponses() {
        assertThat(ApiSchemas.operations())
                .extracting(each -> each.get("operationId").asText())
                .doesNotHaveDuplicates();
        assertThat(ApiSchemas.operations()).hasSizeGreaterThan(50).allSatisfy(operation -> {
            assertThat(operation.get("security").findValues("apiKey")).hasSize(1);
            assertThat(operation.get("responses").size()).isGreaterThan(1);
        });
    }

    @Test
    void shouldRejectAResponseThatBreaksItsSchema() {
        final String valid = "{'scope': 'everything', 'state': 'ACTIVE'}".replace('\'', '"');
        ApiSchemas.validate(ApiSchemas.component("ScopeState"), valid);
        for (final String wrong : List.of(valid.replace("ACTIVE", "BUSY"), valid.replace("scope", "range"), "[]")) {
            assertThatThrownBy(() -> ApiSchemas.validate(ApiSchemas.component("ScopeState"), wrong))
                    .hasMessageContaining("violations");
        }
    }

    /** Commands share one response schema. The routes that need a member's files are validated against a running cell. */
    @Test
    void shouldRespondAsDocumentedWithEverySchema() throws IOException, InterruptedException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 7);
        for (int i = 0; i < 100; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
        final Set<String> seen = new HashSet<>(List.of("getOrdersByOrderWhy", "getStream"));
        seen.add("putNotificationsRead"); // needs a notification's id; InboxTest validates it
        // These need a filled cache; MarketHistoryTest validates them.
        seen.addAll(List.of("getHistoryCandles", "getHistoryTrades", "getHistoryFunding"));
        seen.addAll(List.of("getStatement", "getStatementHtml", "getStatementCsv")); // need a log: DashboardTest
        // These need TOTP codes; SecondFactorTest validates them.
        seen.addAll(List.of(
                "postSecondFactor", "putSecondFactor", "postSecondFactorRemoval", "deletePeopleByPersonSecondFactor"));
        seen.addAll(List.of("postHooksByHookSignals", "postTelegramLink")); // WebhookTest and TelegramTest
        // These need a pushed bot; BotApiTest validates them.
        seen.addAll(List.of("getBotsByBotLogs", "postRunnerReports", "postShadowReports", "getBotPackagesByDigest"));
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser operator = new Browser(edge.linkFor("operator"));
                Browser admin = new Browser(edge.linkFor("admin"))) {
            final List<String> lines = new ArrayList<>(REQUESTS.lines().toList());
            edge.api().routes().stream()
                    .filter(route -> route.method().equals("GET")
                            && !route.path().matches(".*(\\{|people|audit|history/|statement).*"))
                    .forEach(route -> lines.add("operator GET " + route.path()));
            final Map<String, String> results = new HashMap<>(Map.of("order", "", "change", ""));
            for (int i = 0; i < lines.size(); i++) {
                final String[] words = (lines.get(i) + " ").split(" ", 4);
                final String path = (words[2].startsWith("/") ? words[2] : "/v1/" + words[2])
                        .replace("ORDER", results.getOrDefault("order", ""))
                        .replace("CHANGE", results.getOrDefault("change", ""));
                final HttpResponse<String> response = (words[0].equals("admin") ? admin : operator)
                        .send(words[1], path, words[3].strip().replace('\'', '"'), "Idempotency-Key", "request-" + i);
                assertThat(response.statusCode())
                        .as("%s: %s", lines.get(i), response.body())
                        .isBetween(200, 204);
                seen.add(ApiSchemas.operation(response.request())
                        .get("operationId")
                        .asText());
                if (response.body().startsWith("{\"outcome\"")) {
                    results.putAll(Browser.fields(response.body()));
                }
            }
        }
        assertThat(ApiSchemas.operations())
                .filteredOn(each -> !each.get("responses").toString().contains("/CommandResult\""))
                .extracting(each -> each.get("operationId").asText())
                .isSubsetOf(seen);
    }
}
