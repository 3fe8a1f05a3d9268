package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The PnL of each owner of a shard must equal the sum of its closed trades. */
final class OwnerPnlTest {
    private HookCell hook;
    private int shard = 1;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException, InterruptedException {
        hook = new HookCell(directory, null);
    }

    @AfterEach
    void close() {
        hook.close();
    }

    private void post(String path, String fields) throws IOException, InterruptedException {
        assertThat(hook.send("POST", "/v1/" + path, "{'shard': " + shard + fields + "}"))
                .contains("\"done\"");
        hook.settle();
        hook.settle();
    }

    private void target(String position) throws IOException, InterruptedException {
        assertThat(hook.signal(hook.message(0, "'stop': '2%', 'position': " + position)))
                .isEqualTo("ACCEPTED");
        hook.settle();
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return Json.MAPPER.readTree(hook.send("GET", "/v1/" + path, "")).path("data");
    }

    private void assertAgreement(String... closedTrades) throws IOException, InterruptedException {
        assertThat(hook.trades()).isEmpty();
        assertThat(get("closed-trades").findValuesAsText("strategy")).containsExactlyInAnyOrder(closedTrades);
        final Map<String, BigDecimal> differences = new HashMap<>();
        for (final JsonNode row : get("profit")) {
            final String strategy = row.path("strategy").asText();
            differences.merge(strategy, new BigDecimal(row.path("profit").asText()), BigDecimal::add);
            differences.merge(
                    strategy + " unrealised", new BigDecimal(row.path("open").asText()), BigDecimal::add);
        }
        get("closed-trades")
                .forEach(trade -> differences.merge(
                        trade.at("/data/strategy").asText(),
                        new BigDecimal(trade.at("/data/pnl").asText()).negate(),
                        BigDecimal::add));
        assertThat(differences)
                .allSatisfy((_, difference) -> assertThat(difference).isZero());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0.01", "-0.01"})
    void shouldAssignRecoveredFillsWithTheirFees(String position) throws IOException, InterruptedException {
        target(position);
        hook.cell.atVenue(venue -> venue.lostFill(20));
        hook.settle();
        post("assignments", ", 'to': 'chart'");
        post("trade-closes", ", 'owner': 'chart'");

        assertAgreement(position.startsWith("-") ? new String[] {"chart", "chart"} : new String[] {"chart"});
    }

    @Test
    void shouldAssignOnlyTheRecoveredPartOfAManualPosition() throws IOException, InterruptedException {
        post("orders", ", 'side': 'BUY', 'quantity': 0.01");
        hook.cell.atVenue(venue -> venue.lostFill(20));
        post("assignments", ", 'to': 'chart', 'quantity': 0.02");
        post("trade-closes", "");
        post("trade-closes", ", 'owner': 'chart'");

        assertAgreement("chart", "by hand");
    }

    @Test
    void shouldKeepAManualPositionApartWhileAStrategyTrades() throws IOException, InterruptedException {
        post("orders", ", 'side': 'BUY', 'quantity': 0.01");
        target("0.02");
        target("0.01");
        post("orders", ", 'side': 'SELL', 'quantity': 0.02");

        assertAgreement("chart", "by hand");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCrossOffsettingOwnersWithoutAFill(boolean isKill) throws IOException, InterruptedException {
        post("orders", ", 'side': 'SELL', 'quantity': 0.01");
        post("assignments", ", 'to': 'taker-btc-usdm'");
        target("0.01");
        assertThat(get("trades").findValuesAsText("owner")).containsExactlyInAnyOrder("chart", "taker-btc-usdm");
        post(isKill ? "halts" : "closing-orders", isKill ? ", 'flatten': true" : "");

        assertAgreement("chart", "taker-btc-usdm", "by hand");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unassigned", "maker-btc-spot"})
    void shouldFollowCoinsThatLeaveFromOutside(String owner) throws IOException, InterruptedException {
        shard = 0;
        hook.cell.atVenue(venue -> venue.balance("BTC", 3_000_000));
        post("orders", ", 'side': 'BUY', 'quantity': 0.02");
        post("assignments", ", 'to': '" + owner + "'");
        for (final String left : new String[] {"0.02", "0.01"}) {
            hook.cell.atVenue(venue -> venue.outsideSale(2_000));
            hook.settle();
            assertThat(new BigDecimal(get("trades").at("/open/0/quantity").asText()))
                    .isEqualByComparingTo(left);
        }
        hook.cell.atVenue(venue -> venue.withdraw("BTC", 1_000_000));
        hook.settle();

        assertAgreement(owner.equals("unassigned") ? new String[] {"by hand"} : new String[] {"by hand", owner});
    }
}
