package io.lockstep.strategies;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All strategies there are: those that come with the engine, and those of jars. The log names a strategy of a jar with
 * the jar's version, so that a log is replayed with the jar that decided.
 */
public final class StrategyJars implements StrategyFactory {
    /** Only what comes with the engine. */
    public static final StrategyJars NONE = new StrategyJars(List.of());

    private final List<StrategyJar> jars;
    private final Map<String, StrategyKind> byId = new TreeMap<>();
    private final Map<String, StrategyKind> newest = new HashMap<>();

    private StrategyJars(List<StrategyJar> jars) {
        this.jars = jars;
        for (final StrategyJar jar : jars) {
            for (final StrategyKind kind : jar.kinds()) {
                byId.put(kind.id(), kind);
                newest.put(kind.name(), kind);
            }
        }
    }

    /**
     * Those of some jars; of those with the same name the file that was changed last is meant.
     *
     * @throws StrategyJarException that says what is wrong with one of them
     */
    public static StrategyJars of(Path... files) {
        return new StrategyJars(Stream.of(files)
                .sorted(Comparator.comparing(StrategyJars::changed).thenComparing(Path::toString))
                .map(StrategyJar::read)
                .toList());
    }

    private static FileTime changed(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new StrategyJarException("there is no file " + file, e);
        }
    }

    /** From the oldest file to the newest. */
    public List<StrategyJar> jars() {
        return jars;
    }

    /**
     * The strategy that people mean by a name: that of the jar whose file was changed last.
     *
     * @return null where no jar has it
     */
    public @Nullable StrategyKind newest(String name) {
        return newest.get(name);
    }

    /** What the log calls it: {@code mean-reversion@1a2b3c4d} for {@code mean-reversion}; other names stay. */
    public String resolve(String kind) {
        final StrategyKind known = newest.get(kind);
        return known == null ? kind : known.id();
    }

    /** @throws MissingStrategyError for a strategy of a jar that is not among these: nobody may go on without it */
    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        if (!Strategies.isOfJar(kind)) {
            return Strategies.create(kind, context);
        }
        final StrategyKind known = byId.get(kind);
        if (known == null) {
            throw new MissingStrategyError("the log has the strategy " + kind + ", but the jars contain only "
                    + byId.keySet() + ": supply the jar of that version");
        }
        return known.create(context);
    }
}
