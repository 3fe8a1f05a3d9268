package io.lockstep.bots.run;

import static io.lockstep.codecs.log.BotRestriction.NONE;
import static io.lockstep.codecs.log.DecisionEnd.COMMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.python.BotProcess;
import io.lockstep.python.Python;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.Obstacles;
import io.lockstep.statemachine.headline.ShardGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bot with open trades is restarted with other settings, on the real engine. */
@Tag("slow")
final class BotEditsTest {
    private static final String STRATEGY = """
            from freqtrade.strategy import IStrategy

            class Hold(IStrategy):
                timeframe = "1m"
                stoploss = -0.10
                minimal_roi = {"0": 0.5}

                def populate_indicators(self, dataframe, metadata):
                    return dataframe

                def populate_entry_trend(self, dataframe, metadata):
                    return dataframe.assign(enter_long=dataframe["close"] < 101)

                def populate_exit_trend(self, dataframe, metadata):
                    return dataframe.assign(exit_long=dataframe["close"] > 120)
            """;

    private final TestLog log = new TestLog();
    private final Random random = new Random(74);
    private final List<BotCopy> copies = new ArrayList<>();
    private VenueEnvironment environment = VenueEnvironment.PAPER;

    @TempDir
    Path folder;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable("pandas"),
                "needs Python with pandas");
    }

    @BeforeEach
    void defineBot() {
        log.defineTwoPairs();
        log.startBot();
    }

    @AfterEach
    void endProcesses() {
        copies.forEach(copy -> copy.python.close());
    }

    private BotProcess freqtrade(int pairs, String settings) throws IOException {
        final String config =
                "{'stake_amount': 100, 'max_open_trades': 2, 'fee': 0, 'exchange': {'pair_whitelist': %s}, %s}"
                        .formatted(List.of("'BTC/USDT'", "'ETH/USDT'").subList(0, pairs), settings);
        return BotProcess.start(
                Files.writeString(folder.resolve("Hold.py"), STRATEGY),
                Files.writeString(folder.resolve("config.json"), config.replace('\'', '"')));
    }

    private BotCopy restart(BotProcess python) {
        if (!copies.isEmpty()) {
            log.close(copies.getLast().session);
        }
        final BotCopy copy =
                new BotCopy(log, random, python, python.spec().symbols().size(), Map.of());
        copies.add(copy);
        copy.settle();
        return copy;
    }

    private void trade(int price) {
        for (int i = 0; i < 8; i++) {
            log.trade(environment, 100L * price);
            log.advance(Duration.ofMillis(400));
            copies.getLast().settle();
        }
    }

    private Stream<PortfolioLeg> legs() {
        return Stream.of(Objects.requireNonNull(log.slot().portfolio()).legs());
    }

    private Stream<Obstacle> obstacles() {
        return Obstacles.of(log.leader.state()).stream().map(ShardGroup::obstacle);
    }

    private Stream<Long> levels(ExitKind kind) {
        return legs().map(leg -> leg.exits().level(kind));
    }

    @Test
    void shouldPreviewAndMoveTheStopsOfOpenTrades() throws IOException {
        restart(freqtrade(2, ""));
        trade(100);
        trade(99);
        try (BotProcess next = freqtrade(1, "'minimal_roi': {'0': 0.01}")) {
            assertThat(TradeEffects.of(log.leader.state(), "test", next, Map.of("stoploss", "-0.005")))
                    .satisfiesExactly(
                            btc -> assertThat(btc)
                                    .contains("stop 90.00 → 99.50", "profit target 50.00% → 1.00%", "CLOSES AT ONCE")
                                    .doesNotContain("listed"),
                            eth -> assertThat(eth).contains("ETHUSDT", "no longer listed"));
        }
        assertThat(levels(ExitKind.STOP_LOSS)).containsOnly(9_000L);

        restart(freqtrade(2, "'stoploss': -0.02"));
        assertThat(levels(ExitKind.STOP_LOSS)).containsOnly(9_800L);
        restart(freqtrade(2, "'stoploss': -0.2, 'trailing_stop': true"));
        assertThat(levels(ExitKind.STOP_LOSS)).containsOnly(8_000L);
        assertThat(levels(ExitKind.TRAILING_STOP)).containsOnly(200_000L);

        trade(110);
        restart(freqtrade(2, "'stoploss': -0.3"));
        assertThat(levels(ExitKind.STOP_LOSS)).as("it has trailed").containsOnly(8_800L);
        assertThat(levels(ExitKind.TRAILING_STOP)).containsOnly(0L);
    }

    @Test
    void shouldOnlyExitOnARemovedPairAndInALiveDryRun() throws IOException {
        restart(freqtrade(2, ""));
        trade(100);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(1, 1);
        final BotCopy copy = restart(freqtrade(1, "'dry_run': true"));
        trade(125);
        trade(100);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(1, 0);
        assertThat(obstacles()).doesNotContain(Obstacle.BOT_DRY_RUN);

        environment = VenueEnvironment.LIVE;
        trade(100);
        assertThat(copy.end).isNotDone();
        assertThat(obstacles()).containsOnly(Obstacle.BOT_DRY_RUN);
        trade(125);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(0, 0);
        assertThat(copy.end).isCompletedWithValueMatching(end -> end.exitCode() == BotStopped.CANNOT_START);
        assertThat(String.join("\n", copy.output)).contains("is PAPER", "is LIVE, but dry_run");
    }

    @Test
    void shouldNotDescribeThePastWhileItReplays() throws IOException {
        log.trade(VenueEnvironment.PAPER, 11_000);
        log.trade(VenueEnvironment.LIVE, 11_000);
        environment = VenueEnvironment.LIVE;

        final BotCopy copy = restart(freqtrade(2, ""));
        trade(110);

        assertThat(copy.output)
                .filteredOn(line -> line.startsWith("the account is"))
                .containsExactly("the account is LIVE: orders trade real money");
    }

    @Test
    void shouldReportThatItCannotTradeUntilItHasCaughtUp() throws IOException {
        restart(freqtrade(2, ""));
        trade(110);
        log.close(copies.getLast().session);
        final BotCopy copy = new BotCopy(log, random, freqtrade(2, ""), 2, Map.of());
        copies.add(copy);
        for (int i = 0; i < 1_000 && !copy.grant.isDone(); i++) {
            copy.exchange();
        }
        assertThat(obstacles()).containsOnly(Obstacle.BOT_CATCHING_UP);

        copy.send(new Decision(
                0, log.nowNs() - Duration.ofMinutes(1).toNanos(), List.of(), List.of(), null, COMMIT, NONE));
        for (int i = 0; i < 1_000 && !copy.lease.isDrained(); i++) {
            copy.exchange();
        }
        assertThat(obstacles()).containsOnly(Obstacle.BOT_CATCHING_UP);

        trade(110);
        assertThat(obstacles()).doesNotContain(Obstacle.BOT_CATCHING_UP, Obstacle.BOT_OFFLINE);
    }

    @Test
    void shouldNotMissAnExitSignalWhileItsPairsChange() throws IOException {
        log.redefineBot(1);
        restart(freqtrade(1, ""));
        trade(100);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(1);

        log.trade(environment, 12_500);
        log.advance(Duration.ofSeconds(1));
        log.trade(environment, 11_000);
        log.redefineBot(2);
        restart(freqtrade(2, ""));
        trade(110);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(0, 0);
    }

    @Test
    void shouldHoldBackADryRunUntilTheEnvironmentIsKnown() throws IOException {
        environment = VenueEnvironment.UNKNOWN;
        final BotCopy copy = restart(freqtrade(1, "'dry_run': true"));
        trade(100);
        assertThat(legs()).noneMatch(PortfolioLeg::isInvested);
        assertThat(copy.output).anyMatch(line -> line.endsWith("DRY_RUN"));

        environment = VenueEnvironment.TESTNET;
        trade(100);
        assertThat(legs().map(PortfolioLeg::side)).containsExactly(1, 0);
    }

    @Test
    void shouldLetANativeBotOnlyReduceOnARemovedSymbol() throws IOException {
        restart(nativeBot("'BTCUSDT', 'ETHUSDT'"));
        trade(102);
        restart(nativeBot("'BTCUSDT'"));
        trade(101);
        trade(103);
        assertThat(legs().map(PortfolioLeg::lots)).containsExactly(300_000L, 100_000L);
    }

    private BotProcess nativeBot(String symbols) throws IOException {
        return BotProcess.start(Files.writeString(folder.resolve("follow.py"), """
                from lockstep import Bot

                class Follow(Bot):
                    symbols = [%s]
                    timeframe = "1s"

                    def on_bar(self, bar):
                        self.target_position(bar.symbol, bar.close - 100)
                """.formatted(symbols)));
    }
}
