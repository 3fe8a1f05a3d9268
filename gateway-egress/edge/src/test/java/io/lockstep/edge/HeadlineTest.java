package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.commands.Retire;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.Obstacles;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeadlineTest {
    private final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
    private final PlayDesk desk = new PlayDesk(cell);
    private final Commands commands = new Commands(desk, 1_000_000_000);

    HeadlineTest() throws IOException {}

    private List<String> lines(Integer... blockedAccounts) {
        return cell.ask(host -> Headline.of(
                        Headline.environment(host.state()), Obstacles.of(host.state()), Set.of(blockedAccounts)))
                .lines();
    }

    @Test
    void shouldNeedPricesAndAGatewayThatTrades() {
        assertThat(lines())
                .startsWith("PAPER: NO STRATEGY CAN TRADE")
                .last()
                .asString()
                .contains("are stale");
        cell.tick(cell.nowNs() + 1);
        assertThat(lines()).startsWith("PAPER: 5 of 5 strategies can trade");
        assertThat(lines(1))
                .startsWith("PAPER: 2 of 5 strategies can trade")
                .last()
                .asString()
                .contains("gateway of account 1");
    }

    @Test
    void shouldNotCountARunningBotWithoutAProcess() throws IOException {
        cell.tick(cell.nowNs() + 1);
        final BotRegistry registry = new BotRegistry(commands);
        registry.start(registry.define("swing", "bot:", registry.shards(List.of(0))), false);
        assertThat(lines())
                .startsWith("PAPER: 5 of 6 strategies can trade")
                .last()
                .asString()
                .startsWith("swing cannot trade: the bot is OFFLINE");
    }

    @Test
    void shouldForgetARetiredBotUntilItIsDefinedAgain() throws IOException {
        cell.tick(cell.nowNs() + 1);
        final BotRegistry registry = new BotRegistry(commands);
        final int retiredId =
                registry.define("swing", "bot:", registry.shards(List.of(0))).id();
        commands.execute(new Retire(null, "swing"));
        assertThat(lines()).startsWith("PAPER: 5 of 5 strategies can trade").noneMatch(line -> line.contains("swing"));

        assertThat(registry.find("swing")).isNull();
        registry.start(registry.define("swing", "bot:", registry.shards(List.of(0))), false);
        assertThat(commands.directory().strategy("swing").id()).isEqualTo(retiredId);
        assertThat(lines()).startsWith("PAPER: 5 of 6 strategies can trade");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --account 0", " --shard BTCUSDT.spot#0", " --strategy maker-btc-spot"})
    void shouldNameTheCommandThatResumes(String scope) {
        StopCommandsTest.command(desk, 0, ("halt" + scope).split(" "));
        assertThat(lines().get(1)).endsWith("lockstep resume" + scope);
    }
}
