package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.storage.LogFingerprint;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Queries the status pages of the cell's other members. */
public final class PeerStatusClient {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * What one says of itself.
     *
     * @param position of the log, up to where it has applied it
     * @param logBegin of what it has on its own disk; 0 where its build does not say
     */
    public record Status(int id, MemberStatus.Role role, long term, long commitPosition, long position, long logBegin) {
        static Status of(int id, MemberStatus status) {
            return new Status(
                    id,
                    status.role(),
                    status.leadershipTerm(),
                    status.commitPosition(),
                    status.position(),
                    status.logBegin());
        }

        boolean leads() {
            return role == MemberStatus.Role.LEADER;
        }
    }

    private final int self;
    private final ClusterAddress cluster;

    public PeerStatusClient(NodeConfig config) {
        self = config.id();
        cluster = config.members().seenFrom(self);
    }

    /** Of all that answer, this one too. */
    private Map<Integer, Status> ask() {
        final Map<Integer, Status> all = new TreeMap<>();
        StatusPages.ask(cluster).forEach((id, status) -> all.put(id, Status.of(id, status)));
        return all;
    }

    /** Null where none says that it leads. */
    @Nullable
    Status leader() {
        return leader(ask());
    }

    private static @Nullable Status leader(Map<Integer, Status> all) {
        return all.values().stream()
                .filter(Status::leads)
                .max(Comparator.comparingLong(Status::term))
                .orElse(null);
    }

    /**
     * Waits until the cell is seen to need nothing that this member had: it is down, and all others have applied more than their leader had
     * committed when it was first asked.
     *
     * @return the leader
     * @throws IOException after the timeout; it names the unhealthy members
     */
    public Status awaitWell(Duration timeout) throws IOException {
        final long untilNs = System.nanoTime() + timeout.toNanos();
        Status first = null;
        while (true) {
            final Map<Integer, Status> all = ask();
            if (all.containsKey(self)) {
                throw new IOException("member " + self + " is running (" + page(self) + " responds): stop it first");
            }
            final Status leader = leader(all);
            if (first == null || leader == null || leader.term != first.term) {
                first = leader;
            }
            final List<String> troubles = troubles(all, first);
            if (leader != null && troubles.isEmpty()) {
                return leader;
            }
            if (System.nanoTime() - untilNs > 0) {
                throw new IOException(
                        "cannot confirm that the other members have the committed log: " + String.join("; ", troubles));
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    private List<String> troubles(Map<Integer, Status> all, @Nullable Status leader) {
        final List<String> troubles = new ArrayList<>(leader == null ? List.of("there is no leader") : List.of());
        for (int id = 0; id < cluster.members().size(); id++) {
            final Status other = all.get(id);
            if (id == self) {
                continue;
            }
            if (other == null) {
                troubles.add("member " + id + " does not respond at " + page(id)
                        + " (start it, or check its setting http-host)");
            } else if (!other.leads() && other.role != MemberStatus.Role.FOLLOWER) {
                troubles.add(name(id) + " has not joined the cluster yet");
            } else if (leader != null && (other.term != leader.term || other.position <= leader.commitPosition)) {
                troubles.add(name(id) + " is stuck at position " + other.position);
            }
        }
        return troubles;
    }

    public String name(int id) {
        return "member " + id + " on " + cluster.host(id);
    }

    private String page(int id) {
        return "http://" + cluster.status(id) + "/status";
    }

    /**
     * Of a member's log; null where its build shows none.
     *
     * @throws IOException where it does not answer
     */
    public @Nullable LogFingerprint sample(int id, long position) throws IOException {
        final String header = StatusPages.ask(cluster, id, LogFingerprint.ROUTE + position);
        return header == null ? null : new LogFingerprint(position, header);
    }
}
