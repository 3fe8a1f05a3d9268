package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FullDiskTest {
    @Test
    void shouldNameOnlyAFullDisk(@TempDir Path disk) {
        final List<Path> directories = List.of(disk.resolve("data/node-0"));
        assertThat(FullDisk.report("lockstep node", directories, _ -> 4_096))
                .startsWith("lockstep node: the disk of " + disk + "/data/node-0 is full: 4 KB are free");
        assertThat(FullDisk.report("lockstep node", directories, file -> file.exists() ? 1L << 30 : 0))
                .isEmpty();
    }

    @Test
    void shouldAskForARestartOnlyAfterAFailureOnAFullDisk() {
        final IntSupplier mappedWrite = () -> {
            throw new InternalError("unsafe memory access");
        };
        assertThat(FullDisk.explaining(() -> "full\n", mappedWrite)).isEqualTo(3);
        assertThat(FullDisk.explaining(() -> "full\n", () -> 2)).isEqualTo(3);
        assertThat(FullDisk.explaining(() -> "full\n", () -> 0)).isZero();
        assertThat(FullDisk.explaining(() -> "", () -> 2)).isEqualTo(2);
        assertThatThrownBy(() -> FullDisk.explaining(() -> "", mappedWrite)).isInstanceOf(InternalError.class);
    }
}
