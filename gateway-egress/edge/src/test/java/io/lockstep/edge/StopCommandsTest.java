package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetMargin;
import io.lockstep.commands.SetMarginBrackets;
import io.lockstep.commands.SetReportingAsset;
import io.lockstep.gatewayingress.command.CancelConfirmation;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellChanges;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What {@code command apply} and {@code command kill} report about things that still run, against a real engine. */
final class StopCommandsTest {
    private static final long TIMEOUT_NS = 1_000_000_000;

    @Test
    void shouldShowTheApproverEveryPendingTerm() throws IOException {
        final PlayDesk desk = new PlayDesk(new PlayCell(1_700_000_000_000_000_000L, 1));
        final Commands commands = new Commands(desk, TIMEOUT_NS);
        final String brackets =
                IntStream.range(0, 48).mapToObj(tier -> tier + ":0.4%:" + tier).collect(Collectors.joining(","));
        for (final OperatorCommand change : List.of(
                new SetMarginBrackets("1", brackets),
                new SetReportingAsset("USDT"),
                new SetMargin("BTCUSDT.usdm#1", MarginMode.ISOLATED, "7"))) {
            assertThatThrownBy(() -> commands.execute(change)).hasMessageContaining("approve");
        }

        final StringWriter out = new StringWriter();
        new CommandLine(new CommandMain(_ -> desk)).setOut(new PrintWriter(out)).execute("show");

        assertThat(out.toString())
                .contains(
                        "instrument 1 become " + brackets,
                        "the reporting asset becomes USDT",
                        "BTC/USDT perpetual at Binance: margin becomes ISOLATED with leverage 7");
    }

