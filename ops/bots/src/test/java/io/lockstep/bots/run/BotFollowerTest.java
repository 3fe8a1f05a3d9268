package io.lockstep.bots.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.python.BotProcess;
import io.lockstep.python.Python;
import io.lockstep.statemachine.engine.bot.BotFault;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Python bot, the lease protocol and the engine, over a link that loses a fifth of all messages. */
@Tag("slow")
final class BotFollowerTest {
    /** The state needs several messages. The lots of an order are the number of its quote, and 1000 for the start. */
    private static final String COUNTER = """
            from decimal import Decimal
            from lockstep import Bot, Param

            class Counter(Bot):
                fail_at = Param(0)

                def on_start(self):
                    self.state.setdefault("quotes", 0)
                    self.state["padding"] = "é" * 500
                    self.buy_limit(self.symbols[0], Decimal("0.01"), 99)

                def on_quote(self, quote):
                    self.state["quotes"] += 1
                    if self.state["quotes"] % 3 == 0:
                        lots = self.state["quotes"]
                        self.buy_limit(quote.symbol, Decimal(lots) / 100_000, 99, because={"é" * 40: lots})
                    assert self.state["quotes"] != self.fail_at, "é ü " * 30 + "end"
            """;

    private final TestLog log = new TestLog();
    private final Random random = new Random(46);
    private final List<BotCopy> copies = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    @AfterEach
    void endProcesses() {
        copies.forEach(copy -> copy.python.close());
    }

    private BotCopy newCopy(long failAt) throws IOException {
        final BotProcess python = BotProcess.start(Files.writeString(folder.resolve("counter.py"), COUNTER));
        copies.add(new BotCopy(log, random, python, 1, Map.of(0, failAt)));
        return copies.getLast();
    }

    private BotCopy startBot(long failAt) throws IOException {
        final BotCopy copy = newCopy(failAt);
        copy.settle();
        log.slot().context().parameters().get(1).restore(TimeUnit.MINUTES.toNanos(10)); // maxSignalAgeNs
        log.startBot();
        copy.settle();
        return copy;
    }

    private void quotes(int count) {
        IntStream.range(0, count).forEach(_ -> log.quote());
    }

    @Test
    void shouldNeitherRepeatNorForgetAnOrderWhenKilledInMidDecision() throws IOException {
        BotCopy copy = startBot(0);
        for (int kill = 0; kill < 4; kill++) {
            quotes(8);
            copy.follow();
            copy.exchange(); // commits some of the messages
            copy.python.close();
            log.close(copy.session);
            quotes(7);
            copy = newCopy(0);
            copy.settle();
        }

        assertThat(log.orders)
                .containsExactlyElementsOf(LongStream.concat(
                                LongStream.of(1_000),
                                LongStream.rangeClosed(1, 20).map(n -> 3 * n))
                        .boxed()
                        .toList());
    }

    @Test
    void shouldTellABotThatNeverStartedFromOneThatWasStopped() throws IOException {
        final BotCopy first = newCopy(0);
        first.settle();
        log.close(first.session);
        final BotCopy second = startBot(0);
        assertThat(Objects.requireNonNull(second.follower).isNew()).isCompletedWithValue(true);

        log.stopBot();
        log.close(second.session);
        log.redefineBot(1);
        final BotCopy third = newCopy(0);
        third.settle();
        log.quote();
        third.follow();
        assertThat(Objects.requireNonNull(third.follower).isNew()).isCompletedWithValue(false);
    }

    @Test
    void shouldStandByAndThenFenceAPausedCopy() throws IOException {
        final BotCopy first = startBot(0);
        final BotCopy second = newCopy(0);
        second.runUntil(() -> {
            first.follow();
            first.exchange();
            return second.lease.refusal().isDone();
        });
        assertThat(second.grant).isNotDone();

        quotes(3);
        second.settle();
        first.runUntil(first.end::isDone);

        assertThat(first.end.join().exitCode()).isEqualTo(BotStopped.FENCED);
        assertThat(log.orders).containsExactly(1_000L, 3L);
    }

    @Test
    void shouldFaultTheStrategyAndSkipTheEventThatRaised() throws IOException {
        final BotCopy first = startBot(6);
        quotes(6);
        first.runUntil(() -> first.end.isDone() && first.lease.isDrained());

        assertThat(first.end.join().exitCode()).isEqualTo(BotStopped.BOT_ERROR);
        assertThat(first.end.join()).hasMessageContaining("counter.py:17: AssertionError");
        assertThat(log.slot().state()).isEqualTo(StrategyState.FAULTED);
        assertThat(log.slot().lastFault())
                .isInstanceOf(BotFault.class)
                .hasMessageEndingWith("counter.py:17: AssertionError: " + "é ü ".repeat(30) + "end");
        assertThat(log.orders).containsExactly(1_000L, 3L);

        final BotCopy second = startBot(0);
        quotes(1);
        second.settle();
        assertThat(log.orders).containsExactly(1_000L, 3L, 1_000L, 6L);
    }

    @Test
    void shouldStopItsHeartbeatWhenAnIdlePythonDies() throws IOException {
        final BotCopy copy = startBot(0);
        copy.python.close();
        copy.runUntil(copy.end::isDone);

        assertThat(copy.end.join().exitCode()).isEqualTo(BotStopped.LOST);
        assertThat(log.slot().state()).isEqualTo(StrategyState.RUNNING);
    }
}
