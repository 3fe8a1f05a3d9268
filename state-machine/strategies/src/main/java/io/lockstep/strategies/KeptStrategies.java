package io.lockstep.strategies;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * The strategies that a log had, beside the log: what people make of their own jars does not matter to it. Each is kept under
 * its name in the log, {@code mean-reversion@1a2b3c4d.jar}, and was checked when it was new.
 */
public final class KeptStrategies implements StrategyFactory {
    public static final String FOLDER = "strategies";

    private final Path dataDir;
    private final Quarantines quarantines;

    /** @param dataDir of a member */
    public KeptStrategies(Path dataDir) {
        this.dataDir = dataDir;
        quarantines = Quarantines.in(dataDir);
    }

    /** Of the member whose archive this is. */
    public static KeptStrategies besideArchive(Path archive) {
        return new KeptStrategies(archive.resolveSibling(""));
    }

    /** @throws MissingStrategyError where it is not kept */
    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        if (!Strategies.isOfJar(kind)) {
            return Strategies.create(kind, context);
        }
        final StrategyKind kept = find(kind);
        if (kept == null) {
            throw new MissingStrategyError("the log has the strategy " + kind + ", and there is no " + file(kind)
                    + ". Read another member's directory, or start this member: it fetches the jar from the others");
        }
        return kept.create(context);
    }

    /** Creates a strategy from the content of a jar that a member keeps. */
    public static @Nullable Strategy create(String kind, byte[] jar, StrategyContext context) {
        try {
            final KeptStrategies temporary = new KeptStrategies(Files.createTempDirectory("lockstep-jar"));
            try {
                DurableFiles.replace(temporary.file(kind), jar);
                return temporary.create(kind, context);
            } finally {
                IoUtil.delete(temporary.dataDir.toFile(), true);
            }
        } catch (IOException e) {
            throw new MissingStrategyError("the jar of " + kind + " cannot be saved: " + e);
        }
    }

    @Override
    public @Nullable Quarantine quarantineAt(long position, long timeNs) {
        return quarantines.at(position, timeNs);
    }

    /** As they were when this object was created. */
    public Quarantines quarantines() {
        return quarantines;
    }

    /** Null where it is not kept. */
    @Nullable
    StrategyKind find(String kind) {
        final Path file = file(kind);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return StrategyJar.kept(file).kinds().stream()
                    .filter(known -> known.id().equals(kind))
                    .findFirst()
                    .orElseThrow(() -> damaged(file, "it contains another strategy or version"));
        } catch (StrategyJarException e) {
            throw damaged(file, String.valueOf(e.getMessage()));
        }
    }

    private static MissingStrategyError damaged(Path file, String why) {
        return new MissingStrategyError("the log needs " + file + ", which is damaged: " + why
                + ". Delete it and start the member: it fetches the jar from the others");
    }

    /** Whole or not at all, whenever the process dies. */
    void keep(StrategyKind kind) {
        final Path file = file(kind.id());
        try {
            DurableFiles.replace(file, kind.jarContent());
        } catch (IOException e) {
            throw new MissingStrategyError("the strategy " + kind.id() + " cannot be saved as " + file + ": " + e);
        }
    }

    private Path file(String kind) {
        return dataDir.resolve(path(kind));
    }

    /** The path of a strategy's jar within a member's directory. */
    public static String path(String kind) {
        return FOLDER + "/" + kind + ".jar";
    }
}
