package io.lockstep.chaostests.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.cell.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TakenSnapshotsTest {
    @TempDir
    private Path cell;

    @Test
    void shouldCountWhatAllMembersHaveForgotten() throws IOException {
        membersKnowOnly(100, 200, 300);
        assertThat(TakenSnapshots.count(cell)).isEqualTo(3);
        membersKnowOnly(300, 400);
        assertThat(TakenSnapshots.count(cell)).isEqualTo(4);
    }

    private void membersKnowOnly(long... positions) throws IOException {
        for (int id = 0; id < Cell.MEMBERS; id++) {
            final Path raft = Files.createDirectories(cell.resolve("node-" + id).resolve("cluster"));
            Files.deleteIfExists(raft.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
            try (RecordingLog log = new RecordingLog(raft.toFile(), true)) {
                for (long position : positions) {
                    log.appendSnapshot(position, 0, 0, position, 1, ConsensusModule.Configuration.SERVICE_ID);
                }
            }
        }
    }
}
