package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pair of 0.01 BTC, as the command line, the API and the notifications show it. */
@Tag("slow")
final class HedgeApiTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<PlayCell.Entry> log = new ArrayList<>();
    private final PlayCell cell =
            new PlayCell(1_700_000_000_000_000_000L, 1, CellConfig.load(null, List.of("strategies=[]")), log::add);
    private final PlayDesk desk = new PlayDesk(cell);

    HedgeApiTest() throws IOException {
        new Commands(desk, 1_000_000_000).execute(new DefineStrategy("9", "carry", "manual", "0", "1"));
        command("set carry targetLots 0.01BTC");
        command("set carry slices 1");
        command("set carry makerForNs 0ms");
        command("strategy START carry");
        pass(4);
    }

    @Test
    void shouldNameTheLegThatAnExitWaitsFor() {
        command("kill --account 1");
        assertThat(command("exit carry"))
                .contains("both legs wait for BTC/USDT perpetual at Binance: trading is halted");
        pass(12);
        assertThat(notifications(Topic.HEDGE_BLOCKED))
                .singleElement()
                .asString()
                .startsWith("FIRING WARNING The BTC position of carry cannot be closed");
        assertThat(command("exit carry --force")).doesNotContain("NOT CLOSED");
        pass(16);
        assertThat(notifications(Topic.HEDGE_BLOCKED))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("RESOLVED");
    }

    @Test
    void shouldReportTheLegThatAForcedExitLeaves() throws IOException, InterruptedException {
        cell.atVenue(venue -> venue.abandon(1));
        pass(10);
        assertThat(command("exit carry --force"))
                .contains("the leg on BTC/USDT perpetual at Binance stays open", "no gateway");
        pass(13);
        assertThat(notifications(Topic.UNHEDGED_POSITION))
                .singleElement()
                .asString()
                .contains("FIRING CRITICAL", "-0.01 BTC", "BTC/USDT perpetual at Binance: no gateway");
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            assertThat(browser.get("/v1/summary").body()).contains("UNHEDGED: -0.01 BTC");
            assertThat(browser.get("/v1/hedges").body())
                    .contains("\"imbalance\":\"-0.01\"", "\"cause\":\"NO_GATEWAY\"");
            assertThat(browser.get("/v1/net-positions").body()).contains("{\"coin\":\"BTC\",\"coins\":\"-0.01\"}");
        }
    }

    @Test
    void shouldListBothLegsAsOnePositionThatNeedsNoStop() {
        for (final String listing : List.of("halt --account binance-futures", "halt", "show")) {
            assertThat(command(listing))
                    .containsOnlyOnce("hedged position of carry, balanced:")
                    .contains("0.01 BTC on BTC/USDT at Binance", "-0.01 BTC on BTC/USDT perpetual at Binance")
                    .doesNotContain("no stop");
        }
    }

    @Test
    void shouldCloseBothLegsByTheirPair() {
        assertThat(command("close BTCUSDT")).contains("the hedged leg on BTC/USDT perpetual at Binance follows");
        pass(4);
        assertThat(command("show")).doesNotContain("positions:");
    }

    @Test
    void shouldCloseOneLegAloneOnlyIfItIsNamed() {
        cell.atVenue(venue -> venue.abandon(1));
        pass(10);
        assertThat(StopCommandsTest.command(desk, 1, "close", "BTCUSDT"))
                .contains("nothing was closed", "no gateway", "lockstep strategy exit carry", "binance:BTCUSDT.spot");
        command("close binance:BTCUSDT.spot");
        pass(4);
        assertThat(command("show"))
                .contains("NOT BALANCED", "-0.01 BTC on BTC/USDT perpetual at Binance (carry), no stop");
    }

    @Test
    void shouldNotCloseAnotherOwnersTradeByAnAmbiguousPair() {
        command("submit --shard binance:BTCUSDT.spot BUY 0.002");
        pass(2);
        assertThat(StopCommandsTest.command(desk, 1, "close", "BTCUSDT")).contains("is ambiguous");
    }

    @Test
    void shouldSelectAnAccountByItsName() {
        assertThat(command("halt --account Binance-Futures"))
                .contains("the Binance futures account: REDUCING (operator command)")
                .contains("lockstep resume --account binance-futures");
        assertThat(StopCommandsTest.command(desk, 1, "halt", "--account", "binance"))
                .contains("is ambiguous", "[binance-spot, binance-futures]");
        assertThat(StopCommandsTest.command(desk, 1, "halt", "--account", "okx"))
                .contains("does not exist");
        assertThat(StopCommandsTest.command(desk, 2, "halt", "--account", "")).contains("okx-spot");
    }

    @Test
    void shouldCountBothLegsAsOneTrade() throws IOException, InterruptedException {
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            final JsonNode trades = JSON.readTree(browser.get("/v1/trades").body());
            assertThat(trades.findValuesAsText("isHedged")).containsExactly("true", "true");
            assertThat(Set.copyOf(trades.findValuesAsText("hedgedTrade"))).hasSize(1);
            assertThat(trades.findValuesAsText("unprotected")).containsExactly("0");
        }
        command("exit carry");
        pass(4);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            final JsonNode closed =
                    JSON.readTree(browser.get("/v1/closed-trades").body());
            assertThat(closed.findValuesAsText("hedgedTrade")).hasSize(2);
            assertThat(JSON.readTree(browser.get("/v1/performance").body()).findValuesAsText("trades"))
                    .containsExactly("1");
        }
    }

    @Test
    void shouldReportTheCooldownAfterAReduction() throws IOException, InterruptedException {
        command("set carry targetLots 0");
        pass(4);
        command("set carry targetLots 0.01BTC");
        pass(2);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            assertThat(browser.get("/v1/hedges").body())
                    .containsPattern("\"cooldownSeconds\":\"5\\d\"")
                    .doesNotContain("problem");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "spot-perp, 0, 3, trades BTC and ETHUSDT.usdm#1 trades ETH",
        "spot-perp, 1, 0, a spot market first",
        "manual, 0, , two different shards"
    })
    void shouldExplainLegsThatAreNoPair(String kind, String first, @Nullable String second, String expected) {
        assertThatThrownBy(() ->
                        new Commands(desk, 1_000_000_000).execute(new DefineStrategy("10", "odd", kind, first, second)))
                .hasMessageContaining(expected);
    }

    private String command(String line) {
        return StopCommandsTest.command(desk, 0, line.split(" "));
    }

    private void pass(int seconds) {
        for (int i = 0; i < 5 * seconds; i++) {
            cell.tick(cell.nowNs() + 200_000_000);
        }
    }

    private List<String> notifications(Topic topic) {
        final List<Notification> all = new ArrayList<>();
        final List<EventDecoder> sink = new ArrayList<>();
        final EngineHost host = new EngineHost(
                Strategies::create,
                (session, buffer, offset, length) -> sink.getFirst().onOutput(session, buffer, offset, length),
                new HashGuard(-1),
                (_, _, _) -> {});
        sink.add(new EventDecoder(
                host,
                new AlertMonitor(
                        Thresholds.DEFAULT,
                        MonitorState.startingAt(Instant.EPOCH),
                        Set::of,
                        (found, _) -> all.addAll(found))));
        log.forEach(entry -> entry.applyTo(host, sink.getFirst()));
        return all.stream()
                .filter(each -> each.topic() == topic)
                .map(each -> each.status() + " " + each.severity() + " " + each.title() + ". " + each.text())
                .toList();
    }
}
