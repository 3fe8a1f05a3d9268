package io.lockstep.python;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * What a Python process may do less than its caller.
 *
 * @param uid the user to run it as, which only root can choose; empty for the caller
 * @param hidden files and directories that it cannot read; applies only on Linux
 */
public record Confinement(OptionalInt uid, List<Path> hidden) {
    public static final Confinement NONE = new Confinement(OptionalInt.empty(), List.of());

    /** @param command a {@link Python#command} with a working directory of its own */
    void apply(ProcessBuilder command) {
        uid.ifPresent(user -> Python.runAs(command, user));
        if (!hidden.isEmpty() && "Linux".equals(System.getProperty("os.name"))) {
            final List<String> prefix =
                    new ArrayList<>(List.of(command.command().getFirst(), "-I", "-S", "-c", script()));
            hidden.forEach(path -> prefix.add(path.toAbsolutePath().toString()));
            prefix.add("--");
            command.command().addAll(0, prefix);
            // New files in an ancestor of a hidden path are unreadable too, and the temporary directory may be one.
            command.environment().put("TMPDIR", command.directory().getAbsolutePath());
        }
    }

    private static String script() {
        try (InputStream text = Objects.requireNonNull(Confinement.class.getResourceAsStream("hide.py"))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
