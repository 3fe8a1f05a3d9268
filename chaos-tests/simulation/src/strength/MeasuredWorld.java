package io.lockstep.simulation;

import io.lockstep.simulation.month.Months;
import io.lockstep.simulation.programs.Journal;
import io.lockstep.simulation.world.AgreedLog;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.simulation.world.Violation;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a seed's world.
 *
 * @param violation the first one
 * @param hash of the engine's outputs; 0 for a month
 * @param replaysDifferently whether the engine, as it is now, has other outputs for this run's log
 */
record MeasuredWorld(
        long seed, @Nullable Violation violation, long hash, long inputs, BooleanSupplier replaysDifferently) {
    /** Their checkers differ. A world of plain orders includes the firm and the recovery world of its seed. */
    enum Kind {
        PROGRAMS,
        SCRIPTS,
        PLAIN_ORDERS,
        MONTH;

        /** Of 25 seeds, 21 have a position world. The last digit selects faults, so this shifts with each ten. */
        static Kind of(long seed) {
            return switch (Math.floorMod(seed + seed / 10, 25)) {
                case 0 -> MONTH;
                case 6, 12, 18 -> PLAIN_ORDERS;
                default -> Knobs.hasPrograms(seed) ? PROGRAMS : SCRIPTS;
            };
        }

        boolean hasPositions() {
            return this == PROGRAMS || this == SCRIPTS;
        }
    }

    static MeasuredWorld run(long seed) {
        final Knobs knobs = Knobs.of(seed, Kind.of(seed) != Kind.PLAIN_ORDERS, null, null);
        if (Kind.of(seed) == Kind.MONTH) {
            return new MeasuredWorld(seed, runMonth(seed, knobs), 0, 1, () -> false);
        }
        final AgreedLog[] log = new AgreedLog[1];
        final Outcome outcome = Campaign.runWithLog(new Trace(seed, knobs), each -> log[0] = each);
        final List<LogEntry> entries = log[0].entries();
        final StrategyFactory strategies = log[0].quarantines();
        return new MeasuredWorld(
                seed,
                outcome.isGood() ? null : outcome.violations().getFirst(),
                outcome.hash(),
                outcome.inputs(),
                () -> replaysDifferently(entries, strategies, outcome.hash()));
    }

    private static @Nullable Violation runMonth(long seed, Knobs knobs) {
        final Months months = new Months();
        try {
            months.run(knobs.world().exchange(), seed, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            return new Violation(Checker.THROWN, e.toString());
        }
        return months.failures().isEmpty()
                ? null
                : new Violation(Checker.SETTLED, months.failures().getFirst());
    }

    private static boolean replaysDifferently(List<LogEntry> entries, StrategyFactory strategies, long hash) {
        try {
            final LogPlayer player = new LogPlayer(strategies);
            entries.forEach(player::play);
            return player.hash() != hash;
        } catch (RuntimeException | Error _) {
            return true;
        } finally {
            Journal.clear();
        }
    }

    Kind kind() {
        return Kind.of(seed);
    }
}
