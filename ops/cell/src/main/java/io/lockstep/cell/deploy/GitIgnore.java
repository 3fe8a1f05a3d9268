package io.lockstep.cell.deploy;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Keeps secrets and data out of version control. Each directory gets its own .gitignore, so the user's stays as it is. */
public final class GitIgnore {
    private static final String FILE = ".gitignore";

    private GitIgnore() {}

    /** Also creates the data directory. */
    public static void protect(Deployment cell) {
        writeAll(directories(cell));
    }

    /** For a command that may yet fail, and under sudo must not leave a directory that belongs to root. */
    public static void protectExisting(Deployment cell) {
        writeAll(directories(cell).stream().filter(Files::isDirectory).toList());
    }

    /** A read-only directory, such as a mounted secret, must not keep a cell from starting. */
    private static void writeAll(List<Path> directories) {
        for (final Path directory : directories) {
            try {
                write(Files.createDirectories(directory));
            } catch (IOException _) {
                // doctor reports the secrets that Git can see
            }
        }
    }

    static void write(Path directory) throws IOException {
        final Path file = directory.resolve(FILE);
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            DurableFiles.replace(
                    file,
                    "# Written by lockstep: this directory holds secrets.\n*\n".getBytes(StandardCharsets.US_ASCII));
            Files.setOwner(file, Files.getOwner(directory));
        }
    }

    /** Includes the data of earlier modes, and no directory that contains the project itself. */
    private static List<Path> directories(Deployment cell) {
        final Stream<Path> modes =
                cell.mode() != null && cell.dataDir().endsWith(cell.mode().label())
                        ? Stream.of(Mode.values()).map(mode -> cell.dataDir().resolveSibling(mode.label()))
                        : Stream.empty();
        return Stream.concat(
                        Stream.concat(cell.secretsDirectory().stream(), modes).filter(Files::isDirectory),
                        Stream.of(cell.firmDataDir(), cell.dataDir()))
                .map(Path::normalize)
                .filter(directory -> !cell.file().startsWith(directory))
                .distinct()
                .toList();
    }

    /** The secret files that Git tracks or would add. Empty outside a repository, and without Git. */
    public static List<String> exposed(Path secrets) {
        if (!Files.isDirectory(secrets)
                || Stream.iterate(secrets, Objects::nonNull, Path::getParent)
                        .noneMatch(each -> Files.exists(each.resolve(".git")))) {
            return List.of();
        }
        try {
            // Under sudo, the repository's settings must not start a program.
            return Shell.withTimeout(Duration.ofSeconds(5))
                    .require(List.of(
                            "git",
                            "-C",
                            secrets.toString(),
                            "-c",
                            "core.fsmonitor=",
                            "ls-files",
                            "-co",
                            "--exclude-standard"))
                    .lines()
                    .filter(name -> !name.equals(FILE) && Files.isRegularFile(secrets.resolve(name)))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}
