package io.lockstep.simulation.world;

import io.lockstep.services.restore.RestoredEngine;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** After some inputs, compares a running engine with one that is restored from its snapshot. */
public final class RestoreSamples {
    private RestoreSamples() {}

    /**
     * The engine's hash and input count select the inputs, so a world's random streams stay the same.
     *
     * @param oneIn how many inputs there are for each comparison, on average
     * @return the first difference; null if there is none, or this input is not selected
     */
    public static @Nullable String difference(EngineHost running, StrategyFactory strategies, int oneIn) {
        if (new SplittableRandom(running.hash() + running.inputCount()).nextInt(oneIn) != 0) {
            return null;
        }
        final EngineHost restored = new EngineHost(strategies, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
        try {
            SnapshotWriter.write(running, false, new SnapshotReader(restored)::read);
        } catch (RuntimeException e) {
            return "the snapshot cannot be restored: " + e;
        }
        return RestoredEngine.differences(running, restored).stream()
                .findFirst()
                .orElse(null);
    }

    /** For worlds that report a violation by an exception. */
    public static void requireNoDifference(EngineHost running, StrategyFactory strategies, int oneIn) {
        final String difference = difference(running, strategies, oneIn);
        if (difference != null) {
            throw new IllegalStateException(difference);
        }
    }
}
