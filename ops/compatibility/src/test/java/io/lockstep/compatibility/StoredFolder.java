package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * What releases have left behind, with a folder for each: {@code cell.tgz}, and what that release said of it. It is not part of the
 * project: the folder is {@code shared/compat} beside it, or what LOCKSTEP_STORED says.
 */
final class StoredFolder {
    private static final Path BESIDE = Path.of(System.getProperty("lockstep.root", "../.."), "../shared/compat");

    private StoredFolder() {}

    /** Those with a cell; where there is no folder the test is skipped. */
    static List<Path> releases() throws IOException {
        final Path stored = Optional.ofNullable(System.getenv("LOCKSTEP_STORED"))
                .map(Path::of)
                .orElse(BESIDE);
        Assumptions.assumeTrue(
                Files.isDirectory(stored),
                () -> "there is no " + stored + ": set LOCKSTEP_STORED to the folder of stored cells");
        try (Stream<Path> folders = Files.list(stored)) {
            final List<Path> releases = folders.filter(folder -> Files.exists(folder.resolve("cell.tgz")))
                    .sorted()
                    .toList();
            assertThat(releases).isNotEmpty();
            return releases;
        }
    }

    /** A file or folder that one release stored, such as {@code 7392738b/files/people}. */
    static Path file(String name) throws IOException {
        final Path file = releases().getFirst().resolveSibling(name);
        assertThat(file).exists();
        return file;
    }

    static void unpack(Path release, Path to) throws IOException, InterruptedException {
        extract(release.resolve("cell.tgz"), to);
    }

    static void extract(Path archive, Path to) throws IOException, InterruptedException {
        Files.createDirectories(to);
        final Process tar = new ProcessBuilder("tar", "--sparse", "-xzf", archive.toString(), "-C", to.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor(1, TimeUnit.MINUTES) && tar.exitValue() == 0)
                .as("tar unpacks " + archive)
                .isTrue();
    }
}
