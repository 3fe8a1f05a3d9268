package io.lockstep.backtest.cell;

import io.lockstep.python.calc.CalculationRequest;
import io.lockstep.python.calc.Outcome;
import io.lockstep.python.calc.WorkerPool;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The workers of a backtest, which all its runs share. A run waits for each response, so its result does not depend on the speed of the
 * machine.
 */
public final class BacktestWorkers implements AutoCloseable {
    /** Strategies whose calculations the workers run. Without this, their requests time out. */
    record Strategies(StrategyFactory factory, BacktestWorkers workers) implements StrategyFactory {
        @Override
        public @Nullable Strategy create(String kind, StrategyContext context) {
            return factory.create(kind, context);
        }
    }

    private static final Duration HANG_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_WAIT = Duration.ofMinutes(5);
    private static final int MAX_CONSECUTIVE_LOSSES = 5;

    private final WorkerPool pool;
    private final Consumer<String> warnings;
    private final Map<Outcome.Kind, Long> counts = new EnumMap<>(Outcome.Kind.class);
    private int consecutiveLosses;

    /** @throws IOException with the line in the user's file, if that cannot be loaded */
    public BacktestWorkers(Path file, int size, Consumer<String> warnings) throws IOException {
        this.warnings = warnings;
        pool = new WorkerPool(file, size, HANG_TIMEOUT, warnings);
    }

    public StrategyFactory serving(StrategyFactory factory) {
        return new Strategies(factory, this);
    }

    /** @throws IllegalArgumentException if the workers keep dying or hanging, which would make the backtest endless */
    Outcome call(CalculationRequest request) {
        final CompletableFuture<Outcome> response = new CompletableFuture<>();
        pool.submit(request, () -> false, response::complete);
        final long waitNs = request.deadlineNs() - request.timeNs() + MAX_WAIT.toNanos();
        final Outcome outcome =
                response.completeOnTimeout(null, waitNs, TimeUnit.NANOSECONDS).join();
        if (outcome == null) {
            throw new IllegalArgumentException("no worker has run " + request.name() + " within " + MAX_WAIT.toMinutes()
                    + " minutes: see the warnings");
        }
        count(request, outcome);
        return outcome;
    }

    private synchronized void count(CalculationRequest request, Outcome outcome) {
        final boolean isFirst = counts.merge(outcome.kind(), 1L, Long::sum) == 1;
        if (isFirst && outcome.kind() != Outcome.Kind.OK) {
            warnings.accept("calculation " + request.name() + " at " + Instant.ofEpochSecond(0, request.timeNs()) + ": "
                    + outcome.problem());
        }
        final boolean isLost = outcome.kind() == Outcome.Kind.HUNG || outcome.kind() == Outcome.Kind.CRASHED;
        consecutiveLosses = isLost ? consecutiveLosses + 1 : 0;
        if (consecutiveLosses >= MAX_CONSECUTIVE_LOSSES) {
            throw new IllegalArgumentException("the calculation " + request.name() + " hung or crashed "
                    + MAX_CONSECUTIVE_LOSSES + " times in a row: " + outcome.problem());
        }
    }

    @Override
    public synchronized void close() {
        pool.close();
        if (counts.isEmpty()) {
            warnings.accept("--worker was not used: the strategy requested no calculation");
        } else if (!counts.keySet().equals(Set.of(Outcome.Kind.OK))) {
            warnings.accept("not every calculation had a result: " + counts);
        }
    }
}
