package io.lockstep.gatewayegress.observer;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The order in which an observer tries members: followers first, because a leader reads its archive on the thread that commits. */
final class MemberOrder {
    /** Least preferred first; a member that does not respond ranks below all. */
    private static final List<MemberStatus.Role> ROLES =
            List.of(MemberStatus.Role.JOINING, MemberStatus.Role.LEADER, MemberStatus.Role.FOLLOWER);

    private MemberOrder() {}

    /** @param avoided the member that was followed last, which goes to the end; -1 for none */
    static List<Integer> of(ClusterAddress cluster, int avoided) {
        final Map<Integer, Integer> ranks = new HashMap<>();
        StatusPages.ask(cluster).forEach((id, status) -> ranks.put(id, ROLES.indexOf(status.role())));
        return IntStream.range(0, cluster.members().size())
                .boxed()
                .sorted(Comparator.comparing((Integer id) -> id == avoided)
                        .thenComparingInt(id -> -ranks.getOrDefault(id, -1)))
                .toList();
    }
}
