package io.lockstep.process.log;

import com.typesafe.config.Config;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.HostPort;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where the cluster's members are, as a client sees them.
 *
 * @param members host and base port each, by member id; the ingress port is the base port + 2, the archive's + 1, the
 *     status server's + 6
 * @param egressHost this client's own address, to which the members respond
 * @param cellIdentity the expected cell; {@link CellIdentity#NONE} accepts the first one found
 */
public record ClusterAddress(List<String> members, String egressHost, long cellIdentity) {
    private static final int ARCHIVE = 1;
    private static final int INGRESS = 2;
    private static final int STATUS = 6;

    public ClusterAddress {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("members must list at least one host:port");
        }
        members.forEach(member -> HostPort.parse("members", member));
        egressHost = HostPort.bracketed(egressHost);
    }

    public ClusterAddress(List<String> members, String egressHost) {
        this(members, egressHost, CellIdentity.NONE);
    }

    /** From a client's settings {@code members}, {@code egress-host} and {@code cell-identity}. */
    public static ClusterAddress of(Config config) {
        return new ClusterAddress(
                config.getStringList("members"),
                config.getString("egress-host"),
                CellIdentity.parse(config.getString("cell-identity")));
    }

    String ingressEndpoints() {
        return IntStream.range(0, members.size())
                .mapToObj(id -> id + "=" + endpoint(id, INGRESS))
                .collect(Collectors.joining(","));
    }

    /** Of a member's archive: {@code host:port}. */
    public String archive(int memberId) {
        return endpoint(memberId, ARCHIVE);
    }

    /** Of a member's status server: {@code host:port}. */
    public String status(int memberId) {
        return endpoint(memberId, STATUS);
    }

    public String host(int memberId) {
        return HostPort.parse("members", members.get(memberId)).host();
    }

    private String endpoint(int memberId, int offset) {
        return HostPort.parse("members", members.get(memberId)).plus(offset).toString();
    }
}
