package io.lockstep.strategies;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The strategies that a log had, beside the log: what people make of their own jars does not matter to it. Each is kept under
 * its name in the log, {@code mean-reversion@1a2b3c4d.jar}, and was checked when it was new.
 */
public final class KeptStrategies implements StrategyFactory {
    private static final String SUFFIX = ".jar";

    private final Path folder;

    /** @param dataDir of a member */
    public KeptStrategies(Path dataDir) {
        folder = dataDir.resolve("strategies");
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
                    + ". Copy it there from another member");
        }
        return kept.create(context);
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
        return new MissingStrategyError(
                "the log needs " + file + ", which is damaged: " + why + ". Copy it there from another member");
    }

    /** Whole or not at all, whenever the process dies. */
    void keep(StrategyKind kind) {
        final Path file = file(kind.id());
        try {
            DurableFiles.createDirectories(folder);
            final Path half = folder.resolve(kind.id() + ".part");
            kind.write(half);
            DurableFiles.move(half, file);
        } catch (IOException e) {
            throw new MissingStrategyError("the strategy " + kind.id() + " cannot be saved as " + file + ": " + e);
        }
    }

    private Path file(String kind) {
        return folder.resolve(kind + SUFFIX);
    }
}
