package io.lockstep.bots.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.python.BotProcess;
import io.lockstep.python.Python;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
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
                    assert self.state["quotes"] != self.fail_at
            """;

    private final TestLog log = new TestLog();
    private final Random random = new Random(46);
    private final List<Copy> copies = new ArrayList<>();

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

    /** One run of {@code lockstep bot run}, without its threads. */
    private final class Copy implements BotFollower.Host {
        final CompletableFuture<BotStopped> end = new CompletableFuture<>();
        final LeaseClient lease = new LeaseClient(random.nextLong(), end);
        final CompletableFuture<LeaseClient.Grant> grant = lease.claim(TestLog.BOT);
        final Queue<DirectBuffer> responses = new ArrayDeque<>();
        final long session = log.open("OPERATOR:operator", responses::add);
        final EngineHost replica = TestLog.engine((_, _, _, _) -> {});
        final BotProcess python;
        final long failAt;

        @Nullable
        BotFollower follower;

        int replayed;

        Copy(long failAt) throws IOException {
            this.failAt = failAt;
            python = BotProcess.start(Files.writeString(folder.resolve("counter.py"), COUNTER));
            copies.add(this);
        }

        void follow() {
            if (follower == null && grant.isDone()) {
                final CellConfig.Strategy definition =
                        new CellConfig.Strategy(TestLog.BOT, "test", "bot:", List.of(0), true, Map.of());
                follower = new BotFollower(python, definition, Map.of(0, failAt), grant.join(), this);
            }
            while (follower != null && replayed < log.entries.size()) {
                final TestLog.Entry entry = log.entries.get(replayed++);
                follower.onEntry(replica, entry.position(), entry.timeNs());
                entry.input().accept(replica);
                follower.onApplied(replica);
            }
        }

        void exchange() {
            log.advance(Duration.ofMillis(50));
            lease.poll(log.nowNs(), (message, _, length) -> {
                if (random.nextInt(5) > 0) {
                    log.append(session, message, length);
                }
                return true;
            });
            for (DirectBuffer response = responses.poll(); response != null; response = responses.poll()) {
                if (random.nextInt(5) > 0) {
                    lease.onMessage(response, 0, response.capacity());
                }
            }
        }

        void runUntil(BooleanSupplier condition) {
            for (int step = 0; step < 2_000; step++) {
                exchange();
                follow();
                if (condition.getAsBoolean()) {
                    return;
                }
            }
            throw new AssertionError("the condition did not come true");
        }

        void settle() {
            runUntil(() -> follower != null && lease.isDrained());
        }

        @Override
        public void send(Decision decision) {
            lease.send(decision);
        }

        @Override
        public void print(String line) {}

        @Override
        public void stop(BotStopped reason) {
            end.complete(reason);
        }

        @Override
        public boolean isStopping() {
            return end.isDone();
        }

        @Override
        public long nanoTime() {
            return log.nowNs();
        }
    }

    private Copy startBot(long failAt) throws IOException {
        final Copy copy = new Copy(failAt);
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
        Copy copy = startBot(0);
        for (int kill = 0; kill < 4; kill++) {
            quotes(8);
            copy.follow();
            copy.exchange(); // commits some of the messages
            copy.python.close();
            log.close(copy.session);
            quotes(7);
            copy = new Copy(0);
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
    void shouldStandByAndThenFenceAPausedCopy() throws IOException {
        final Copy first = startBot(0);
        final Copy second = new Copy(0);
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
        final Copy first = startBot(6);
        quotes(6);
        first.runUntil(() -> first.end.isDone() && first.lease.isDrained());

        assertThat(first.end.join().exitCode()).isEqualTo(BotStopped.BOT_ERROR);
        assertThat(first.end.join()).hasMessageContaining("counter.py:17: AssertionError");
        assertThat(log.slot().state()).isEqualTo(StrategyState.FAULTED);
        assertThat(log.orders).containsExactly(1_000L, 3L);

        final Copy second = startBot(0);
        quotes(1);
        second.settle();
        assertThat(log.orders).containsExactly(1_000L, 3L, 1_000L, 6L);
    }

    @Test
    void shouldStopItsHeartbeatWhenAnIdlePythonDies() throws IOException {
        final Copy copy = startBot(0);
        copy.python.close();
        copy.runUntil(copy.end::isDone);

        assertThat(copy.end.join().exitCode()).isEqualTo(BotStopped.LOST);
        assertThat(log.slot().state()).isEqualTo(StrategyState.RUNNING);
    }
}