    @Test
    void shouldReportRemovedStrategiesAndStopThemOnlyWhenPruning() throws IOException {
        final PlayDesk desk = new PlayDesk(new PlayCell(1_700_000_000_000_000_000L, 1));
        final CellConfig all = CellConfig.load(null, List.of());
        final List<CellConfig.Strategy> strategies = all.strategies();
        final String running = strategies.get(0).name();
        final String paused = strategies.get(1).name();
        final String stopped = strategies.get(2).name();
        new Commands(desk, TIMEOUT_NS).tell(paused, StrategyAction.PAUSE);
        new Commands(desk, TIMEOUT_NS).tell(stopped, StrategyAction.STOP);
        final CellConfig fewer =
                new CellConfig(all.instruments(), all.shards(), strategies.subList(3, strategies.size()));

        for (int i = 0; i < 2; i++) {
            assertThat(new CellApply(desk, fewer, TIMEOUT_NS).apply().lines().skip(1))
                    .satisfiesExactly(
                            line -> assertThat(line).contains(running, "still RUNNING", "--prune"),
                            line -> assertThat(line).contains(paused, "still PAUSED"));
        }
        assertThat(new CellApply(desk, fewer, TIMEOUT_NS)
                        .apply(true, false)
                        .lines()
                        .skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).contains(running, "was stopped"),
                        line -> assertThat(line).contains(paused, "was stopped"));
        assertThat(new CellApply(desk, fewer, TIMEOUT_NS).apply())
                .hasLineCount(1)
                .contains("0 of them started now");
    }

    @Test
    void shouldListChangesAndKeepAnOperatorsStop() throws IOException {
        final PlayDesk desk = new PlayDesk(new PlayCell(1_700_000_000_000_000_000L, 1));
        new Commands(desk, TIMEOUT_NS).tell("maker-btc-spot", StrategyAction.STOP);
        new Commands(desk, TIMEOUT_NS).tell("maker-btc-usdm", StrategyAction.PAUSE);
        new Commands(desk, TIMEOUT_NS).tell("maker-eth-spot", StrategyAction.FORCE_EXIT);
        final CellConfig edited =
                CellConfig.load(null, List.of("btc.max-position=0.25", "taker-btc.quantityLots=0.02"));
        final CellChanges changes = new CellChanges(new Commands(desk, TIMEOUT_NS), edited);

        assertThat(changes.plan(false, false))
                .satisfiesExactly(
                        line -> assertThat(line).contains("BTC/USDT at Binance: max-position 0.5", "→ 0.25"),
                        line -> assertThat(line).contains("BTC/USDT perpetual at Binance: max-position 0.5", "→ 0.25"),
                        line -> assertThat(line).contains("taker-btc-usdm: quantityLots 0.01", "→ 0.02"));
        assertThat(new CellApply(desk, edited, TIMEOUT_NS).apply())
                .contains("0 of them started now", "maker-btc-spot stays stopped");
        assertThat(changes.plan(false, true)).containsExactly("maker-btc-spot: start", "maker-eth-spot: start");
        assertThat(new CellApply(desk, edited, TIMEOUT_NS).apply(false, true)).contains("2 of them started now");
    }

    @Test
    void shouldNameTheGatewayThatHasNotCancelledItsOrders() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        runOneSecond(cell);
        final PlayDesk desk = new PlayDesk(cell);
        final Commands commands = new Commands(desk, TIMEOUT_NS);
        final CancelConfirmation confirmation = new CancelConfirmation(desk, commands);

        assertThat(confirmation.await(0)).isNotEmpty().allMatch(line -> line.contains("gateway 1 has not confirmed"));

        for (CellConfig.Strategy strategy : CellConfig.load(null, List.of()).strategies()) {
            commands.tell(strategy.name(), StrategyAction.STOP);
        }
        runOneSecond(cell);
        assertThat(confirmation.await(0)).isEmpty();
    }

    @Test
    void shouldTightenLaterShardsAndRequestEachApprovalOnce() throws IOException {
        final PlayDesk desk = new PlayDesk(new PlayCell(1_700_000_000_000_000_000L, 1));
        final CellConfig edited = CellConfig.load(
                null, List.of("btc.max-position=0.6", "eth.max-position=5", "backstop=1%", "backstop-owners=1"));

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> new CellApply(desk, edited, TIMEOUT_NS).apply())
                    .hasMessageContainingAll("approve 1\n", "approve 2\n", "apply again");
        }

        assertThat(new CellChanges(new Commands(desk, TIMEOUT_NS), edited).plan(false, false))
                .hasSize(2)
                .allMatch(line -> line.startsWith("BTC/USDT"));
        assertThat(command(desk, 1, "drop", "3")).contains("UNKNOWN_CHANGE");
        command(desk, 0, "drop", "1");
        assertThat(command(desk, 0, "show")).containsPattern("backstop-owners +1\n");
        assertThatThrownBy(() -> CellConfig.load(null, List.of("backstop-owners=0")))
                .hasMessageContaining("backstop-owners must be");
    }

    @Test
    void shouldWarnIfAKillKeepsAnExitFromClosing() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        final PlayDesk desk = new PlayDesk(cell);
        command(desk, 0, "strategy", "PAUSE", "maker-btc-spot");
        runOneSecond(cell);
        command(desk, 0, "submit", "--shard", "0", "BUY", "0.05");
        runOneSecond(cell);
        command(desk, 0, "assign", "--shard", "0", "--to", "maker-btc-spot");

        command(desk, 0, "kill");

        assertThat(command(desk, 0, "exit", "maker-btc-spot"))
                .contains("NOT CLOSED: 0.05", "close binance:BTCUSDT.spot --owner maker-btc-spot");
        assertThat(command(desk, 0, "exit", "--force", "maker-btc-spot")).doesNotContain("NOT CLOSED");
    }

    static String command(PlayDesk desk, int exitCode, String... arguments) {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output);
        assertThat(new CommandLine(new CommandMain(_ -> desk))
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments))
                .as("%s", output)
                .isEqualTo(exitCode);
        return output.toString();
    }

    private static void runOneSecond(PlayCell cell) {
        for (int i = 0; i < 10; i++) {
            cell.tick(cell.nowNs() + 100_000_000);
        }
    }
}
