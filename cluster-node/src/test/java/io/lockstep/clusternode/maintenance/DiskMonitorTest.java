package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.config.MaintenanceConfig;
import io.lockstep.clusternode.config.RepairConfig;
import io.lockstep.process.FreeSpace;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskMonitorTest {
    @TempDir
    private Path directory;

    private long left;

    @Test
    void shouldBeWellAgainALittleLater() {
        final DiskMonitor watch = new DiskMonitor(
                new FreeSpace(directory, 4_000, () -> left),
                new MaintenanceConfig(
                        0,
                        0,
                        4_000,
                        1_000,
                        200,
                        "",
                        0,
                        1,
                        List.of(),
                        0,
                        true,
                        false,
                        false,
                        new RepairConfig(0, 1, false)));
        final long[] steps = {5_000, 1_000, 999, 1_000, 1_099, 1_100, 199, 219, 220, 1_099, 2_000};
        final DiskSpace enough = DiskSpace.ENOUGH;
        final DiskSpace little = DiskSpace.LITTLE;
        final DiskSpace none = DiskSpace.HARDLY_ANY;
        final DiskSpace[] expected = {enough, enough, little, little, little, enough, none, none, little, little, enough
        };
        for (int i = 0; i < steps.length; i++) {
            left = steps[i];
            assertThat(watch.look()).as("%d left, step %d", left, i).isEqualTo(expected[i]);
        }
    }
}
