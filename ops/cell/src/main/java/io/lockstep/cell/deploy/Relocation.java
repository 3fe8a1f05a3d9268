package io.lockstep.cell.deploy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Rewrites the addresses in a deployment file, including that of a paper venue which the current mode does not run. */
final class Relocation {
    /** Several of these are copies of each other. */
    private static final List<String> REDUNDANT =
            List.of("members", "gateways", "feeds", "runners", "risk", "connectors", "calc");

    private static final List<String> SINGLE = List.of("paper-venue", "edge", "backup", "offsite");

    private Relocation() {}

    /**
     * @param moves the new host for each old one; other hosts stay
     * @param lost hosts whose processes are dropped, except the last of a kind
     */
    static DeploymentEdit of(Deployment deployment, Map<String, String> moves, Set<String> lost) throws IOException {
        final Config present = ConfigFiles.load(Deployment.SECTION, deployment.file(), List.of());
        final DeploymentEdit edit = new DeploymentEdit(deployment.file());
        for (final String setting : SINGLE) {
            if (!present.getString(setting).isEmpty()) {
                edit.set("deployment." + setting, moved(HostPort.parse(setting, present.getString(setting)), moves));
            }
        }
        for (final String setting : REDUNDANT) {
            final Map<Integer, HostPort> listed = new TreeMap<>();
            final boolean hasIds = present.getValue(setting) instanceof ConfigObject;
            if (hasIds) {
                present.getObject(setting)
                        .unwrapped()
                        .forEach((id, address) ->
                                listed.put(Integer.valueOf(id), HostPort.parse(setting, address.toString())));
            } else {
                present.getStringList(setting)
                        .forEach(address -> listed.put(listed.size(), HostPort.parse(setting, address)));
            }
            final boolean areAllLost = listed.values().stream().allMatch(address -> lost.contains(address.host()));
            final String entries = listed.entrySet().stream()
                    .filter(each -> areAllLost || !lost.contains(each.getValue().host()))
                    .limit(areAllLost ? 1 : listed.size())
                    .map(each -> (hasIds ? each.getKey() + " = " : "") + moved(each.getValue(), moves))
                    .collect(Collectors.joining(", "));
            if (!listed.isEmpty()) {
                edit.set("deployment." + setting, hasIds ? "{ " + entries + " }" : "[" + entries + "]");
            }
        }
        return edit;
    }

    private static String moved(HostPort address, Map<String, String> moves) {
        return "\"" + new HostPort(moves.getOrDefault(address.host(), address.host()), address.port()) + '"';
    }

    /** By member id. */
    static List<String> memberHosts(Deployment deployment) {
        return deployment.all(ProcessKind.MEMBER).stream()
                .map(DeployedProcess::host)
                .toList();
    }
}
