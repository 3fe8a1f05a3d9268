package io.lockstep.chaostests.chaos.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemberStatesTest {
    private static MemberStatus status(String json) {
        return StatusJson.read(json, MemberStatus.class).orElseThrow();
    }

    @Test
    void shouldNameTheStepOfAnElectionOrElseTheRole() {
        final String leads = "{\"role\":\"LEADER\",\"leadershipTerm\":2,\"electionState\":17,\"position\":960}";
        final String looks = "{\"role\":\"JOINING\",\"leadershipTerm\":0,\"electionState\":1,\"position\":0}";
        assertThat(MemberStates.of(3, Map.of(0, status(leads), 2, status(looks))))
                .isEqualTo("node-0 LEADER in term 2 at 960, node-1 does not answer, node-2 CANVASS in term 0 at 0");
    }
}
