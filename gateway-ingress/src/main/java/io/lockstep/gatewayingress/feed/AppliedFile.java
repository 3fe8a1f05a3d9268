package io.lockstep.gatewayingress.feed;

import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a running process reads from a deployment file. It changes only when {@code apply} has replaced the derived file, so an edit that
 * was only saved, or half saved, has no effect.
 */
public final class AppliedFile<T> implements Supplier<T> {
    private final File derived;
    private final Supplier<T> parser;
    private List<Long> version;
    private T content;

    private AppliedFile(File derived, Supplier<T> parser) {
        this.derived = derived;
        this.parser = parser;
        version = version();
        content = parser.get();
    }

    /** Without a derived file, the user lists the instruments, and {@code apply} waits for a feed to have followed that edit. */
    public static <T> Supplier<T> of(Path file, Supplier<T> parser) {
        final Path whole = FirmFile.withoutCell(file).toAbsolutePath().normalize();
        final Path derived = whole.resolveSibling(Deployment.DERIVED_FILE);
        return derived.toFile().exists() && SettingsFile.withIncludes(whole).contains(derived)
                ? new AppliedFile<>(derived.toFile(), parser)
                : new ChangedFile<>(whole, parser);
    }

    private List<Long> version() {
        return List.of(derived.lastModified(), derived.length());
    }

    @Override
    public T get() {
        final List<Long> current = version();
        if (!current.equals(version)) {
            content = parser.get();
            version = current;
        }
        return content;
    }
}
