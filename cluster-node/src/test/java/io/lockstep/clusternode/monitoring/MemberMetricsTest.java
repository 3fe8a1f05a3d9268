package io.lockstep.clusternode.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Counter;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clusternode.NodeState;
import org.junit.jupiter.api.Test;

final class MemberMetricsTest {
    @Test
    void shouldNotCountALeaderThatHasLostItsMajority() {
        final MediaDriver.Context context = new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true);
        try (MediaDriver driver = MediaDriver.launchEmbedded(context);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Counter election = aeron.addCounter(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, "election");
                NodeCounters counters = new NodeCounters(driver.aeronDirectoryName())) {
            final NodeState state = new NodeState();
            election.setRelease(ElectionState.CLOSED.code());
            assertThat(MemberMetrics.isLeader(state, counters)).isFalse();
            state.role(Cluster.Role.LEADER);
            assertThat(MemberMetrics.isLeader(state, counters)).isTrue();

            election.setRelease(ElectionState.CANVASS.code());

            assertThat(MemberMetrics.isLeader(state, counters)).isFalse();
        }
    }
}
