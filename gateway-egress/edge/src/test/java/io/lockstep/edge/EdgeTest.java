package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The API over HTTP, with a cell that is only played: its time stands still but where a test moves it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class EdgeTest {
    private static final long START_NS = 1_700_000_000_000_000_000L;
    private static final long STEP_NS = 50_000_000;
    private static final String BUY = "{\"shard\": \"BTCUSDT.spot#0\", \"side\": \"BUY\", \"quantity\": \"0.01\"";

    private PlayCell cell;
    private Edge edge;
    private Browser operator;
    private Browser second;

    @BeforeAll
    void open() throws IOException, InterruptedException {
        cell = new PlayCell(START_NS, 7);
        run(400);
        edge = PlayMain.edge(cell, 0);
        operator = new Browser(edge.linkFor("operator"));
        second = new Browser(edge.linkFor("operator-2"));
    }

    @AfterAll
    void close() {
        operator.close();
        second.close();
        edge.close();
    }

    private void run(int steps) {
        for (int i = 0; i < steps; i++) {
            cell.tick(cell.nowNs() + STEP_NS);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "summary",
                "instruments",
                "quotes",
                "positions",
                "balances",
                "ledger",
                "profit",
                "strategies",
                "limits",
                "trading-states",
                "changes",
                "gateways",
                "members",
                "books/0",
                "bars/0",
                "profit/USDT",
                "orders",
                "orders?state=open&limit=2",
                "fills",
                "decisions",
                "latency",
                "report",
                "journal",
                "events"
            })
    void shouldTellWhatItIsOf(String resource) throws IOException, InterruptedException {
        final HttpResponse<String> answer = operator.get("/v1/" + resource);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(Browser.fields(answer.body())).containsKeys("position", "time", "lagMillis", "data");
    }

    /** Of all rows of a list. */
    private static BigDecimal sum(String json, String field) {
        return Pattern.compile("\"" + field + "\":\"(-?[0-9.]+)\"")
                .matcher(json)
                .results()
                .map(match -> new BigDecimal(match.group(1)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal ledger(String json, String kind) {
        return Pattern.compile("\"kind\":\"" + kind + "\"[^}]*\"balance\":\"(-?[0-9.]+)\"")
                .matcher(json)
                .results()
                .map(match -> new BigDecimal(match.group(1)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Test
    void shouldNameOneProfitEverywhere() throws IOException, InterruptedException {
        final String positions = operator.get("/v1/positions").body();
        final BigDecimal profit = sum(positions, "profit");
        assertThat(profit).isNotEqualByComparingTo(BigDecimal.ZERO);
        assertThat(sum(operator.get("/v1/profit").body(), "profit")).isEqualByComparingTo(profit);
        final String ledger = operator.get("/v1/ledger").body();
        final BigDecimal settled =
                ledger(ledger, "REALISED").add(ledger(ledger, "FEES")).negate();
        assertThat(settled.add(sum(positions, "open"))).isEqualByComparingTo(profit);
    }

    /** Each group that was posted together balances, and together they are what the accounts hold. */
    @Test
    void shouldJournalWhatTheLedgerHolds() throws IOException, InterruptedException {
        final String journal = operator.get("/v1/journal?limit=1000").body();
        assertThat(Browser.fields(journal)).doesNotContainKey("next");
        for (final String group : journal.split("\\{\"at\"")) {
            assertThat(sum(group, "amount")).as(group).isEqualByComparingTo(BigDecimal.ZERO);
        }
        final String fees = "kind\":\"FEES\"[^}]*\"(?:amount|balance)";
        assertThat(sum(journal, fees))
                .isEqualByComparingTo(sum(operator.get("/v1/ledger").body(), fees))
                .isNotEqualByComparingTo(BigDecimal.ZERO);
    }

    @Test
    void shouldPageThroughAllFills() throws IOException, InterruptedException {
        final String all = operator.get("/v1/fills?limit=1000").body();
        final StringBuilder pages = new StringBuilder();
        String next = "/v1/fills?limit=7";
        while (next != null) {
            final String page = operator.get(next).body();
            pages.append(page, page.indexOf('[') + 1, page.lastIndexOf(']')).append(',');
            next = Browser.fields(page).get("next");
        }
        assertThat(pages.toString().replaceAll(",+$", ""))
                .isEqualTo(all.substring(all.indexOf('[') + 1, all.lastIndexOf(']')));
    }

    @Test
    void shouldBuyAndShowTheOrderAndItsFills() throws IOException, InterruptedException {
        final Map<String, String> done =
                Browser.fields(operator.send("POST", "/v1/orders", BUY + "}").body());
        assertThat(done).containsEntry("outcome", "done").containsKey("order");
        run(20);
        final String order = operator.get("/v1/orders/" + done.get("order")).body();
        assertThat(order).contains("\"state\":\"FILLED\"", "\"strategy\":\"by hand\"", "\"filled\":\"0.01000\"");
        assertThat(operator.get("/v1/fills?limit=100").body()).contains("\"order\":" + done.get("order") + ",");
    }

    @Test
    void shouldCarryOutACommandOnceForAKey() throws IOException, InterruptedException {
        final String[] key = {"Idempotency-Key", "my-first-order"};
        final HttpResponse<String> first = operator.send("POST", "/v1/orders", BUY + "}", key);
        final HttpResponse<String> again = operator.send("POST", "/v1/orders", BUY + "}", key);
        assertThat(again.body()).isEqualTo(first.body()).contains("\"order\":");
        assertThat(again.headers().firstValue("Idempotent-Replayed")).contains("true");
        assertThat(operator.get("/v1/outcomes/my-first-order").body()).isEqualTo(first.body());
        assertThat(operator.send("POST", "/v1/orders", BUY + ", \"price\": 5}", key)
                        .body())
                .contains("/problems/key-reused");
        assertThat(second.get("/v1/outcomes/my-first-order").statusCode()).isEqualTo(404);
    }

    @Test
    void shouldTellThatDisksAreNearlyFull() throws IOException, InterruptedException {
        setDisks(DiskSpace.LITTLE);
        final String summary = operator.get("/v1/summary").body();
        setDisks(DiskSpace.ENOUGH);
        assertThat(summary).contains("\"trading\":\"ACTIVE\",\"diskSpace\":\"LITTLE\"");
        assertThat(operator.get("/v1/summary").body()).contains("\"diskSpace\":\"ENOUGH\"");
    }

    private void setDisks(DiskSpace space) {
        cell.ask(host -> {
            host.state().disks().heard(0, space);
            return space;
        });
    }

    @Test
    void shouldTakeAnyTextAsPartOfAnAddress() throws IOException, InterruptedException {
        final HttpResponse<String> bought =
                operator.send("POST", "/v1/orders", BUY + "}", "Idempotency-Key", "2026/12 +1%");
        assertThat(operator.get("/v1/outcomes/2026%2F12%20+1%25").body()).isEqualTo(bought.body());
    }

    @Test
    void shouldSayThatACommanderIsUnknownToTheCell() throws IOException, InterruptedException {
        try (Browser former = new Browser(edge.linkFor("former"))) {
            final HttpResponse<String> answer = former.send("POST", "/v1/halts", "{}");
            assertThat(answer.statusCode()).isEqualTo(403);
            assertThat(answer.body()).contains("the principals file had no such operator");
        }
    }

    @Test
    void shouldShowEveryRiskCheckBeforeAnOrderIsSent() throws IOException, InterruptedException {
        final String passes =
                operator.send("POST", "/v1/order-checks", BUY + "}").body();
        assertThat(passes).contains("\"passes\":true", "\"check\":\"POSITION\"");
        final String fails = operator.send("POST", "/v1/order-checks", BUY + ", \"price\": 90000}")
                .body();
        assertThat(fails).contains("\"passes\":false", "\"reason\":\"PRICE_COLLAR\"");
    }

    @Test
    void shouldHaltAloneAndResumeWithASecondPerson() throws IOException, InterruptedException {
        final String strategy = "{\"strategy\": \"maker-eth-spot\"";
        assertThat(operator.send("POST", "/v1/halts", strategy + "}").body()).contains("\"outcome\":\"done\"");
        assertThat(operator.get("/v1/summary").body())
                .contains("{\"scope\":\"strategy maker-eth-spot\",\"state\":\"HALTED\"}");
        final HttpResponse<String> asked =
                operator.send("PUT", "/v1/trading-states", strategy + ", \"state\": \"ACTIVE\"}");
        assertThat(asked.statusCode()).isEqualTo(202);
        final String change = "/v1/changes/" + Browser.fields(asked.body()).get("change");
        final String consent = "{\"decision\": \"approve\"}";
        assertThat(operator.send("PUT", change, consent).body()).contains("\"reason\":\"SAME_PERSON\"");
        assertThat(second.send("PUT", change, consent).body()).contains("\"outcome\":\"done\"");
        assertThat(operator.get("/v1/summary").body()).contains("\"restricted\":[]");
    }

    @Test
    void shouldSetAParameterAndALimit() throws IOException, InterruptedException {
        final String path = "/v1/strategies/maker-btc-spot/parameters/halfSpreadPpm";
        assertThat(operator.send("PUT", path, "{\"value\": \"25\"}").statusCode())
                .isEqualTo(200);
        assertThat(operator.get("/v1/events?limit=1").body()).contains("maker-btc-spot: halfSpreadPpm 20 ppm → 25 ppm");
        final String limit = "{\"limit\": \"OPEN_ORDERS\", \"value\": \"500\"}";
        assertThat(operator.send("PUT", "/v1/limits", limit).statusCode()).isEqualTo(200);
        assertThat(operator.get("/v1/limits").body()).contains("\"limit\":\"OPEN_ORDERS\"");
        final String shard = "{\"shard\": \"BTCUSDT.spot#0\", \"limit\": \"MAX_ORDER_LOTS\", \"value\": ";
        assertThat(operator.send("PUT", "/v1/limits", shard + "\"0.09\"}").body())
                .contains("\"outcome\":\"done\"");
        assertThat(operator.send("PUT", "/v1/limits", shard + "\"5\"}").body()).contains("\"outcome\":\"waits\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "POST   | /v1/orders          | {                                   | 400 | malformed-json",
                "POST   | /v1/orders          | {}                                  | 400 | missing-field",
                "POST   | /v1/orders          | {\"shard\": \"no\", \"side\": \"BUY\", \"quantity\": 1} | 400 | invalid-value",
                "POST   | /v1/orders          | {\"shard\": 5, \"side\": \"BUY\", \"quantity\": 1} | 400 | invalid-value",
                "DELETE | /v1/orders/999999   | {}                                  | 409 | unknown-order",
                "DELETE | /v1/orders/x        | {}                                  | 404 | not-found",
                "PATCH  | /v1/orders/999999   | {\"price\": 1}                      | 404 | not-found",
                "POST   | /v1/halts           | {\"shard\": \"0\", \"account\": \"0\"} | 400 | invalid-value",
                "PUT    | /v1/changes/99      | {\"decision\": \"approve\"}         | 409 | unknown-change",
                "POST   | /v1/strategies/x/commands | {\"action\": \"STOP\"}        | 404 | not-found",
                "POST   | /v1/summary         | {}                                  | 405 | wrong-method",
                "GET    | /v1/fills?limit=-1  | ``                                  | 400 | invalid-value",
                "GET    | /v1/fills?before=x  | ``                                  | 400 | invalid-value",
                "GET    | /v1/fills?asOf=5    | ``                                  | 400 | unknown-field",
                "GET    | /v1/positions?asOf=noon | ``                              | 400 | invalid-value",
                "GET    | /v1/ledger?asOf=2999-12-31T00:00:00Z | ``                 | 400 | invalid-value",
                "GET    | /v1/statement?from=noon | ``                              | 400 | invalid-value",
                "GET    | /v1/statement.html?account=x | ``                         | 400 | invalid-value",
                "GET    | /v1/statement.csv?table=all | ``                          | 400 | invalid-value",
                "GET    | /v1/statement?to=2023-12-24T01:00+01:00&strategy= | ``    | 503 | not-ready",
                "GET    | /v1/ledger?asOf=7   | ``                                  | 503 | not-ready",
                "GET    | /v1/ledger?asOf=2023-12-24T01:00:00+01:00 | ``            | 503 | not-ready",
                "GET    | /v1/bars/0?length=x | ``                                  | 400 | invalid-value",
                "GET    | /v1/books/99999999999 | ``                                | 404 | not-found",
                "GET    | /v1/nothing         | ``                                  | 404 | not-found",
                "GET    | /%2e%2e/secret      | ``                                  | 404 | not-found",
            })
    void shouldNameWhatIsWrong(String method, String path, String body, int status, String problem)
            throws IOException, InterruptedException {
        final HttpResponse<String> answer = operator.send(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/problem+json");
        final String page = Browser.fields(answer.body()).getOrDefault("type", "");
        assertThat(page).isEqualTo("/problems/" + problem);
        assertThat(operator.get(page).body()).contains("<h1>");
    }

    @Test
    void shouldLetALinkInOnce() throws IOException, InterruptedException {
        final String link = edge.linkFor("guest");
        assertThat(edge.isOpen(link)).isTrue();
        try (Browser guest = new Browser(link);
                Browser late = new Browser(link)) {
            assertThat(guest.get("/v1/session").body()).contains("\"guest\"");
            assertThat(late.get("/v1/session").statusCode()).isEqualTo(401);
            assertThat(guest.send("POST", "/v1/halts", "{}").statusCode()).isEqualTo(403);
            guest.send("DELETE", "/v1/session", "");
            assertThat(guest.get("/v1/summary").statusCode()).isEqualTo(401);
        }
    }
}
