package io.lockstep.clusternode.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
