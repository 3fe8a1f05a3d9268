package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.tunnel.TunnelFiles;
import io.lockstep.process.deployment.DeployedProcess;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A surviving machine, reached through ssh. It can connect to the members inside the tunnel, which a new machine cannot do yet. */
record Survivor(String host, Shell shell) {
    /**
     * Under a running machine's key, the new machine would take that machine's traffic.
     *
     * @param members in the order of their machines
     */
    void requireMissing(int machine, List<DeployedProcess> members) throws IOException {
        final List<Integer> missing = missingMachines(members);
        if (missing.size() == members.size()) {
            throw new IOException("no member responds to " + host + ", so it cannot confirm which machine is missing."
                    + " Start the surviving machines first");
        } else if (!missing.contains(machine)) {
            throw new IllegalArgumentException("machine " + machine + " (" + TunnelFiles.address(machine)
                    + " in the tunnel) is running, so this machine must not take its place. "
                    + (missing.isEmpty()
                            ? "No machine is missing"
                            : "The missing one is machine " + missing.getFirst() + " ("
                                    + TunnelFiles.address(missing.getFirst()) + "), with place " + missing.getFirst()
                                    + " in --hosts. Machines count from 1, and members from 0"));
        }
    }

    private List<Integer> missingMachines(List<DeployedProcess> members) throws IOException {
        final String script = IntStream.range(0, members.size())
                .mapToObj(index -> "timeout 3 bash -c ': </dev/tcp/" + TunnelFiles.address(index + 1) + "/"
                        + members.get(index).status().port() + "' 2>/dev/null || echo missing " + (index + 1))
                .collect(Collectors.joining("; "));
        final Shell.Result result = shell.run(List.of("ssh", "--", host, script));
        if (result.exitCode() != 0) {
            throw new IOException("cannot ask " + host + " which machine is missing: "
                    + result.output().strip());
        }
        return IntStream.rangeClosed(1, members.size())
                .filter(machine -> result.output().lines().anyMatch(("missing " + machine)::equals))
                .boxed()
                .toList();
    }
}
