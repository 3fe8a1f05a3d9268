package io.lockstep.cell.deploy;

import io.lockstep.process.HostPort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Where {@code init} places each process. On several machines, gateways and feeds are doubled, so that any one machine may fail. */
public record Layout(List<String> hosts, int basePort) {
    public static final int PORTS = 200;

    private static final int MEMBER_PORTS = 10;
    private static final int VENUE = 100;
    private static final int FEED = 101;
    private static final int GATEWAY = 110;
    private static final int EDGE = 130;
    private static final int RISK = 180;
    private static final int RUNNER = 160;

    public Layout {
        hosts = hosts.stream().map(String::strip).map(HostPort::bracketed).toList();
        if (!Set.of(1, 3, 5).contains(hosts.size()) || Set.copyOf(hosts).size() < hosts.size()) {
            throw new IllegalArgumentException("--hosts takes one, three or five different machines, but got " + hosts);
        }
        for (final String host : hosts) {
            if (!host.matches("[\\w.-]+|\\[[0-9A-Fa-f]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*]")) {
                throw new IllegalArgumentException("--hosts takes addresses or host names without a port, but one is \""
                        + host.replaceAll("[\\[\\]]", "") + "\". Use --base-port for other ports");
            }
        }
        if (basePort < 1 || basePort > 65_536 - PORTS) {
            throw new IllegalArgumentException("--base-port must be 1 to " + (65_536 - PORTS) + ", but is " + basePort);
        }
    }

    /** The lines of the section {@code deployment} that hold addresses. */
    String text() {
        return cellText() + "edge = " + address(0, EDGE) + "\n";
    }

    /** The processes that serve all cells of a firm. */
    String firmText() {
        return "edge = %s\nrisk { 1 = %s, 2 = %s }\n"
                .formatted(address(0, EDGE), address(1, RISK), address(2, RISK + 1));
    }

    String cellText() {
        final boolean isOneMachine = hosts.size() == 1;
        final String members = IntStream.range(0, Math.max(3, hosts.size()))
                .mapToObj(id -> isOneMachine ? address(0, id * MEMBER_PORTS) : address(id, 0))
                .collect(Collectors.joining(", "));
        return """
                members = [%s]
                gateways { 1 = %s%s }
                feeds { 1 = %s%s }
                paper-venue = %s
                """.formatted(
                        members,
                        address(0, GATEWAY),
                        isOneMachine ? "" : ", 2 = " + address(1, GATEWAY),
                        address(2, FEED),
                        isOneMachine ? "" : ", 2 = " + address(1, FEED),
                        address(2, VENUE));
    }

    /** The addresses of one person's cell, by setting. The first machine has all that a single machine has, so that one can grow. */
    SequencedMap<String, String> withRunners() {
        final SequencedMap<String, String> settings = new LinkedHashMap<>();
        settings.put(
                "members",
                IntStream.range(0, hosts.size())
                        .mapToObj(id -> address(id, 0))
                        .toList()
                        .toString());
        settings.put("gateways", numbered(2, GATEWAY));
        settings.put("feeds", numbered(2, FEED));
        settings.put("runners", numbered(3, RUNNER));
        settings.put("paper-venue", address(0, VENUE));
        settings.put("edge", address(0, EDGE));
        return settings;
    }

    /** Two gateways with consecutive ids. */
    String gateways(int firstId) {
        return "{ %s = %s, %s = %s }".formatted(firstId, address(0, GATEWAY), firstId + 1, address(1, GATEWAY));
    }

    private String numbered(int maxCount, int portOffset) {
        return IntStream.range(0, Math.min(maxCount, hosts.size()))
                .mapToObj(machine -> (machine + 1) + " = " + address(machine, portOffset))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private String address(int machine, int portOffset) {
        return "\"" + hosts.get(machine % hosts.size()) + ":" + (basePort + portOffset) + "\"";
    }
}
