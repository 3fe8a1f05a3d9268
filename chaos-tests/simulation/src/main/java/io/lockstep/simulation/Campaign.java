package io.lockstep.simulation;

import io.lockstep.simulation.world.AgreedLog;
import io.lockstep.simulation.world.Checker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Many seeds, one behind the other, on several threads: each world is alone on its own. */
final class Campaign {
    private static final int POSITION_WORLD_EVERY = 3;

    private final int threads;
    private final LongFunction<Knobs> knobs;
    private LongFunction<Knobs> positionKnobs = seed -> Knobs.of(seed, true);
    private @Nullable Consumer<Outcome> positionWorlds;

    Campaign(int threads, LongFunction<Knobs> knobs) {
        this.knobs = knobs;
        this.threads = threads;
    }

    /** Every third seed also runs its position world. */
    void addPositionWorlds(LongFunction<Knobs> theirKnobs, Consumer<Outcome> told) {
        positionKnobs = theirKnobs;
        positionWorlds = told;
    }

    /** One world, with the knobs that its seed gives it. */
    static Outcome run(long seed) {
        return run(new Trace(seed, Knobs.of(seed)), EnumSet.allOf(Checker.class), null);
    }

    static Outcome run(Trace trace, @Nullable Story story) {
        return run(trace, EnumSet.allOf(Checker.class), story);
    }

    static Outcome run(Trace trace, Set<Checker> checkers, @Nullable Story story) {
        return run(trace, checkers, story, _ -> {});
    }

    static Outcome runWithLog(Trace trace, Consumer<AgreedLog> log) {
        return run(trace, EnumSet.allOf(Checker.class), null, log);
    }

    /** One world, in a directory of its own that is gone afterwards; in memory where the machine has such a place. */
    private static Outcome run(Trace trace, Set<Checker> checkers, @Nullable Story story, Consumer<AgreedLog> log) {
        try {
            final Path memory = Path.of("/dev/shm");
            final Path directory = Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "lockstep-simulate-")
                    : Files.createTempDirectory("lockstep-simulate-");
            try {
                final Simulation simulation = new Simulation(trace.seed(), trace.knobs(), directory, checkers, story);
                log.accept(simulation.log());
                return simulation.run();
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("seed " + trace.seed(), e);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /**
     * Runs seeds until there are no more, or it is enough.
     *
     * @param seeds read by one thread at a time
     * @param told of each outcome, by one thread at a time
     */
    void run(PrimitiveIterator.OfLong seeds, BooleanSupplier isEnough, Consumer<Outcome> told) {
        final ExecutorService workers = Executors.newFixedThreadPool(threads);
        final List<Future<?>> done = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            done.add(workers.submit(() -> {
                for (Long seed = next(seeds); seed != null && !isEnough.getAsBoolean(); seed = next(seeds)) {
                    final Outcome outcome = run(new Trace(seed, knobs.apply(seed)), null);
                    synchronized (this) {
                        told.accept(outcome);
                    }
                    if (positionWorlds != null && seed % POSITION_WORLD_EVERY == 0) {
                        final Outcome second = run(new Trace(seed, positionKnobs.apply(seed)), null);
                        synchronized (this) {
                            positionWorlds.accept(second);
                        }
                    }
                }
            }));
        }
        workers.shutdown();
        try {
            for (final Future<?> each : done) {
                each.get();
            }
            workers.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (java.util.concurrent.ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private synchronized @Nullable Long next(PrimitiveIterator.OfLong seeds) {
        return seeds.hasNext() ? seeds.next() : null;
    }
}
