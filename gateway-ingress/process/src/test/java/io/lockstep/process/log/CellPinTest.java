package io.lockstep.process.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.CellIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CellPinTest {
    @TempDir
    private Path directory;

    @Test
    void shouldStayBoundToTheFirstCellAcrossRestarts() throws IOException {
        final CellPin first = CellPin.storedIn(directory, CellIdentity.NONE);
        first.check(CellIdentity.NONE);
        first.check(-2);
        final CellPin restarted = CellPin.storedIn(directory, CellIdentity.NONE);
        restarted.check(-2);
        assertThatThrownBy(() -> restarted.check(3))
                .hasMessageContainingAll("0000000000000003", "fffffffffffffffe", "new data-dir");
        assertThatThrownBy(() -> restarted.check(CellIdentity.NONE)).hasMessageContaining("without an identity");
        assertThatThrownBy(() -> CellPin.storedIn(directory, 3))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("setting cell-identity");
    }

    @Test
    void shouldRefuseAnyOtherCellThanTheConfiguredOne() {
        assertThatThrownBy(() -> CellPin.inMemory(2).check(3))
                .isInstanceOf(DifferentCellException.class)
                .hasMessageContaining("change the setting cell-identity");
    }

    @Test
    void shouldReadAnIdentityAsPeopleCopyIt() throws IOException {
        assertThat(CellIdentity.parse(" 00000000000000Ab\r\n")).isEqualTo(0xab);
        Files.writeString(directory.resolve("cell-identity"), "ab");
        assertThatThrownBy(() -> CellPin.storedIn(directory, CellIdentity.NONE)).hasMessageContaining("16 hex digits");
    }
}
