package io.lockstep.gatewayingress.feed;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses a file again only if it or its directory has changed, because a cell file with hundreds of instruments takes tens of
 * milliseconds. Every tenth call parses it regardless, which finds changes in the files that it includes.
 */
public final class ChangedFile<T> implements Supplier<T> {
    static final int MAX_REUSES = 9;

    private final File file;
    private final Supplier<T> parser;
    private List<Long> version = List.of();
    private @Nullable T content;
    private int reuses;

    public ChangedFile(Path file, Supplier<T> parser) {
        this.file = file.toFile().getAbsoluteFile();
        this.parser = parser;
    }

    @Override
    public T get() {
        final List<Long> current =
                List.of(file.lastModified(), file.length(), file.getParentFile().lastModified());
        if (content == null || !current.equals(version) || reuses++ >= MAX_REUSES) {
            content = parser.get();
            version = current;
            reuses = 0;
        }
        return content;
    }
}
