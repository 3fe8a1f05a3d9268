package io.lockstep.process.log;

import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the members' status servers. */
public final class StatusPages {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration SINGLE_MEMBER_TIMEOUT = Duration.ofSeconds(10);
    private static final int NOT_FOUND = 404;

    private StatusPages() {}

    /** The status of each member that responds, by member ID. */
    public static Map<Integer, MemberStatus> ask(ClusterAddress cluster) {
        final Map<Integer, MemberStatus> statuses = new TreeMap<>();
        try (StatusClient http = new StatusClient(TIMEOUT)) {
            for (int id = 0; id < cluster.members().size(); id++) {
                try {
                    statuses.put(id, status(http, cluster, id));
                } catch (IOException _) {
                    // it is not running, or its status server listens only on its own machine
                }
            }
        }
        return statuses;
    }

    /** @throws IOException if the member does not respond with a status */
    public static MemberStatus status(ClusterAddress cluster, int id) throws IOException {
        try (StatusClient http = new StatusClient(SINGLE_MEMBER_TIMEOUT)) {
            return status(http, cluster, id);
        }
    }

    /** @throws IOException if the member does not respond with a status */
    public static MemberStatus status(StatusClient http, ClusterAddress cluster, int id) throws IOException {
        return StatusJson.read(get(http, cluster, id, "/status").body(), MemberStatus.class)
                .orElseThrow(() -> new IOException("the response from http://" + cluster.status(id)
                        + "/status is not the status of a member: check the setting members"));
    }

    /**
     * Reads another page of one member.
     *
     * @return null if it has no such page
     * @throws IOException if it does not respond
     */
    public static @Nullable String ask(ClusterAddress cluster, int id, String path) throws IOException {
        try (StatusClient http = new StatusClient(SINGLE_MEMBER_TIMEOUT)) {
            final HttpResponse<String> answer = get(http, cluster, id, path);
            return answer.statusCode() == NOT_FOUND ? null : answer.body();
        }
    }

    private static HttpResponse<String> get(StatusClient http, ClusterAddress cluster, int id, String path)
            throws IOException {
        final URI page = URI.create("http://" + cluster.status(id) + path);
        try {
            return http.send("GET", page);
        } catch (IOException e) {
            throw new IOException("member " + id + " does not respond at " + page, e);
        }
    }
}
