package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateCommandTest {
    @TempDir
    private static Path recorded;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private static Cli run(Object... options) {
        final Object[] arguments = new Object[options.length + 3];
        arguments[0] = "state";
        arguments[1] = "--data-dir";
        arguments[2] = recorded;
        System.arraycopy(options, 0, arguments, 3, options.length);
        return Cli.run(arguments);
    }

    private static Cli state(Object... options) {
        final Cli state = run(options);
        assertThat(state.err()).isEmpty();
        assertThat(state.exitCode()).isZero();
        return state;
    }

    /** Just behind the entry that opened an order. */
    private static long positionOf(int order) {
        final String line = Cli.run("log", "--data-dir", recorded, "--type", "PlaceOrder")
                .lines()
                .get(2 * (order - 1));
        return Long.parseLong(line.substring(0, 12).strip());
    }

    @Test
    void shouldShowAllThatTheEngineKnows() {
        assertThat(state().out())
                .contains("\n  2  shard SYMBOL4.spot#7, side BUY, quantity 0.00010, price 499.90, type LIMIT")
                .containsPattern("\n  SYMBOL3.spot#7 +quantity 0.00010, cost ")
                .containsPattern("\n  WALLET account 7 USDT +balance -")
                // The member may have been closed before it heard that the gateway had gone.
                .containsPattern("\n  account 7 +holder (nobody|gateway 1), epoch 1")
                .contains("MAX_ORDER_LOTS 0.01 BASE")
                .contains("strategies: none");
    }

    @Test
    void shouldShowOnlyWhatIsWanted() {
        final Cli orders = state("--only", "orders,Positions");
        assertThat(orders.out()).contains("orders").contains("positions").doesNotContain("books");
        assertThat(run("--only", "order").err())
                .isEqualTo(
                        "lockstep archive state: unknown part order: --only accepts orders, positions, ledger, risk, books,"
                                + " leases, timers, strategies\n");
    }

    @Test
    void shouldShowAnyMomentAndWhatChangedSince() {
        final long first = positionOf(1);
        final long second = positionOf(2);
        assertThat(state("--at", first, "--only", "orders").lines()).hasSize(3);
        assertThat(state("--at", first, "--diff", second, "--only", "orders").lines())
                .first()
                .asString()
                .startsWith("position: " + first + " → " + second);
        assertThat(state("--at", first, "--diff", second).out())
                .contains("orders 2 shard: none → SYMBOL4.spot#7")
                .doesNotContain("orders 1 shard");
        assertThat(state("--at", second, "--diff", second).out()).isEmpty();
    }

    @Test
    void shouldTakeAnyWayToNameAMoment() {
        final String time = Cli.run("log", "--data-dir", recorded).lines().stream()
                .filter(line -> !line.contains(" > "))
                .toList()
                .getLast();
        final String day = time.substring(13, 23);
        assertThat(state("--at", day, "00:00").out()).startsWith("position 0,");
        assertThat(state("--at", "-1h").out()).startsWith("position 0,");
        assertThat(state("--at", day).out())
                .isEqualTo(state("--at", day, "00:00").out());
        assertThat(run("--at", 1L << 40).err()).contains("is not committed: the log can be read up to position ");
        assertThat(run("--at", "yesterday").err()).contains("'yesterday' is neither a position nor a time");
    }

    @Test
    void shouldTellScriptsTheSame() {
        assertThat(state("--json", "--only", "orders").out())
                .startsWith("{\"position\":")
                .contains("\"orders\":{\"2\":{\"shard\":\"SYMBOL4.spot#7\",\"side\":\"BUY\",\"quantity\":\"0.00010\"");
        assertThat(state("--json", "--at", positionOf(1), "--diff", positionOf(2))
                        .out())
                .contains("{\"path\":[\"orders\",\"2\",\"side\"],\"after\":\"BUY\"}");
    }

    @Test
    void shouldSayWhenTheLogWas() {
        assertThat(Cli.run("state", "--data-dir", recorded, "--at", "2020-01-01"))
                .returns(2, Cli::exitCode)
                .extracting(Cli::err)
                .asString()
                .contains("the time is before the log's first entry, at 20");
        assertThat(Cli.run("state", "--data-dir", recorded, "--at", "2120-01-01"))
                .returns(2, Cli::exitCode)
                .extracting(Cli::err)
                .asString()
                .contains("the time is after the log's last entry, at 20");
    }
}
