package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class WebhookTest {
    private static final String ENTRY = "'position': 0.009999999999999998, 'stop': '2%'";

    private HookCell hook;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException, InterruptedException {
        hook = new HookCell(directory, null);
    }

    @AfterEach
    void close() {
        hook.close();
    }

    @Test
    void shouldTradeEachSignalOnceAndInOrderAcrossARestart() throws IOException, InterruptedException {
        final String entry = hook.message(0, ENTRY);
        assertThat(hook.signal(entry)).isEqualTo("ACCEPTED");
        assertThat(hook.trades()).containsExactly("0.01 ARMED");
        final String close = hook.message(0, "'position': 0, 'stop': 'NaN'");
        final String reversal = hook.message(0, "'position': '-0.02', 'stop': 70000.123456, 'sequence': 1");
        assertThat(List.of(hook.signal(close), hook.signal(reversal))).containsOnly("ACCEPTED");

        hook.restartEdge();

        assertThat(hook.signals()).hasSize(3);
        assertThat(List.of(hook.signal(entry), hook.signal(close))).containsOnly("SIGNAL_REORDERED");
        assertThat(hook.signal(reversal)).isEqualTo("SIGNAL_DUPLICATE");
        assertThat(hook.trades()).containsExactly("-0.02 ARMED");
    }

    @Test
    void shouldListEachRejectionWithItsReason() throws IOException, InterruptedException {
        assertThat(hook.signal(hook.message(31, ENTRY))).isEqualTo("SIGNAL_LATE");
        assertThat(hook.signal(hook.message(-60, "'position': 0"))).isEqualTo("SIGNAL_IN_FUTURE");
        assertThat(hook.signal(hook.message(0, "'position': 0.01"))).isEqualTo("SIGNAL_UNPROTECTED");
        assertThat(hook.signal(hook.message(0, "'position': 0.04, 'stop': 1"))).isEqualTo("SIGNAL_TOO_LARGE");
        assertThat(hook.signal("order buy @ 1 filled, " + hook.path)).isEqualTo("MALFORMED_JSON");
        assertThat(hook.signal(hook.message(0, ENTRY + ", 'sl': 1"))).isEqualTo("UNKNOWN_FIELD");
        for (final String invalid : List.of(
                hook.message(0, ENTRY).replace("BTC", "ETH"),
                hook.message(0, "'position': 1e-9"),
                hook.message(0, "'position': '{{plot_0}}'"),
                hook.message(0, "'position': 0.01, 'stop': 0"),
                hook.message(0, "'position': -0.01").replace(".P", ""))) {
            assertThat(hook.signal(invalid)).as(invalid).isEqualTo("INVALID_VALUE");
        }
        assertThat(hook.trades()).isEmpty();
        assertThat(hook.signals().toString())
                .contains("must be exactly one of [BTCUSDT.spot#0")
                .doesNotContain(hook.path);
    }

    @Test
    void shouldReplyWhileTheCellDoesNotRespond() throws IOException, InterruptedException {
        final String entry = hook.message(0, ENTRY);
        synchronized (hook.cell) {
            assertThat(hook.post(entry).body()).contains("UNKNOWN");
        }
        assertThat(hook.awaitResult(0)).isEqualTo("ACCEPTED");
    }

    @Test
    void shouldEndWithTheSecretOrItsUsersRight() throws IOException, InterruptedException {
        final String entry = hook.message(0, ENTRY);
        final String replacement = hook.newPath();
        assertThat(hook.post(entry).statusCode()).isEqualTo(401);
        hook.path = replacement;
        hook.send("DELETE", "/v1/hooks/chart/secret", "");
        hook.restartEdge();
        assertThat(hook.post(entry).statusCode()).isEqualTo(401);
        hook.path = hook.newPath();
        try (Browser admin = new Browser(hook.edge.linkFor("admin"))) {
            admin.send("POST", "/v1/people", "{\"name\": \"operator\", \"roles\": \"viewer\"}");
            assertThat(hook.post(entry).statusCode()).isEqualTo(403);
            admin.send("DELETE", "/v1/people/operator", "");
            assertThat(hook.post(entry).statusCode()).isEqualTo(401);
        }
        assertThat(hook.trades()).isEmpty();
    }

    @Test
    void shouldNeitherDefineAnInvalidHookNorRestartAStoppedOne() throws IOException, InterruptedException {
        assertThat(hook.send("PUT", "/v1/hooks/other", "{'shards': 0, 'maxPosition': '1 BTC'}"))
                .contains("invalid-value");
        assertThat(hook.send("PUT", "/v1/hooks/maker-btc-spot", "{'shards': 0, 'maxPosition': 1}"))
                .contains("market-maker");
        hook.send("POST", "/v1/strategies/chart/commands", "{'action': 'STOP'}");
        hook.send("PUT", "/v1/hooks/chart", "{'shards': 0, 'maxPosition': 77}");

        assertThat(hook.send("GET", "/v1/hooks", ""))
                .contains("STOPPED", "\"77\"")
                .doesNotContain("other", "usdm");
    }

    @Test
    void shouldCloseWhileTheEdgeReplays() throws IOException, InterruptedException {
        assertThat(hook.signal(hook.message(0, ENTRY))).isEqualTo("ACCEPTED");
        assertThat(hook.trades()).hasSize(1);
        hook.cell.setBehind(true);

        assertThat(hook.signal(hook.message(0, "'position': 0, 'sequence': 1"))).isEqualTo("ACCEPTED");
        assertThat(hook.trades()).isEmpty();
    }

    @Test
    void shouldAskForARetryButStillHaltWhileTheEdgeReplays() throws IOException, InterruptedException {
        final String entry = hook.message(0, ENTRY);
        hook.cell.setBehind(true);

        assertThat(hook.signal(entry)).isEqualTo("NOT_READY");
        assertThat(List.of(
                        hook.send("POST", "/v1/hooks/newer/secret", ""),
                        hook.send("GET", "/v1/orders/999", ""),
                        hook.send("GET", "/v1/outcomes/earlier", ""),
                        hook.send("POST", "/v1/trade-closes", "{'shard': 1, 'owner': 'newer'}")))
                .allSatisfy(body -> assertThat(body).contains("\"status\":503", "replaying"));
        assertThat(hook.send("POST", "/v1/halts", "{'shard': 0, 'flatten': true}"))
                .contains("\"done\"", "may be open");

        hook.cell.setBehind(false);
        assertThat(hook.signal(entry)).isEqualTo("ACCEPTED");
    }

    @Test
    void shouldRequestARetryOfAnOpenResultIfTheSignalAsksForIt() throws IOException, InterruptedException {
        final String entry = hook.message(0, ENTRY + ", 'retry': true");
        synchronized (hook.cell) {
            assertThat(hook.post(entry).statusCode()).isEqualTo(503);
        }
        assertThat(hook.awaitResult(0)).isEqualTo("ACCEPTED");
        assertThat(hook.signal(entry)).isEqualTo("SIGNAL_DUPLICATE");
    }

    @ParameterizedTest
    @CsvSource({"1000000, 0.0001, 0.01 ARMED", "100000000000, 2.9, 0.002 ARMED"})
    void shouldCountThePositionInCoinsAndNotInContracts(long contractUnits, String coins, String trade)
            throws IOException, InterruptedException {
        final FeedTerms terms = new FeedTerms(
                InstrumentStatus.TRADING, "USDT", 0, contractUnits, 0, 0, 0, 0, FeedTerms.EIGHT_HOURS_NS, 0);
        hook.cell.addInstrument(
                new FeedInstrument(
                        4,
                        Venue.BINANCE_USDM,
                        InstrumentKind.LINEAR_PERPETUAL,
                        "SOLUSDT",
                        "SOL",
                        "USDT",
                        -2,
                        -3,
                        1,
                        1,
                        1,
                        1_000_000,
                        0,
                        terms),
                1);
        hook.send("PUT", "/v1/hooks/chart", "{'shards': 4, 'maxPosition': 2000}");
        hook.settle();

        hook.signal(hook.message(0, "'stop': '2%', 'position': " + coins).replace("BTC", "SOL"));

        assertThat(hook.trades()).containsExactly(trade);
    }
}
