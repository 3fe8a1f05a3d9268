package io.lockstep.clusternode.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogEndMarkersTest {
    @TempDir
    private Path directory;

    private LogEndMarkers marks() {
        return new LogEndMarkers(directory);
    }

    @Test
    void shouldTrustTheLogAfterAKillOfTheProcess() throws IOException {
        assertThat(marks().onStart("boot-1", false)).isEmpty();
        assertThat(marks().onStart("boot-1", false)).isEmpty();
    }

    @Test
    void shouldDistrustTheLogAfterAPowerFailureUntilItIsComplete() throws IOException {
        marks().onStart("boot-1", false);
        assertThat(marks().onStart("boot-2", false)).get().asString().contains("restarted");
        assertThat(marks().onStart("boot-2", true)).isPresent();
        marks().onComplete();
        assertThat(marks().onStart("boot-2", false)).isEmpty();
    }

    @Test
    void shouldTrustTheLogAfterACleanStopAndAReboot() throws IOException {
        try (DataDirectory data = new DataDirectory(directory)) {
            marks().onStart("boot-1", false);
            marks().onStop(data);
        }
        assertThat(marks().onStart("boot-2", false)).isEmpty();
    }

    @Test
    void shouldTrustAForcedLogAfterAPowerFailure() throws IOException {
        marks().onStart("boot-1", true);
        assertThat(marks().onStart("boot-2", true)).isEmpty();
    }

    @Test
    void shouldDistrustEveryUncleanStopWithoutABootId() throws IOException {
        marks().onStart("", false);
        assertThat(marks().onStart("", false)).isPresent();
    }

    @Test
    void shouldDistrustABackupUnlessItReplacesOneMember() throws IOException {
        marks().markAsBackup();
        assertThat(marks().onStart("boot-1", false)).get().asString().contains("backup");
        marks().clear();
        assertThat(marks().onStart("boot-2", false)).isEmpty();
    }

    @Test
    void shouldDistrustACopyButNotAMovedDirectory(@TempDir Path elsewhere) throws IOException {
        final Path member = Files.createDirectory(directory.resolve("member"));
        assertThat(startStrictly(member)).isEmpty();
        final Path moved = Files.move(member, directory.resolve("moved"));
        Files.setPosixFilePermissions(moved.resolve("original"), PosixFilePermissions.fromString("rw-rw----"));
        assertThat(startStrictly(moved)).isEmpty();

        final Object created = Files.getAttribute(moved.resolve("original"), "creationTime");
        do { // file times advance in steps of some milliseconds
            for (final String name : List.of("original", "original-created")) {
                Files.copy(moved.resolve(name), elsewhere.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        } while (created.equals(Files.getAttribute(elsewhere.resolve("original"), "creationTime")));
        assertThat(startStrictly(elsewhere)).get().asString().contains("copy");
        new LogEndMarkers(elsewhere).onComplete();
        assertThat(startStrictly(elsewhere)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDistrustACopyThatIsRestoredOverTheOriginal(boolean wasCopiedWhileRunning) throws IOException {
        startStrictly(directory);
        final Path record = directory.resolve("original-created");
        final String copy = Files.readString(record);
        try (DataDirectory data = new DataDirectory(directory)) {
            // File times advance in steps of some milliseconds.
            for (int i = 0; i < 1_000 && Files.readString(record).equals(copy); i++) {
                if (wasCopiedWhileRunning) {
                    marks().onStop(data);
                } else {
                    assertThat(startStrictly(directory)).isEmpty();
                }
            }
        }
        Files.writeString(record, copy);
        assertThat(startStrictly(directory)).get().asString().contains("copy");
    }

    private static Optional<String> startStrictly(Path member) throws IOException {
        final LogEndMarkers marks = new LogEndMarkers(member);
        marks.detectCopy();
        return marks.onStart("boot-1", true);
    }
}
