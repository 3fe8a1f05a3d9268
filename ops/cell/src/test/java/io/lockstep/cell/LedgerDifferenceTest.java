package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.venue.VenueMain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Follows the runbook for a ledger difference on a running cell whose strategies trade. */
@Tag("slow")
@Tag("long")
final class LedgerDifferenceTest extends CellOperator {
    private static final List<String> SPOT_SHARDS = List.of("BTCUSDT.spot#0", "ETHUSDT.spot#0");
    private static final Pattern CHANGE = Pattern.compile("approve (\\d+)");
    private static final Pattern BTC_POSITION = Pattern.compile("lockstep_position\\{shard=\"BTCUSDT.spot#0\".*");

    @AfterEach
    void stop() {
        CloseHelper.close(trading);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldHaltOnADepositResumeAfterACorrectionAndHaltOnAWithdrawal(@TempDir Path directory) throws IOException {
        trading = new TradingCell(
                new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "1", 7), null, 1)), _ -> {});
        awaitFill();

        // The gateway books a transfer that the venue reports. The difference is only the one that it does not report.
        transfer("deposit", "70", "USDT");
        transfer("deposit", "500", "USDT", "--silent");

        awaitHalt("USDT");
        awaitLedger("\"asset\":\"USDT\"", "\"difference\":\"500\",\"isDifferenceExact\":true");
        final String change =
                change(command(1, "correct", "--account", "0", "500", "USDT", "--reason", "deposit 8f3a"));
        assertThat(command(0, "ledger"))
                .contains(
                        "requested by operator: the Binance spot account: CORRECTION 500 USDT, reason \"deposit 8f3a\"");
        assertThat(command(0, "show")).contains("CORRECTION 500");
        assertThat(command(1, "approve", change)).contains("SAME_PERSON");
        approve(change);
        for (final String shard : SPOT_SHARDS) {
            approve(change(command(1, "unkill", "--shard", shard)));
        }
        awaitFill();
        assertThat(command(0, "show")).contains("halts: none");

        transfer("withdraw", "2", "BTC", "--silent");

        awaitHalt("BTC");
        awaitLedger("\"asset\":\"BTC\"", "\"difference\":\"-2\",\"isDifferenceExact\":true");
        assertThat(command(0, "ledger", "--json"))
                .containsOnlyOnce("\"difference\":\"-")
                .doesNotContainPattern("\"difference\":\"[1-9]");
        assertThat(command(0, "show")).doesNotContainPattern("usdm#1: HALTED");
        checkCommandErrors();
    }

    private void checkCommandErrors() {
        assertThat(command(1, "correct", "--account", "0", "5", "USTD", "--reason", "x"))
                .contains("no reconciled wallet of USTD", "USDT");
        assertThat(command(1, "correct", "--account", "0", "0", "BTC", "--reason", "x"))
                .contains("must not be 0");
        assertThat(command(1, "correct", "--account", "0", "-2", "BTC", "--reason", " "))
                .contains("the reason must have");
        assertThat(command(1, "correct", "--account", "0", "2", "BTC", "--reason", "x"))
                .contains("a difference of -2 BTC, not 2");
        assertThat(command(2, "correct", "--account", "0", "-2", "--reason", "x"))
                .contains("Give --account and ASSET");
        assertThat(command(1, "correct", "--shard", "BTCUSDT.usdm#1", "-0.01", "--price", "60000", "--reason", "x"))
                .contains("while its shard is halted");
        assertThat(command(1, "tolerance", "--account", "0", "3", "BTC")).contains("--reason is required");
        assertThat(command(1, "tolerance", "--account", "0", "3", "BTC", "--reason", "x"))
                .contains("waits for a second person");
        assertThat(command(0, "tolerance", "--account", "0", "0", "BTC")).contains("is in force");
    }

    private void transfer(String... arguments) {
        final List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--status-url=" + trading.cell().statusPages().get("venue-simulator"));
        assertThat(new CommandLine(new VenueMain()).execute(all.toArray(String[]::new)))
                .isZero();
    }

    private void awaitHalt(String asset) throws IOException {
        trading.await(
                "a difference in " + asset,
                () -> log("node-0")
                        .lines()
                        .anyMatch(line -> line.matches(".*WARN.*ledger difference in wallet of account 0.* " + asset)));
        for (final String shard : SPOT_SHARDS) {
            awaitLog("node-0", "trading HALTED on " + shard + ", cause DIFFERENCE");
            awaitPage("node", "/metrics", "lockstep_trading_state{scope=\"" + shard + "\",state=\"HALTED\",} 1.0");
        }
        assertThat(command(0, "show"))
                .contains("BTC/USDT at Binance: HALTED, cause DIFFERENCE", "ledger-difference.md");
    }

    private void awaitLedger(String wallet, String text) throws IOException {
        final Pattern row = Pattern.compile(Pattern.quote("\"account\":0," + wallet) + "[^}]*" + Pattern.quote(text));
        trading.await(text, () -> row.matcher(command(0, "ledger", "--json")).find());
    }

    private void awaitFill() throws IOException {
        awaitPage("node", "/metrics", "lockstep_position{shard=\"BTCUSDT.spot#0\"");
        final String before = position();
        trading.await("a fill", () -> !position().equals(before));
    }

    private String position() throws IOException {
        return BTC_POSITION
                .matcher(page("node", "/metrics"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void approve(String change) {
        command(0, "--set", "principal=operator-2", "approve", change);
    }

    private static String change(String printed) {
        return CHANGE.matcher(printed).results().findFirst().orElseThrow().group(1);
    }
}
