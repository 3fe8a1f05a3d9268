package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tukaani.xz.XZInputStream;

/** The cells and files that each release wrote, in {@code src/test/stored}. Its README lists them. */
final class StoredFolder {
    private static final Path STORED =
            Path.of(System.getProperty("lockstep.root", "../.."), "ops/compatibility/src/test/stored");

    private StoredFolder() {}

    /** The folders that have a complete cell. */
    static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(STORED)) {
            final List<Path> releases = folders.filter(folder -> Files.exists(folder.resolve("cell.tar.xz")))
                    .sorted()
                    .toList();
            assertThat(releases).isNotEmpty();
            return releases;
        }
    }

    /** A file or folder that one release stored, such as {@code 7392738b/files/people}. */
    static Path file(String name) throws IOException {
        final Path file = STORED.resolve(name);
        assertThat(file).exists();
        return file;
    }

    static void unpack(Path release, Path to) throws IOException, InterruptedException {
        extract(release.resolve("cell.tar.xz"), to);
    }

    static void extract(Path archive, Path to) throws IOException, InterruptedException {
        Files.createDirectories(to);
        final Process tar = new ProcessBuilder("tar", "-xf", "-", "-C", to.toString())
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        // GNU tar would need the program xz, which minimal systems lack.
        try (OutputStream input = tar.getOutputStream();
                InputStream content = new XZInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            content.transferTo(input);
        }
        assertThat(tar.waitFor(1, TimeUnit.MINUTES) && tar.exitValue() == 0)
                .as("tar unpacks " + archive)
                .isTrue();
    }
}
