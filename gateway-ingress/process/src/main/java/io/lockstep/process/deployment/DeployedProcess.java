package io.lockstep.process.deployment;

import io.lockstep.process.HostPort;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One process of a deployment.
 *
 * @param id 0 for a kind of which a deployment has at most one
 * @param address as the deployment file lists it
 */
public record DeployedProcess(ProcessKind kind, int id, HostPort address) {
    /** Such as {@code member-0} or {@code edge}. Members, feeds and gateways authenticate under this name. */
    public String name() {
        return kind.label()
                + (kind.hasIdOption() || kind.isIdentifiedByAddress() || kind == ProcessKind.RUNNER ? "-" + id : "");
    }

    /** For messages, such as {@code member-0 on 10.0.0.1}. */
    public String label() {
        return name() + " on " + host();
    }

    public String host() {
        return address.host();
    }

    /** The address of {@code /status}, {@code /metrics} and {@code /health}; for the edge, of the dashboard. */
    public HostPort status() {
        return address.plus(kind.statusPortOffset());
    }

    /** The ports that no other process on its host may use. */
    public List<Integer> ports() {
        final IntStream ports = kind.usesPortBlock()
                ? IntStream.range(address.port(), address.port() + 10)
                : IntStream.of(address.port(), status().port()).distinct();
        return ports.boxed().toList();
    }

    public boolean isLocal() {
        return LocalHost.owns(host());
    }
}
