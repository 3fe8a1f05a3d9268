package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFilesTest {
    @Test
    void shouldReplaceAFileDespiteTheDraftOfACrashedWriter(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("a/b/file");
        DurableFiles.replace(file, new byte[] {1});
        final Path draft = Files.writeString(file.resolveSibling("file.new"), "torn");

        DurableFiles.replacePrivate(file, new byte[] {2});
        DurableFiles.append(file, new byte[] {3});

        assertThat(file).hasBinaryContent(new byte[] {2, 3});
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(draft).doesNotExist();
    }

    @Test
    void shouldNotReportAMissingFileAsAFailedFsync(@TempDir Path directory) {
        assertThatThrownBy(() -> DurableFiles.force(directory.resolve("missing")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
