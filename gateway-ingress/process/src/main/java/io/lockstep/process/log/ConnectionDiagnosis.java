package io.lockstep.process.log;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Names the most likely cause when a client has been unable to open a session for longer than a failover takes. */
final class ConnectionDiagnosis {
    private static final long FIRST_AFTER_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final List<String> LOOPBACK = List.of("127.", "localhost", "[::1]");

    private final ClusterAddress address;
    private boolean isFailing;
    private long dueNs;

    ConnectionDiagnosis(ClusterAddress address) {
        this.address = address;
    }

    void onConnected() {
        isFailing = false;
    }

    /**
     * @param wasRequestSent whether a member's ingress port accepted the connect request
     * @return the warning to log, or null if none is due
     */
    @Nullable
    String onTimeout(long nowNs, boolean wasRequestSent) {
        if (!isFailing) {
            isFailing = true;
            dueNs = nowNs + FIRST_AFTER_NS;
        }
        if (nowNs - dueNs < 0) {
            return null;
        }
        dueNs = nowNs + REPEAT_NS;
        return "no response from the members " + address.members() + ": " + cause(wasRequestSent);
    }

    private String cause(boolean wasRequestSent) {
        if (isLoopback(address.egressHost()) && !address.members().stream().allMatch(ConnectionDiagnosis::isLoopback)) {
            return "egress-host is " + address.egressHost() + ", which members on other machines cannot reach."
                    + " Set egress-host to this machine's address";
        }
        if (wasRequestSent) {
            return "a member received the request, so either the cell has no leader (start a majority of its members), or"
                    + " UDP from the leader does not reach egress-host " + address.egressHost()
                    + ". Members whose disks are nearly full also turn feeds away";
        }
        return "no ingress port is reachable. Check that a majority of members runs, that the setting members is correct, and that"
                + " the firewall allows UDP in both directions";
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.stream().anyMatch(host::startsWith);
    }
}
