package io.lockstep.statemachine.story;

import io.lockstep.services.restore.RestoredEngine;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.util.List;

/** Compares a running engine with one that is restored from its snapshot. */
public final class Restores {
    public static final String REMEDY =
            "store the field in the snapshot, or list it in PermittedDifferences with the reason why it changes no decision";

    private Restores() {}

    static EngineHost newHost(StrategyFactory strategies) {
        return new EngineHost(strategies, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
    }

    public static List<String> differences(EngineHost running, StrategyFactory strategies) {
        final EngineHost restored = newHost(strategies);
        SnapshotWriter.write(running, true, new SnapshotReader(restored)::read);
        return RestoredEngine.differences(running, restored);
    }
}
