package io.lockstep.connect.notify;

import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.MemberStatus;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Turns the members' disk forecasts, which the log does not record, into alert conditions. Thread-safe. */
final class DiskAlerts {
    private final Map<Integer, Alert> byMember = new ConcurrentSkipListMap<>();
    private final ClusterAddress cluster;

    DiskAlerts(ClusterAddress cluster) {
        this.cluster = cluster;
    }

    /** A member that did not respond keeps its condition. */
    void update(Collection<MemberStatus> members) {
        members.forEach(member -> byMember.compute(
                member.id(),
                (id, _) -> member.diskFillsSoon() && id < cluster.members().size() ? alert(id) : null));
    }

    private Alert alert(int memberId) {
        return new Alert(
                Topic.LOW_DISK,
                "forecast-" + memberId,
                Severity.WARNING,
                List.of(),
                "The disk of member " + memberId + " will be full within a month",
                "lockstep status shows the days left. Enlarge the disk of " + cluster.host(memberId)
                        + ", or set retain.cold-dir or retain.delete.");
    }

    List<Alert> addTo(List<Alert> others) {
        return Stream.concat(others.stream(), byMember.values().stream()).toList();
    }
}
