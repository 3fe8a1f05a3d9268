package io.lockstep.bots.run;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.python.BotProcess;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.LoggedInput;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** One run of {@code lockstep bot run}, without its threads, over a link that loses a fifth of all messages. */
final class BotCopy implements BotFollower.Host {
    final CompletableFuture<BotStopped> end = new CompletableFuture<>();
    final List<String> output = new ArrayList<>();
    final LeaseClient lease;
    final CompletableFuture<LeaseClient.Grant> grant;
    final long session;
    final BotProcess python;

    private final Queue<DirectBuffer> responses = new ArrayDeque<>();
    private final EngineHost replica = new EngineDriver(Strategies::create, (_, _, _, _) -> {})
            .start(Levels.NEWEST)
            .host();
    private final TestLog log;
    private final Random random;
    private final int listedLegs;
    private final Map<Integer, Long> params;

    @Nullable
    BotFollower follower;

    private int replayed;

    BotCopy(TestLog log, Random random, BotProcess python, int listedLegs, Map<Integer, Long> params) {
        this.log = log;
        this.random = random;
        this.python = python;
        this.listedLegs = listedLegs;
        this.params = params;
        lease = new LeaseClient(random.nextLong(), end);
        grant = lease.claim(TestLog.BOT);
        session = log.open("OPERATOR:operator", responses::add);
    }

    void follow() {
        if (follower == null && grant.isDone()) {
            final CellConfig.Strategy definition = new CellConfig.Strategy(
                    TestLog.BOT,
                    "test",
                    log.slot().kind(),
                    IntStream.range(0, log.slot().shards().end()).boxed().toList(),
                    true,
                    Map.of());
            follower = new BotFollower(python, definition, listedLegs, params, grant.join(), this);
        }
        while (follower != null && replayed < log.entries.size()) {
            final LoggedInput entry = log.entries.get(replayed++);
            follower.onEntry(replica, entry.position(), entry.timeNs());
            entry.applyTo(replica);
            follower.onApplied(replica);
            follower.onCaughtUp(replica); // a slow replay can run dry after any entry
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
    public void print(String line) {
        output.add(line);
    }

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
