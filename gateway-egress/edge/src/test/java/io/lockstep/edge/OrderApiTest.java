package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.view.Outcomes;
import io.lockstep.statemachine.engine.RejectReason;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An order, a parameter or a limit means what was sent, and the history of orders and fills can be filtered and exported. */
final class OrderApiTest {
    private static final String BUY = "'shard': 0, 'side': 'BUY', 'quantity': '0.01'";
    private static final String INTERVAL = "/v1/strategies/maker-eth-usdm/parameters/requoteIntervalNs";

    private PlayCell cell;
    private Edge edge;
    private Browser user;

    @BeforeEach
    void open() throws IOException, InterruptedException {
        cell = new PlayCell(1_700_000_000_000_000_000L, 7);
        run(100);
        edge = PlayMain.edge(cell, 0);
        user = new Browser(edge.linkFor("operator"));
    }

    @AfterEach
    void close() {
        user.close();
        edge.close();
    }

    private void run(int steps) {
        for (int i = 0; i < steps; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
    }

    /** @param fields of a JSON object, with single quotes */
    private Map<String, String> send(String method, String path, String fields, String... headers)
            throws IOException, InterruptedException {
        return Browser.fields(user.send(method, path, "{" + fields.replace('\'', '"') + "}", headers)
                .body());
    }

    private Map<String, String> place(String fields, String... headers) throws IOException, InterruptedException {
        return send("POST", "/v1/orders", fields, headers);
    }

    private String get(String path) throws IOException, InterruptedException {
        return user.get(path).body().replace('"', '\'');
    }

    private String order(Map<String, String> response) throws IOException, InterruptedException {
        assertThat(response).containsKey("order");
        return get("/v1/orders/" + response.get("order"));
    }

    private void assertRejected(String fields, String field) throws IOException, InterruptedException {
        assertThat(place(BUY + ", " + fields))
                .as(fields)
                .containsEntry("status", "400")
                .containsEntry("field", field);
        assertThat(get("/v1/orders?strategy=by%20hand")).endsWith("'data':[]}");
    }

    @Test
    void shouldRejectAZeroInEveryField() throws IOException, InterruptedException {
        for (final String field : List.of(
                "price",
                "stop",
                "takeProfit",
                "trailingDistance",
                "displayQuantity",
                "twapDuration",
                "expiresAfter",
                "bracketStop",
                "bracketTakeProfit",
                "ocoStop")) {
            for (final String zero : List.of("'0'", "'0.00'", "0", "'-0'", "''")) {
                assertRejected("'" + field + "': " + zero, field);
            }
        }
    }

    @Test
    void shouldRejectFieldsThatContradictTheType() throws IOException, InterruptedException {
        assertRejected("'type': 'LIMIT'", "price");
        assertRejected("'type': 'limit', 'price': null", "price");
        assertRejected("'type': 'STOP_LIMIT', 'price': 61000", "stop");
        assertRejected("'type': 'MARKET', 'price': 59900", "type");
        assertRejected("'type': 'LIMIT', 'price': 59900, 'stop': 61000", "type");
        assertRejected("'bracketStop': 59000", "bracketTakeProfit");
        assertRejected("'price': 59900, 'bracketStop': 59950, 'bracketTakeProfit': 61000", "bracketStop");
        assertRejected("'bracketStop': 58000, 'bracketTakeProfit': 59000", "bracketTakeProfit");
        assertThat(place(BUY + ", 'price': null").get("warning")).contains("price is null", "MARKET");
    }

    @Test
    void shouldPlaceEachKindOfOrder() throws IOException, InterruptedException {
        assertThat(order(place(BUY + ", 'type': 'STOP_LIMIT', 'stop': 61000, 'price': 61010")))
                .contains("'price':'61010.00','trigger':'61000.00'");
        assertThat(order(place(BUY + ", 'trailingDistance': '0.5%'")))
                .contains("TRAILING_STOP", "'trailingDistance':'5000 ppm'");
        assertThat(order(place(BUY + ", 'price': 59800, 'displayQuantity': '0.002'")))
                .contains("ICEBERG");
        assertThat(order(place(BUY + ", 'twapDuration': '1min', 'twapSlices': 2")))
                .contains("TWAP");
        assertThat(order(place(BUY + ", 'price': 59700, 'expiresAfter': '5min'")))
                .contains("GTD");
        assertThat(order(place(BUY + ", 'price': 59600, 'ocoStop': 62000"))).contains("'list':'OCO'");
        final long entry =
                Long.parseLong(place(BUY + ", 'price': 59500, 'bracketStop': 59000, 'bracketTakeProfit': 60500")
                        .getOrDefault("order", ""));
        assertThat(get("/v1/orders/" + (entry + 1))).contains("'side':'SELL','type':'LIMIT'", "60500.00", "BRACKET");
        assertThat(get("/v1/orders/" + (entry + 2)))
                .contains("'side':'SELL','type':'STOP_MARKET'", "'trigger':'59000.00'");
    }

    @Test
    void shouldAmendATriggerButNotToZero() throws IOException, InterruptedException {
        final String path = "/v1/orders/" + place(BUY + ", 'stop': 61000").get("order");
        assertThat(send("PATCH", path, "'trigger': '0', 'quantity': '0.02'")).containsEntry("field", "trigger");
        assertThat(send("PATCH", path, "'price': '61000'")).containsEntry("field", "price");
        assertThat(send("PATCH", path, "'trigger': '61500'")).containsEntry("outcome", "done");
        assertThat(get(path)).contains("'trigger':'61500.00','quantity':'0.01000'");
    }

    private String bearer(String name) throws IOException, InterruptedException {
        return "Bearer "
                + send("POST", "/v1/keys", "'name': '" + name + "', 'rights': 'read,trade'")
                        .get("key");
    }

    @Test
    void shouldKeepIdempotencyKeysOfApiKeysApart() throws IOException, InterruptedException {
        final String[] first = {"Authorization", bearer("my-bot"), "Idempotency-Key", "o-1"};
        final String[] second = {"Authorization", bearer("bot2"), "Idempotency-Key", "o-1"};
        final String order = place(BUY, first).get("order");
        assertThat(user.send("GET", "/v1/outcomes/o-1", "", second).statusCode())
                .isEqualTo(404);
        assertThat(place(BUY, second).get("order")).isNotNull().isNotEqualTo(order);
        assertThat(place(BUY, "Idempotency-Key", "o-1").get("order"))
                .isNotNull()
                .isNotEqualTo(order);
        assertThat(place(BUY, first)).containsEntry("order", order);
    }

    /** Released builds derived the writer ID from the user and the Idempotency-Key alone. */
    @Test
    void shouldNotRepeatAnOrderThatWasSentBeforeAnUpgrade()
            throws IOException, InterruptedException, NoSuchAlgorithmException {
        final String body = "{" + BUY.replace('\'', '"') + "}";
        final long writerId =
                (digest("operator\no-1") & (-1L << 20)) | (digest("POST /v1/orders " + body) & ~(-1L << 20));
        cell.history().outcomes().onAnswer(writerId, new Outcomes.Outcome(64, RejectReason.NONE, 0, 4711));
        assertThat(place(BUY, "Authorization", bearer("my-bot"), "Idempotency-Key", "o-1"))
                .containsEntry("order", "4711")
                .containsKey("warning");
        assertThat(get("/v1/orders?strategy=by%20hand")).endsWith("'data':[]}");
    }

    private static long digest(String text) throws NoSuchAlgorithmException {
        return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    @Test
    void shouldExplainARejectionAndMarkItsReplay() throws IOException, InterruptedException {
        final String body = "{\"shard\": \"0\", \"side\": \"BUY\", \"quantity\": \"3\"}";
        user.send("POST", "/v1/orders", body, "Idempotency-Key", "large");
        final HttpResponse<String> again = user.send("POST", "/v1/orders", body, "Idempotency-Key", "large");
        assertThat(again.body()).contains("value 3.00000 BTC, limit 0.10000 BTC", "Split the order");
        assertThat(again.headers().firstValue("Idempotent-Replayed")).contains("true");
    }

    @Test
    void shouldReadAndEchoUnits() throws IOException, InterruptedException {
        assertThat(send("PUT", INTERVAL, "'value': '2s'"))
                .containsEntry("value", "2 s")
                .doesNotContainKey("warning");
        assertThat(send("PUT", INTERVAL, "'value': '500'"))
                .containsEntry("value", "500 ms")
                .containsKey("warning");
        assertThat(get("/v1/strategies"))
                .contains("'name':'requoteIntervalNs','value':'500','unit':'ms'", "Minimum time between two reprices");
        final String spread = INTERVAL.replace("requoteIntervalNs", "halfSpreadPpm");
        assertThat(send("PUT", spread, "'value': '0.1%'")).containsEntry("value", "1000 ppm");
        assertThat(send("PUT", spread, "'value': '20%'").get("detail")).contains("between 0 ppm and 100000 ppm");
        assertThat(send("PUT", "/v1/limits", "'limit': 'DAILY_LOSS_UNITS', 'value': '5000 USDT'"))
                .containsEntry("value", "5000 USDT");
        assertThat(get("/v1/events?limit=1")).contains("DAILY_LOSS_UNITS none → 5000 USDT");
        send("PUT", "/v1/limits", "'shard': 0, 'limit': 'STALE_AFTER_NS', 'value': '1min'");
        assertThat(get("/v1/events?limit=1")).contains("STALE_AFTER_NS 3 s → 1 min");
    }

    @Test
    void shouldCloseAPositionThatIsLargerThanOneOrder() throws IOException, InterruptedException {
        for (final String strategy : List.of("maker-btc-usdm", "taker-btc-usdm")) {
            send("POST", "/v1/strategies/" + strategy + "/commands", "'action': 'STOP'");
        }
        for (int i = 0; i < 3; i++) {
            run(20);
            place("'shard': 1, 'side': 'BUY', 'quantity': '0.1'");
        }
        run(20);
        final List<String> orders = Pattern.compile("'shard'[^}]*")
                .matcher(get("/v1/closing-orders/1"))
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(orders).hasSizeGreaterThan(1);
        for (final String order : orders) {
            assertThat(place(order)).containsEntry("outcome", "done");
        }
        run(20);
        assertThat(get("/v1/positions")).contains("'instrument':1,'account':1,'quantity':'0.000'");
        assertThat(get("/v1/closing-orders/1")).endsWith("'data':[]}");
    }

    @Test
    void shouldEstimateTheFeeFromTheLatestFill() throws IOException, InterruptedException {
        place(BUY);
        run(20);
        final List<String> fill = List.of(
                get("/v1/fills.csv?strategy=by%20hand").lines().toList().get(1).split(",", -1));
        final String estimate = user.send(
                        "POST",
                        "/v1/order-checks",
                        "{" + (BUY + ", 'price': " + fill.get(6) + ", 'timeInForce': 'IOC'}").replace('\'', '"'))
                .body();
        final BigDecimal value = new BigDecimal(fill.get(6)).multiply(new BigDecimal("0.01"));
        assertThat(estimate)
                .contains("\"value\":\"" + value.stripTrailingZeros().toPlainString() + '"', "TAKER");
        final BigDecimal paid = new BigDecimal(fill.get(8))
                .multiply(new BigDecimal("0.01").divide(new BigDecimal(fill.get(7)), MathContext.DECIMAL64));
        assertThat(new BigDecimal(estimate.replaceAll(".*\"fee\":\"([^\"]+).*", "$1")))
                .isCloseTo(paid, Offset.offset(value.movePointLeft(6)));
    }

    @Test
    void shouldFilterAndExportTheHistory() throws IOException, InterruptedException {
        run(900);
        final String filter = "?shard=ETHUSDT.usdm%231&side=sell&from=2023-11-14T22:13:25Z";
        final List<String> rows = get("/v1/fills.csv" + filter).lines().toList();
        assertThat(rows.getFirst())
                .isEqualTo("time,shard,strategy,order,trade,side,price,quantity,fee,feeAsset,liquidity");
        assertThat(rows.subList(1, rows.size()))
                .hasSizeGreaterThan(2)
                .allMatch(row -> row.matches("2023-11-14T22:1(3:(2[5-9]|[345])|4).*ETHUSDT.usdm#1,.*,SELL,.*"));
        int paged = 0;
        for (String next = "/v1/fills" + filter + "&limit=2"; next != null; ) {
            final String page = user.get(next).body();
            paged += page.split("\"trade\"", -1).length - 1;
            next = Browser.fields(page).get("next");
        }
        assertThat(paged).isEqualTo(rows.size() - 1);
        assertThat(get("/v1/orders.csv?state=open&strategy=maker-btc-spot")
                        .lines()
                        .skip(1))
                .isNotEmpty()
                .allMatch(row -> row.contains(",maker-btc-spot,"));
        assertThat(get("/v1/orders.csv?to=2023-01-01T00:00:00Z").lines()).hasSize(1);
        assertThat(get("/v1/fills?from=noon")).contains("ISO 8601");
    }

    @Test
    void shouldReportVolumeAndPnl() throws IOException, InterruptedException {
        assertThat(get("/v1/volumes/BTCUSDT.spot?length=1h"))
                .containsPattern("'data':\\[\\[1699999200000,'0\\.0[1-9][0-9]+','[0-9.]+','[0-9.]+']]");
        assertThat(get("/v1/report"))
                .containsPattern("'profit':\\[\\{'asset':'USDT','profit':'-?[0-9.]+'.*'fees':'[0-9.]+'");
    }

    private void reopenInStrictMode(Path directory) throws IOException, InterruptedException {
        final Path file = Files.writeString(
                directory.resolve("lockstep.conf"), "deployment { strict = true, members = [\"127.0.0.1:1\"] }");
        close();
        edge = PlayMain.edge(cell, EdgeConfig.load(file, List.of("port=0", "source-id=" + PlayCell.SOURCE)));
        user = new Browser(edge.linkFor("operator"));
    }

    @Test
    void shouldKeepStopsAtAHaltInStrictMode(@TempDir Path directory) throws IOException, InterruptedException {
        reopenInStrictMode(directory);
        send("POST", "/v1/strategies/maker-btc-usdm/commands", "'action': 'PAUSE'");
        run(5);
        final Map<String, String> stop =
                place("'shard': 1, 'side': 'SELL', 'quantity': '0.015', 'type': 'STOP_MARKET', 'stop': 59000");
        assertThat(user.send("POST", "/v1/halts", "{}").body())
                .contains("done", "ARMED")
                .doesNotContain("KILLED");
        run(5);
        assertThat(order(stop)).contains("WAITING");
        assertThat(place("'shard': 1, 'side': 'BUY', 'quantity': '0.01', 'type': 'MARKET'")
                        .toString())
                .contains("REDUC");

        assertThat(user.send("POST", "/v1/kills", "{}").body()).contains("KILLED");
        assertThat(user.send("POST", "/v1/halts", "{}").body()).contains("done", "already halted", "KILLED");
        assertThat(get("/v1/trading-states") + get("/v1/changes"))
                .contains("HALTED")
                .doesNotContain("REDUCING");
    }

    @Test
    void shouldRequireTypeAndUnitsInStrictMode(@TempDir Path directory) throws IOException, InterruptedException {
        reopenInStrictMode(directory);
        assertThat(place(BUY)).containsEntry("field", "type");
        assertThat(place(BUY + ", 'type': 'MARKET'")).containsKey("order");
        assertThat(send("PUT", INTERVAL, "'value': '500'").get("detail")).contains("must have a unit");
        assertThat(send("PUT", INTERVAL, "'value': '500ms'")).containsEntry("outcome", "done");
    }

    @Test
    void shouldNotExecuteAPossibleRetryBeforeTheHistoryIsLoaded() throws IOException, InterruptedException {
        final String recent = place(BUY, "Idempotency-Key", "recent").get("order");
        cell.history().outcomes().setLacksOlder(true);

        assertThat(place(BUY, "Idempotency-Key", "old")).containsEntry("status", "503");
        assertThat(place("'shard': 99, 'side': 'BUY', 'quantity': '1'", "Idempotency-Key", "old"))
                .containsEntry("status", "503");
        assertThat(user.get("/v1/outcomes/old").statusCode()).isEqualTo(503);
        assertThat(place(BUY, "Idempotency-Key", "recent")).containsEntry("order", recent);
        assertThat(place(BUY)).containsEntry("outcome", "done");
        final String[] fresh = {"Idempotency-Key", "fresh", "Idempotency-Key-New", "true"};
        assertThat(place(BUY, fresh))
                .containsEntry("outcome", "done")
                .containsEntry("order", place(BUY, fresh).get("order"));
        assertThat(send("POST", "/v1/halts", "", "Idempotency-Key", "halt")).containsEntry("outcome", "done");
    }
}
