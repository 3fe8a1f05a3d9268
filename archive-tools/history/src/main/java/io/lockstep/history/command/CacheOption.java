package io.lockstep.history.command;

import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.download.HistorySettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --cache}. */
public final class CacheOption {
    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "The history cache (default: the environment variable LOCKSTEP_HISTORY, or data/history).")
    private @Nullable Path folder;

    /** Null if the option was not given. */
    public @Nullable Path folder() {
        return folder;
    }

    public HistoryCache cache() {
        return HistorySettings.cache(folder);
    }
}
