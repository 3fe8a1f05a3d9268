package io.lockstep.cell.deploy;

import io.lockstep.cell.deploy.tunnel.PublicHosts;
import io.lockstep.cell.deploy.tunnel.TunnelFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Decides whether {@code init} or {@code grow} puts a cell into a tunnel, and warns of public addresses without one. */
final class TunnelOption {
    @Option(
            names = "--wireguard",
            description =
                    "Connect the machines by a WireGuard tunnel, and bind the cell's internal ports to it. Use it on public addresses.")
    private boolean isWanted;

    private List<String> outerHosts = List.of();

    boolean isWanted() {
        return isWanted;
    }

    /** Returns the hosts for the deployment file. */
    List<String> resolve(Layout outer, Prompt prompt) throws IOException {
        outerHosts = outer.hosts();
        final List<String> exposed = isWanted ? List.of() : PublicHosts.among(outerHosts);
        if (!exposed.isEmpty() && prompt.isTerminal()) {
            final String warning = "WARNING: " + PublicHosts.danger(exposed) + ".\n";
            if (outerHosts.size() > 1) {
                isWanted = !prompt.line(warning + "Put them into a WireGuard tunnel? [Y/n]")
                        .matches("(?i)no?");
            } else if (!prompt.confirms(warning + "Continue?")) {
                throw new IllegalArgumentException("nothing was written. For one machine, leave out --hosts");
            }
        }
        if (!isWanted) {
            return outerHosts;
        } else if (outerHosts.size() == 1) {
            throw new IllegalArgumentException(
                    "--wireguard needs three or five machines in --hosts, but got " + outerHosts);
        }
        TunnelFiles.requireOutside(outerHosts);
        TunnelFiles.runningMachine().ifPresent(machine -> {
            throw new IllegalArgumentException(
                    "this machine already has the tunnel address " + TunnelFiles.address(machine)
                            + ". Stop that tunnel with wg-quick down, or name its addresses in --hosts, without --wireguard");
        });
        return TunnelFiles.addresses(outerHosts.size());
    }

    void write(Path secrets) throws IOException {
        if (isWanted) {
            new TunnelFiles(secrets).create(outerHosts);
        }
    }

    /** To be printed last, where it is seen. */
    void printAdvice(Consumer<String> lines) {
        final List<String> exposed = isWanted ? List.of() : PublicHosts.among(outerHosts);
        if (isWanted) {
            lines.accept(
                    "lockstep up starts the tunnel. On each machine, install wireguard-tools and iptables, and allow UDP port "
                            + TunnelFiles.PORT + ".");
        } else if (!exposed.isEmpty()) {
            lines.accept("");
            lines.accept("WARNING: " + PublicHosts.danger(exposed) + ".");
            lines.accept("WARNING: before the first start, block all other hosts in a firewall, or "
                    + (outerHosts.size() == 1
                            ? "use 127.0.0.1"
                            : "run lockstep grow --wireguard --hosts " + String.join(",", outerHosts)));
        }
    }
}
