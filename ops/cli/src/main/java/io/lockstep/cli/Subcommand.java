package io.lockstep.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code commands.txt}. It names its main class and does not load it, so that a command starts without the others, and
 * without their modules on the class path.
 *
 * @param group its heading in the help
 * @param isCore whether it runs on the core class path alone
 * @param mainClass null for a script of the launcher
 */
public record Subcommand(
        String name, String group, boolean isCore, @Nullable String mainClass, String summary) {
    private static final int COLUMNS = 6;
    private static final List<Subcommand> ALL = read();

    public static List<Subcommand> all() {
        return ALL;
    }

    private static List<Subcommand> read() {
        final List<Subcommand> all = new ArrayList<>();
        String group = "";
        for (final String line : table().split("\n")) {
            if (line.startsWith("[")) {
                group = line.substring(1, line.indexOf(']'));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                final String[] row = line.strip().split(" +", COLUMNS);
                final String mainClass = row[4].equals("script") ? null : "io.lockstep." + row[4];
                all.add(new Subcommand(row[0], group, row[1].equals("core"), mainClass, row[5]));
            }
        }
        return List.copyOf(all);
    }

    private static String table() {
        try (InputStream in = Objects.requireNonNull(Subcommand.class.getResourceAsStream("commands.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
