package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A deployment file with a section {@code cells}. The path {@code FILE#NAME} stands for one of its cells, and reads like that cell's own
 * deployment file: its section under {@code cells}, on top of the rest of the file.
 */
public final class FirmFile {
    public static final String CELLS = "cells";

    private static final char SEPARATOR = '#';

    private FirmFile() {}

    public static Path withCell(Path file, String cell) {
        return Path.of(withoutCell(file).toString() + SEPARATOR + cell);
    }

    /** The file on disk. */
    public static Path withoutCell(Path path) {
        final String name = String.valueOf(path.getFileName());
        final int separator = name.lastIndexOf(SEPARATOR);
        return separator <= 0 || Files.exists(path) ? path : path.resolveSibling(name.substring(0, separator));
    }

    /** Null if the path names a whole file. */
    public static @Nullable String cellOf(Path path) {
        final String file = withoutCell(path).toString();
        return file.equals(path.toString()) ? null : path.toString().substring(file.length() + 1);
    }

    /** In alphabetical order; empty if the file has no such section. */
    static List<String> cellNames(Config content) {
        return content.root().containsKey(Deployment.SECTION) && content.root().get(CELLS) instanceof ConfigObject cells
                ? cells.keySet().stream().sorted().toList()
                : List.of();
    }

    /** The edge and the risk service serve all cells, and are started with the first. */
    static Config project(Config content, Path file, String cell) {
        final List<String> names = cellNames(content);
        if (!names.contains(cell)
                || !(content.root().get(CELLS) instanceof ConfigObject cells
                        && cells.get(cell) instanceof ConfigObject own)) {
            throw new ConfigException.Generic(file + " has no cell \"" + cell + "\". "
                    + (names.isEmpty()
                            ? "It has no section cells: remove #" + cell
                            : "Its cells: " + String.join(", ", names)));
        }
        final Config shared = content.withoutPath(CELLS);
        final Config name = ConfigFactory.parseMap(Map.of("name", cell)).atKey(Deployment.SECTION);
        return name.withFallback(own)
                .withFallback(
                        cell.equals(names.getFirst())
                                ? shared
                                : shared.withoutPath("deployment.edge").withoutPath("deployment.risk"));
    }
}
