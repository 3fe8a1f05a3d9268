package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.model.Json;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class TradesApiTest {
    private final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 7);

    @AutoClose
    private final Edge edge = PlayMain.edge(cell, 0);

    @AutoClose
    private final Browser user = new Browser(edge.linkFor("operator"));

    TradesApiTest() throws IOException, InterruptedException {}

    private void run(int steps) {
        for (int i = 0; i < steps; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
    }

    private String send(String method, String path, String fields) throws IOException, InterruptedException {
        final HttpResponse<String> response = user.send(method, "/v1/" + path, "{" + fields.replace('\'', '"') + "}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        run(8);
        return response.body();
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return Json.MAPPER.readTree(user.get("/v1/" + path).body()).get("data");
    }

    private static BigDecimal number(JsonNode node, String pointer) {
        return new BigDecimal(node.at(pointer).asText());
    }

    private void stopStrategies() throws IOException, InterruptedException {
        for (final JsonNode strategy : get("strategies")) {
            user.send(
                    "POST", "/v1/strategies/" + strategy.get("name").asText() + "/commands", "{\"action\": \"STOP\"}");
        }
        run(8);
    }

    @Test
    void shouldFollowABracketUntilItIsClosedInAKill() throws IOException, InterruptedException {
        stopStrategies();
        send(
                "POST",
                "orders",
                "'shard': 1, 'side': 'BUY', 'quantity': 0.01, 'bracketStop': 59000, 'bracketTakeProfit': 61000");
        assertThat(send(
                        "POST",
                        "order-checks",
                        "'shard': 1, 'side': 'SELL', 'quantity': 0.01, 'stop': 58000, 'reduceOnly': true"))
                .contains("\"passes\":true");
        send("PUT", "trade-stops", "'shard': 1, 'price': 59500");
        send("POST", "trade-closes", "'shard': 1, 'quantity': '50%'");

        final JsonNode half = get("trades");
        assertThat(half.toString().replace('"', '\''))
                .contains("'quantity':'0.005'", "'stop':'59500.0'", "'target':'61000.0'", "'unprotected':0");
        assertThat(number(half, "/risk/0/atRisk").doubleValue())
                .isCloseTo((number(half, "/open/0/entryPrice").doubleValue() - 59_500) * 0.005, within(0.001));

        send("POST", "halts", "");
        assertThat(number(get("trades"), "/risk/0/unprotected")).isOne();
        send("POST", "trade-closes", "'shard': 1");

        assertThat(get("trades").get("open")).isEmpty();
        assertThat(get("closed-trades").findValuesAsText("reason")).containsExactly("MANUAL", "MANUAL");
        assertThat(number(get("closed-trades"), "/0/data/pnl"))
                .isEqualByComparingTo(number(get("positions"), "/1/profit"));
    }

    @Test
    void shouldCountEachStopOfAShortAtItsOwnPrice() throws IOException, InterruptedException {
        stopStrategies();
        send("POST", "orders", "'shard': 1, 'side': 'SELL', 'quantity': 0.01");
        for (final int stop : new int[] {61_000, 63_000}) {
            assertThat(get("trades").findValue("lossIfStopped")).isNull();
            send("POST", "orders", "'shard': 1, 'side': 'BUY', 'quantity': 0.005, 'reduceOnly': true, 'stop': " + stop);
        }
        assertThat(number(get("trades"), "/open/0/lossIfStopped").doubleValue())
                .isCloseTo((62_000 - number(get("trades"), "/open/0/entryPrice").doubleValue()) * 0.01, within(0.002));

        send("POST", "orders", "'shard': 1, 'side': 'SELL', 'quantity': 0.01");
        send("PUT", "trade-stops", "'shard': 1, 'price': 60500");
        assertThat(get("orders?state=open").findValuesAsText("quantity")).containsExactly("0.015", "0.005");
        send("PATCH", "orders/" + get("orders?state=open").at("/0/id"), "'trigger': 50000");
        assertThat(get("trades").findValuesAsText("reason")).containsExactly("STOP_LOSS");
    }

    @Test
    void shouldAddUpToTheLedgerThroughReversals() throws IOException, InterruptedException {
        run(600);
        stopStrategies();
        for (final JsonNode trade : get("trades").get("open")) {
            send("POST", "trade-closes", "'shard': " + trade.get("shard") + ", 'owner': " + trade.get("owner"));
        }

        assertThat(get("closed-trades?shard=1&limit=1000").findValuesAsText("pnl"))
                .hasSizeGreaterThan(2)
                .satisfies(all -> assertThat(all.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add))
                        .isEqualByComparingTo(number(get("positions"), "/1/profit")));
        final List<String> results = get("closed-trades?limit=1000").findValuesAsText("pnl");
        assertThat(get("performance").findValues("trades").stream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(results.size());
        assertThat(get("performance").findValues("wins").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(results.stream()
                        .filter(pnl -> new BigDecimal(pnl).signum() > 0)
                        .count());
        assertThat(get("strategies/taker-btc-usdm/details").findValuesAsText("text"))
                .contains("the strategy is RUNNING")
                .endsWith("the strategy is STOPPED");
        assertThat(get("strategies/taker-btc-usdm/values/1").at("/0/points")).hasSizeGreaterThan(5);
    }

    @Test
    void shouldMarkOldData() throws IOException, InterruptedException {
        stopStrategies();
        for (final String path : new String[] {"trades", "closed-trades", "positions"}) {
            assertThat(user.get("/v1/" + path).body()).contains("\"stale\":true");
        }
        cell.tick(ProcessClock.epochNs() + 60_000_000_000L);
        assertThat(user.get("/v1/trades").body()).doesNotContain("stale");
    }

    @Test
    void shouldValueTheAccountsAsTheirDepositsPlusThePnl() throws IOException, InterruptedException {
        stopStrategies();
        assertThat(get("performance").has("value")).isFalse();
        cell.atVenue(venue -> {
            venue.balance("USDT", 10_000_00000000L);
            venue.balance("BNB", 1_00000000L);
        });
        send("POST", "orders", "'shard': 0, 'side': 'BUY', 'quantity': 0.01");
        send("POST", "orders", "'shard': 1, 'side': 'SELL', 'quantity': 0.01");
        run(60);
        assertThat(number(get("performance"), "/strategies/0/today"))
                .isEqualByComparingTo(number(get("summary"), "/profit/0/profit"));
        assertThat(number(get("performance"), "/value/total").doubleValue())
                .isCloseTo(10_000 + number(get("summary"), "/profit/0/profit").doubleValue(), within(0.001));
        assertThat(get("performance").toString().replace('"', '\''))
                .contains("'unpriced':['BNB']", "'unconfirmed':[1]");
        assertThat(number(get("account-value/USDT?length=all"), "/2/1").doubleValue())
                .isCloseTo(10_000, within(5.0));
    }
}
