package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.process.deployment.FirmDirectory;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One edge in front of two engines. The directory gives each one of the accounts 0 and 1. */
final class CellRoutingTest {
    private final PlayCell spot = new PlayCell(System.currentTimeMillis() * 1_000_000, 1);
    private final PlayCell futures = new PlayCell(System.currentTimeMillis() * 1_000_000, 2);

    CellRoutingTest() throws IOException {}

    private Edge edge(Path history, Desk ofFutures) throws IOException {
        final EdgeConfig config = PlayMain.config(0, history, null, IdentitySettings.DEFAULT);
        return new Edge(
                List.of(
                        new EdgeCell(
                                config,
                                futures,
                                futures.history(),
                                ofFutures,
                                new FirmDirectory.Entry("futures", List.of(1), List.of("maker-btc-usdm"))),
                        new EdgeCell(
                                config,
                                spot,
                                spot.history(),
                                spot,
                                new FirmDirectory.Entry("spot", List.of(0), List.of()))),
                new People(List.of(
                        new Person("operator", Set.of(Role.TRADER, Role.RISK, Role.OPERATOR), "operator", null))),
                null);
    }

    private static boolean isHalted(PlayCell cell) {
        return cell.ask(host -> host.state().scopes().total().state()) == TradingState.HALTED;
    }

    /** The cells that have received an input since the last call. */
    private List<PlayCell> recipients() {
        return Stream.of(futures, spot)
                .filter(cell -> !cell.takeOperatorInputs().isEmpty())
                .toList();
    }

    @Test
    void shouldRouteByCellShardAccountAndStrategy(@TempDir Path history) throws Exception {
        try (Edge edge = edge(history, futures);
                Browser browser = new Browser(edge.linkFor("operator"))) {
            assertThat(browser.get("/v1/cells").body()).contains("\"name\":\"futures\"", "\"name\":\"spot\"");
            assertThat(browser.get("/v1/positions?cell=spot").statusCode()).isEqualTo(200);
            assertThat(browser.get("/v1/positions").body()).contains("missing-field", "GET /v1/cells");
            assertThat(browser.get("/v1/positions?cell=other").body()).contains("must be one of [futures, spot]");
            recipients();

            browser.send("POST", "/v1/cancellations", "{\"shard\":\"BTCUSDT.spot#0\"}");
            assertThat(recipients()).containsExactly(spot);
            browser.send("POST", "/v1/halts", "{\"account\":1}");
            assertThat(recipients()).containsExactly(futures);
            browser.send("POST", "/v1/halts", "{\"strategy\":\"maker-btc-usdm\"}");
            assertThat(recipients()).containsExactly(futures);
            assertThat(browser.send("POST", "/v1/halts", "{\"shard\":0}").statusCode())
                    .isEqualTo(400);
            assertThat(recipients()).isEmpty();

            browser.send("POST", "/v1/entry-halts", "{\"account\":1}");
            assertThat(recipients()).containsExactly(futures);
            browser.send("POST", "/v1/entry-halts", "{}");
            assertThat(recipients()).containsExactlyInAnyOrder(futures, spot);
            assertThat(browser.send("POST", "/v1/halts", "{}").statusCode()).isEqualTo(200);
            assertThat(List.of(futures, spot)).allMatch(CellRoutingTest::isHalted);
        }
    }

    @Test
    void shouldHaltTheOtherCellsAndNameOneThatFails(@TempDir Path history) throws Exception {
        final Desk broken = (Desk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Desk.class}, (_, method, arguments) -> {
                    if (method.getName().equals("submit")) {
                        throw new IllegalStateException("no session");
                    }
                    return method.invoke(futures, arguments);
                });
        try (Edge edge = edge(history, broken);
                Browser browser = new Browser(edge.linkFor("operator"))) {
            final HttpResponse<String> response = browser.send("POST", "/v1/halts", "{}");

            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("NOT CONFIRMED in futures");
            assertThat(isHalted(spot)).isTrue();
        }
    }

    @Test
    void shouldFailItsHealthCheckIfAnyReplicaHasStopped(@TempDir Path history) throws Exception {
        try (Edge edge = edge(history, futures);
                StatusClient client = new StatusClient(Duration.ofSeconds(30))) {
            final URI health = URI.create(edge.address() + "health");
            assertThat(client.send("GET", health).statusCode()).isEqualTo(200);
            spot.fail();
            assertThat(client.send("GET", health).statusCode()).isEqualTo(503);
        }
    }
}
