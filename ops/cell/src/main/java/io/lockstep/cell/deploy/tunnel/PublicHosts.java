package io.lockstep.cell.deploy.tunnel;

import io.lockstep.process.net.AddressRange;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** Finds the hosts that the internet can reach. */
public final class PublicHosts {
    /** Unique local IPv6 addresses, and the shared address space that overlay networks such as Tailscale use. */
    private static final List<AddressRange> OTHER_PRIVATE = Stream.of("fc00::/7", "100.64.0.0/10")
            .map(range -> AddressRange.parse(range).orElseThrow())
            .toList();

    private PublicHosts() {}

    /** A name that does not resolve is not listed. */
    public static List<String> among(List<String> hosts) {
        return hosts.stream().distinct().filter(PublicHosts::isPublic).toList();
    }

    public static String danger(List<String> hosts) {
        return "the cell's internal ports are on public addresses (" + String.join(", ", hosts)
                + "). Anyone who reaches them can read or delete its log";
    }

    private static boolean isPublic(String host) {
        try {
            return !Stream.of(InetAddress.getAllByName(host)).allMatch(PublicHosts::isPrivate);
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static boolean isPrivate(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || OTHER_PRIVATE.stream().anyMatch(range -> range.contains(address.getHostAddress()));
    }
}
