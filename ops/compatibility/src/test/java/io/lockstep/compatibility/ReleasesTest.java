package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other tests protect only what was recorded, so every release in {@code releases.txt} must have been. */
final class ReleasesTest {
    @ParameterizedTest
    @ValueSource(strings = {"answers", "api", "commands", "python", "setting-paths", "settings", "strategies"})
    void shouldListTheInterfacesOfEveryRelease(String list) throws IOException {
        assertThat(new ReleasedList(list).versions())
                .as("released/%s.txt: record each release at its own commit (ops/docs/development/releasing.md)", list)
                .containsAll(StoredFolder.commits().keySet());
    }

    @Test
    void shouldStoreACellOfEveryRelease() throws IOException {
        assertThat(StoredFolder.commits().values())
                .isNotEmpty()
                .allSatisfy(commit -> assertThat(StoredFolder.file(commit)).isDirectoryContaining("glob:**.tar.xz"));
    }
}
