package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What an operator and Prometheus see of a running cell. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
final class MonitoringTest extends CellOperator {
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (lockstep_(?!aeron_)\\w+) ");
    private static final Pattern DOCUMENTED = Pattern.compile("(?m)^\\| `(lockstep_\\w+)` \\|");
    private static final String SHARD_HALTED = "lockstep_trading_state{scope=\"BTCUSDT.spot#0\",state=\"HALTED\",} ";

    private Path directory;

    /** An account stays restricted throughout, so that the metric for restrictions has a sample. */
    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        trading = new TradingCell(
                new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "1", 7), null, 1)), _ -> {});
        command(0, "reduce", "--account", "1");
        awaitPage("node", "/metrics", "lockstep_trading_restriction");
    }

    @AfterAll
    void stop() {
        CloseHelper.close(trading);
    }

    @Test
    void shouldShowAHaltInLogsMetricsAndCommands() throws IOException {
        command(0, "kill", "--shard", "BTCUSDT.spot#0");

        for (int member = 0; member < Cell.MEMBERS; member++) {
            awaitLog("node-" + member, "trading HALTED on BTCUSDT.spot#0, cause COMMAND");
        }
        awaitPage("node", "/metrics", SHARD_HALTED + "1.0");
        assertThat(command(0, "unkill"))
                .contains("BTC/USDT at Binance: HALTED (operator command)", "resume --shard binance:BTCUSDT.spot")
                .doesNotContain("trading is ACTIVE");
        assertThat(command(1, "unkill", "--shard", "0")).contains("the Binance futures account: REDUCING", "approve 1");
        assertThat(command(0, "show"))
                .contains(
                        "BTC/USDT at Binance: HALTED, cause COMMAND",
                        "max-order",
                        "change 1, requested by operator: BTC/USDT at Binance: trading becomes ACTIVE");

        assertThat(command(0, "--set", "principal=operator-2", "approve", "1"))
                .contains("the Binance futures account: REDUCING")
                .doesNotContain("BTC/USDT at Binance");
        awaitPage("node", "/metrics", SHARD_HALTED + "0.0");
    }

    @Test
    void shouldReportAfterARestartOnlyWhatIsStillInForce() throws IOException {
        final Cell.MemberStatus follower = trading.cell().status().stream()
                .filter(member -> member.id() != 0 && !member.isLeader())
                .findFirst()
                .orElseThrow();
        final CellProcess process = trading.cell().member(follower);
        final String event = "trading REDUCING on account 1, cause COMMAND";
        awaitLog(process.name(), event);

        process.kill();
        process.start();

        awaitLog(process.name(), "trading is still REDUCING on account 1, cause COMMAND");
        assertThat(log(process.name())).containsOnlyOnce(event);
    }

    @Test
    void shouldRecordWhatFeedAndGatewayAreConnectedTo() throws IOException {
        awaitPage("node", "/metrics", "lockstep_account_environment{account=\"0\",environment=\"PAPER\",} 1.0");
        awaitPage(
                "node",
                "/metrics",
                "lockstep_market_data_origin{instrument=\"BTCUSDT.spot\",origin=\"PAPER_VENUE\",} 1.0");
    }

    @Test
    void shouldShowAKillFileInTheGatewaysStatus() throws IOException {
        awaitPage("gateway", "/metrics", "lockstep_gateway_trading{account=\"1\",} 1.0");
        final Path file = Files.createFile(directory.resolve("gateway-1/kill.d/account-1"));

        awaitPage("gateway", "/status", "\"killFiles\":[\"" + file + "\"]");
        awaitPage("gateway", "/metrics", "lockstep_gateway_trading{account=\"1\",} 0.0");

        Files.delete(file);
        awaitPage("gateway", "/metrics", "lockstep_gateway_kill_files 0.0");
    }

    @Test
    void shouldDocumentExactlyTheMetricsThatExist() throws IOException {
        final String exported = page("node", "/metrics") + page("gateway", "/metrics") + page("feed", "/metrics");

        assertThat(names(DOCUMENTED, Files.readString(Path.of("../docs/operations/monitoring.md"))))
                .containsExactlyInAnyOrderElementsOf(names(FAMILY, exported));
    }

    /** Aeron's durations in nanoseconds were released, and stay beside their replacements. */
    @Test
    void shouldPassPromtoolExceptForAeronsReleasedNames() throws IOException, InterruptedException {
        for (String process : trading.cell().statusPages().keySet()) {
            final String metrics = page(process, "/metrics");
            final List<String> complaints = Promtool.run(directory, metrics, "check", "metrics")
                    .output()
                    .lines()
                    .toList();

            assertThat(complaints).as(process).allSatisfy(complaint -> {
                assertThat(complaint)
                        .matches("lockstep_aeron_\\w+_ns metric names should not contain abbreviated units");
                assertThat(metrics).contains("# TYPE " + complaint.replaceFirst("_ns .*", "_seconds") + " gauge");
            });
        }
    }

    private static List<String> names(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }
}
