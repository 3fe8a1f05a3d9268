package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that would otherwise abandon a trade, a stop or a running strategy. */
final class RemovalsTest {
    private final PlayCell cell =
            new PlayCell(1_700_000_000_000_000_000L, 1, CellConfig.load(null, List.of("strategies=[]")));
    private final PlayDesk desk = new PlayDesk(cell);

    @TempDir
    Path folder;

    RemovalsTest() throws IOException {}

    private String run(int exitCode, String line) {
        return StopCommandsTest.command(desk, exitCode, ("--set require-choices=true " + line).split(" "));
    }

    private String apply(int exitCode, String options, String... strategies) throws IOException {
        final Path file = Files.writeString(folder.resolve("cell.conf"), "cell.strategies = " + List.of(strategies));
        return run(exitCode, "--cell " + file + " apply " + options);
    }

    private static String strategy(int id, String kind, Integer... shards) {
        return "{id = %d, name = s%d, kind = %s, shards = %s, parameters {}, start = true}"
                .formatted(id, id, kind, List.of(shards));
    }

    private void openTradeOnShard1(String owner) {
        cell.tick(cell.nowNs() + 1);
        run(0, "submit BUY 0.002 --shard 1 --type MARKET");
        cell.tick(cell.nowNs() + 1);
        run(0, "assign --shard 1 --to " + owner);
    }

    @Test
    void shouldKeepOnlyTheRemovedShardOfABotThatHasATrade() throws IOException {
        final BotRegistry registry = new BotRegistry(new Commands(desk, 1_000_000_000));
        final int id =
                registry.define("swing", "bot:", registry.shards(List.of())).id();
        openTradeOnShard1("swing");
        assertThat(registry.redefine(id, "swing", "bot:", registry.shards(List.of(0)))
                        .shardIds())
                .containsExactly(0, 2, 1);
    }

    @Test
    void shouldMakeTheRemovedShardOfAPortfolioReduceOnly() throws IOException {
        apply(0, "", strategy(1, "hook", 0, 1, 3), strategy(2, "hook", 1));
        openTradeOnShard1("s1");
        assertThat(apply(1, "", strategy(1, "hook", 0))).contains("BTC/USDT perpetual at Binance", "s2 trades it too");
        run(0, "strategy STOP s2");

        assertThat(apply(0, "", strategy(1, "hook", 0)))
                .contains("while its trade is open: position 0.002", "s1 keeps BTC/USDT perpetual at Binance");
        assertThat(run(0, "show")).containsOnlyOnce("REDUCING").contains("BTC/USDT perpetual at Binance: REDUCING");
    }

    @Test
    void shouldRequireChoices() throws IOException {
        assertThat(run(2, "cancel-all")).contains("--keep-exits", "--with-exits");
        run(2, "cancel-all --keep-exits --with-exits");
        run(0, "cancel-all --with-exits");

        apply(0, "", strategy(1, "momentum", 0));
        assertThat(apply(1, "")).contains("no longer lists s1");
        assertThat(apply(0, "--keep-removed")).contains("still RUNNING");
        assertThat(apply(0, "--prune")).contains("was stopped");
    }

    @Test
    void shouldStartASecondBotOfAnAccountOnlyWithCapital() throws IOException {
        final BotRegistry registry = new BotRegistry(new Commands(desk, 1_000_000_000));
        final var first = registry.define("first", "bot:", registry.shards(List.of(0)));
        final var second = registry.define("second", "bot:", registry.shards(List.of(0)));
        registry.start(first, true);
        registry.set(second, "capital", "500");
        assertThatThrownBy(() -> registry.start(second, true))
                .hasMessageContaining("first would count all of its cash");
        registry.set(first, "capital", "500");
        registry.start(second, true);
        assertThat(Objects.requireNonNull(registry.find("second")).isStopped()).isFalse();
    }
}
