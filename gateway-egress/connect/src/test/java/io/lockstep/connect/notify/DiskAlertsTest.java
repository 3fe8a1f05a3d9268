package io.lockstep.connect.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskAlertsTest {
    private static List<MemberStatus> status(boolean fillsSoon) {
        return List.of(StatusJson.read(
                        "{\"id\":2,\"role\":\"LEADER\",\"diskFillsSoon\":" + fillsSoon + "}", MemberStatus.class)
                .orElseThrow());
    }

    @Test
    void shouldHoldUntilTheMemberReportsEnoughSpace() {
        final DiskAlerts disks = new DiskAlerts(new ClusterAddress(List.of("a:1", "b:1", "c:1"), "a"));
        disks.update(status(true));
        disks.update(List.of());
        assertThat(disks.addTo(List.of()))
                .singleElement()
                .asString()
                .contains("member 2 will be full within a month", "the disk of c,");

        disks.update(status(false));
        assertThat(disks.addTo(List.of())).isEmpty();
    }
}
