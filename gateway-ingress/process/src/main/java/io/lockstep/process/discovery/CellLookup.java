package io.lockstep.process.discovery;

import com.typesafe.config.Config;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.FirmDirectory;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the members of the cell that a client's settings name. */
public final class CellLookup {
    private static final String DEFAULT_EGRESS_HOST = "127.0.0.1";

    private CellLookup() {}

    /**
     * Looks the setting {@code cell-name} up in ZooKeeper. If it is empty, returns the configured addresses.
     *
     * @throws IllegalArgumentException if the lookup fails or is ambiguous
     */
    public static ClusterAddress resolve(Config config) {
        final ClusterAddress configured = ClusterAddress.of(config);
        final String name = config.getString("cell-name");
        final String servers = config.getString("zookeeper");
        if (name.isEmpty()) {
            return configured;
        } else if (servers.isEmpty()) {
            throw new IllegalArgumentException("finding the cell \"" + name
                    + "\" needs ZooKeeper's address: set LOCKSTEP_ZOOKEEPER or the setting zookeeper to HOST:PORT");
        }
        try (Registry registry = Registry.connect(servers, config.getDuration("timeout"))) {
            return select(name, registry.cells(), configured);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot find the cell \"" + name + "\": " + e.getMessage()
                            + ". To reach it without ZooKeeper, pass its deployment file with --config, and no cell name",
                    e);
        }
    }

    /**
     * Looks the setting {@code firm} up in ZooKeeper. Any running process knows all cells of its firm, including those that are down.
     *
     * @throws IllegalArgumentException if the lookup fails
     */
    public static FirmDirectory firm(Config config) {
        final String name = config.getString("firm");
        final String servers = config.getString("zookeeper");
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("finding the firm \"" + name
                    + "\" needs ZooKeeper's address: set LOCKSTEP_ZOOKEEPER or the setting zookeeper to HOST:PORT");
        }
        try (Registry registry = Registry.connect(servers, config.getDuration("timeout"))) {
            return registry.cells().values().stream()
                    .flatMap(List::stream)
                    .sorted(Comparator.comparingLong(RegisteredProcess::startedAtMs)
                            .reversed())
                    .flatMap(process -> Stream.ofNullable(process.firm()))
                    .filter(firm -> firm.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no process of the firm \"" + name
                            + "\" is registered. Use the deployment.name of a file with several cells"));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot find the firm \"" + name + "\": " + e.getMessage()
                            + ". To reach it without ZooKeeper, pass its deployment file with --config",
                    e);
        }
    }

    /** The message for a name under which no process is registered. */
    public static String unknownCell(String name, Collection<String> registered) {
        return "no cell \"" + name + "\" is registered. "
                + (registered.isEmpty()
                        ? "Check that its processes run with deployment.zookeeper set to these servers"
                        : "Registered cells: " + String.join(", ", registered));
    }

    static ClusterAddress select(String name, Map<String, List<RegisteredProcess>> cells, ClusterAddress configured) {
        final List<RegisteredProcess> processes = cells.get(name);
        if (processes == null) {
            throw new IllegalArgumentException(unknownCell(name, cells.keySet()));
        }
        final long expected = configured.cellIdentity();
        final List<RegisteredProcess> matching = processes.stream()
                .filter(process -> expected == CellIdentity.NONE || identity(process) == expected)
                .toList();
        if (matching.isEmpty()) {
            throw new IllegalArgumentException("the cell \"" + name + "\" is registered with the identity "
                    + identities(processes) + ", but your settings are for " + CellIdentity.format(expected)
                    + ". Pass that cell's settings with --config, or correct cell-identity");
        }
        // While a changed address is rolled out, the member that started last has the new list.
        final RegisteredProcess newest = Collections.max(
                matching,
                Comparator.comparing(
                                (RegisteredProcess process) -> process.kind().equals(ServiceKind.MEMBER.label()))
                        .thenComparingLong(RegisteredProcess::startedAtMs));
        if (!matching.stream().allMatch(process -> isSameCell(process, newest))) {
            throw new IllegalArgumentException("several cells are registered as \"" + name + "\", with the identities "
                    + identities(matching) + ". Give each its own deployment.name, or choose one with cell-identity");
        }
        return new ClusterAddress(newest.members(), egressHost(newest, configured), identity(newest));
    }

    private static boolean isSameCell(RegisteredProcess one, RegisteredProcess other) {
        return (identity(one) == CellIdentity.NONE || identity(other) == CellIdentity.NONE)
                ? !Collections.disjoint(one.members(), other.members())
                : identity(one) == identity(other);
    }

    private static long identity(RegisteredProcess process) {
        return CellIdentity.parse(process.cellIdentity());
    }

    private static List<String> identities(List<RegisteredProcess> processes) {
        return processes.stream()
                .map(process -> process.cellIdentity().isEmpty() ? "none" : process.cellIdentity())
                .distinct()
                .sorted()
                .toList();
    }

    private static String egressHost(RegisteredProcess process, ClusterAddress configured) {
        if (!configured.egressHost().equals(DEFAULT_EGRESS_HOST)) {
            return configured.egressHost();
        }
        return LocalHost.addressTowards(process.members().stream()
                        .map(member ->
                                HostPort.parse("a registered member", member).host())
                        .toList())
                .orElse(DEFAULT_EGRESS_HOST);
    }
}
