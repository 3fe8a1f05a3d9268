package io.lockstep.archivetools.whatif;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Another version of a strategy, in place of whichever the log has; all others are those that come with the engine. */
public final class NewVersion implements StrategyFactory {
    private final Path jar;
    private final StrategyJars jars;
    private boolean isUsed;

    public NewVersion(Path jar) {
        this.jar = jar;
        jars = StrategyJars.of(jar);
    }

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        final StrategyKind newest = Strategies.isOfJar(kind) ? jars.newest(kind.substring(0, kind.indexOf('@'))) : null;
        isUsed |= newest != null;
        return newest == null ? jars.create(kind, context) : jars.create(newest.id(), context);
    }

    void requireUsed() {
        if (!isUsed) {
            throw new IllegalArgumentException("the log uses no strategy from " + jar);
        }
    }

    @Override
    public String toString() {
        return jar.toString();
    }
}
