package io.lockstep.gatewayegress.observer;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The order in which an observer tries members: followers first, because a leader reads its archive on the thread that commits. */
final class MemberOrder {
    /** Least preferred first; a member that does not respond ranks below all. */
    private static final List<String> ROLES = List.of("JOINING", "LEADER", "FOLLOWER");

    private MemberOrder() {}

    /** @param avoided the member that was followed last, which goes to the end; -1 for none */
    static List<Integer> of(ClusterAddress cluster, int avoided) {
        final Map<Integer, String> pages = StatusPages.ask(cluster);
        return IntStream.range(0, cluster.members().size())
                .boxed()
                .sorted(Comparator.comparing((Integer id) -> id == avoided)
                        .thenComparingInt(id -> -ROLES.indexOf(StatusPages.word(pages.getOrDefault(id, ""), "role"))))
                .toList();
    }
}
