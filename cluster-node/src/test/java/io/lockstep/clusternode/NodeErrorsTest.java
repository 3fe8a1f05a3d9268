package io.lockstep.clusternode;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.client.ClusterEvent;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.repair.Suspects;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeErrorsTest {
    /** Otherwise a crash soon after the election would look like a loss of fsynced entries. */
    @Test
    void shouldLowerTheFsyncedPositionWhenAnElectionTruncatesTheLog(@TempDir Path directory) throws IOException {
        final ForcedLog forced = new ForcedLog(directory);
        ForcedLog.write(forced.file(), "0 4096");
        new NodeErrors(NodeEnvironment.REAL, new Bell(), () -> {}, forced, new Suspects())
                .onError(new ClusterEvent(
                        "Truncating Cluster Log - memberId=0 this.commitPosition=0 oldPosition=4096 newPosition=1024"));
        assertThat(forced.position(0)).isEqualTo(1_024);
    }
}
