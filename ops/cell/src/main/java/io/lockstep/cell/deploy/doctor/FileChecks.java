package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.GitIgnore;
import io.lockstep.cell.deploy.tunnel.PublicHosts;
import io.lockstep.cell.deploy.tunnel.TunnelFiles;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.edge.EdgeConfig;
import io.lockstep.firmrisk.RiskConfig;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks of the deployment file and of this machine's secrets. */
final class FileChecks {
    private static final String SETTINGS = "settings";
    private static final String ADDRESSES = "addresses";
    private static final String SECRETS = "secrets";

    private final Deployment deployment;
    private final Findings findings;

    FileChecks(Deployment deployment, Findings findings) {
        this.deployment = deployment;
        this.findings = findings;
    }

    void settings() {
        final SettingsFile file = SettingsFile.read(deployment.file());
        final Set<String> errors = new LinkedHashSet<>();
        file.sections().forEach(section -> attempt(() -> ConfigFiles.requireKnownSettings(section, file), errors));
        attempt(() -> CellConfig.load(deployment.file(), List.of()), errors);
        attempt(() -> Firm.load(FirmFile.withoutCell(deployment.file())).requireDisjointCells(), errors);
        deployment.local().forEach(process -> attempt(() -> load(process), errors));
        errors.forEach(error -> findings.fail(SETTINGS, error, "correct " + deployment.file()));
        if (deployment.all(ProcessKind.CALC).isEmpty()
                && file.content().root().get("calc") instanceof Map<?, ?> calc
                && calc.containsKey("worker")) {
            findings.warn(
                    SETTINGS,
                    "calc.worker is set, but no listed process runs it",
                    "add deployment.calc = [\"" + deployment.hosts().getFirst() + ":20150\"]");
        }
        findings.otherwiseOk(SETTINGS, deployment.file() + " is valid");
    }

    void instruments() {
        Coverage.gaps(deployment).forEach(gap -> findings.warn(SETTINGS, gap.problem(), gap.remedy()));
    }

    void notifier() {
        if (deployment.all(ProcessKind.CONNECT).isEmpty()
                && SettingsFile.read(deployment.file()).content().root().get("connect") instanceof Map<?, ?> connect
                && connect.containsKey("notify")) {
            findings.warn(
                    SETTINGS,
                    "connect.notify is set, but no listed process sends notifications or the heartbeat",
                    "add deployment.connectors = [\""
                            + deployment.hosts().iterator().next() + ":20140\"]");
        }
    }

    /** Recommends what init gives a new cell. */
    void safeDefaults() {
        if (!Deployment.isStrict(deployment.file())) {
            findings.warn(
                    SETTINGS,
                    "the cell accepts input that is probably a mistake",
                    "add deployment.strict = true: ops/docs/operations/deployment.md");
        }
        if (hasOperatorsInOneFile()) {
            findings.warn(
                    SETTINGS,
                    "one file has the secrets of several operators, so its reader can approve their own change",
                    "run lockstep principals --split on it, and give each person only their own file");
        }
        final boolean isOnOneMachine = deployment.all(ProcessKind.MEMBER).stream()
                        .map(DeployedProcess::host)
                        .distinct()
                        .count()
                == 1;
        if (isOnOneMachine
                && deployment.environment() == Mode.LIVE
                && !ConfigFiles.loadPartly("node", deployment.file())
                        .getString("durability")
                        .equals("forced")) {
            findings.warn(
                    SETTINGS,
                    "only one machine has the log, so a power cut halts the cell",
                    "add node.durability = forced");
        }
    }

    private boolean hasOperatorsInOneFile() {
        final Path file = Path.of(deployment.secrets().replaceFirst("^file:", ""));
        try {
            return Files.isRegularFile(file)
                    && Principals.read(file).all().stream()
                                    .filter(principal -> principal.role() == Role.OPERATOR)
                                    .map(Principals.Principal::name)
                                    .distinct()
                                    .count()
                            > 1;
        } catch (IOException _) {
            return false; // the processes report it
        }
    }

    private static void attempt(Runnable check, Set<String> errors) {
        try {
            check.run();
        } catch (RuntimeException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
    }

    /** With a fixed egress-host, because deriving it can wait for DNS. */
    private void load(DeployedProcess process) {
        final Path file = deployment.file();
        final String egress = "egress-host=" + process.host();
        switch (process.kind()) {
            case MEMBER -> NodeConfig.load(file, List.of("id=" + process.id()));
            case BACKUP -> NodeConfig.loadForBackup(file, List.of());
            case GATEWAY -> GatewayConfig.load(file, List.of("id=" + process.id(), egress));
            case FEED -> FeedConfig.load(file, List.of("source-id=" + process.id(), egress));
            case VENUE -> VenueConfig.load(file, List.of());
            case EDGE -> EdgeConfig.load(file, List.of(egress));
            case RISK -> RiskConfig.load(file, List.of("id=" + process.id(), egress));
            case OFFSITE -> ConfigFiles.load(process.kind().section(), file, List.of());
            case CALC ->
                requireWorker(ConfigFiles.load(process.kind().section(), file, List.of(egress))
                        .getString("worker"));
            case CONNECT, RUNNER -> ConfigFiles.load(process.kind().section(), file, List.of(egress));
        }
    }

    private void requireWorker(String worker) {
        if (!Files.isRegularFile(deployment.file().resolveSibling(worker))) {
            throw new IllegalArgumentException("calc.worker is \"" + worker
                    + "\", but must name a Python file on this machine, because deployment.calc lists it");
        }
    }

    void addresses() {
        final Map<String, InetAddress> resolved = new LinkedHashMap<>();
        for (final String host : deployment.hosts()) {
            try {
                resolved.put(host, InetAddress.getByName(host));
            } catch (UnknownHostException _) {
                findings.warn(
                        ADDRESSES,
                        "the host name " + host + " does not resolve",
                        "add it to DNS or /etc/hosts, or use its address");
            }
        }
        if (!deployment.hosts().stream().allMatch(LocalHost::owns)) {
            resolved.forEach((host, address) -> {
                if (address.isLoopbackAddress()) {
                    findings.fail(
                            ADDRESSES,
                            host + " is the loopback address " + address.getHostAddress()
                                    + ", which other machines cannot reach",
                            "use the machine's network address, in the deployment file or in /etc/hosts");
                }
            });
            checkMajority();
        }
        checkExposure();
        final List<String> local =
                deployment.local().stream().map(DeployedProcess::name).toList();
        findings.otherwiseOk(
                ADDRESSES, "this machine runs " + (local.isEmpty() ? "no process" : String.join(", ", local)));
    }

    /** The edge has its own authentication and TLS. */
    private void checkExposure() {
        final List<String> exposed = PublicHosts.among(deployment.processes().stream()
                .filter(process -> process.kind() != ProcessKind.EDGE)
                .map(DeployedProcess::host)
                .toList());
        if (!exposed.isEmpty()) {
            findings.warn(
                    ADDRESSES,
                    PublicHosts.danger(exposed),
                    "use private addresses, or lockstep grow --wireguard: ops/docs/operations/security.md#encrypt-with-wireguard");
        }
        if (TunnelFiles.of(deployment).isPresent() && deployment.local().isEmpty()) {
            findings.warn(
                    ADDRESSES,
                    "the cell is in a WireGuard tunnel, and this machine has none of its addresses",
                    "on a machine of the cell, lockstep up starts the tunnel");
        }
    }

    private void checkMajority() {
        final List<String> hosts = deployment.all(ProcessKind.MEMBER).stream()
                .map(DeployedProcess::host)
                .toList();
        hosts.stream()
                .distinct()
                .filter(host -> Collections.frequency(hosts, host) > hosts.size() / 2)
                .forEach(host -> findings.warn(
                        ADDRESSES,
                        host + " has a majority of the members, so the cell stops if it fails",
                        "give each member its own machine"));
    }

    /** @return the secrets that this machine has */
    List<Principals.Principal> secrets() {
        final Path directory = deployment.secretsDirectory().orElse(null);
        if (directory == null) {
            findings.otherwiseOk(SECRETS, "not checked: the processes read them from " + deployment.secrets());
            return List.of();
        }
        final List<String> exposed = GitIgnore.exposed(directory);
        if (!exposed.isEmpty()) {
            findings.warn(
                    SECRETS,
                    "Git tracks or would add " + exposed.size() + " files in " + directory,
                    "lockstep up writes a .gitignore there. If they were added already, run git rm -r --cached on that directory, and replace any key that was pushed");
        }
        try {
            final Principals principals = Principals.read(directory);
            for (final String name : neededSecrets()) {
                if (principals.find(name) == null) {
                    findings.fail(
                            SECRETS,
                            directory + " has no secret for " + name,
                            "copy that file from another machine. For a new process, run lockstep principals "
                                    + directory.resolve(name) + " --names " + name + ", and copy it to all members");
                }
            }
            findings.otherwiseOk(SECRETS, principals.names().size() + " private secrets in " + directory);
            return principals.all();
        } catch (IOException e) {
            findings.fail(
                    SECRETS,
                    Files.exists(directory) ? FileErrors.text(e) : directory + " does not exist",
                    "copy the directory from the machine that ran init, with cp -a or scp -rp, and make this user its owner");
            return List.of();
        }
    }

    /** A member authenticates all other processes, so it needs their secrets too. */
    private List<String> neededSecrets() {
        final List<DeployedProcess> local = deployment.local();
        final boolean hasMember = local.stream().anyMatch(process -> process.kind() == ProcessKind.MEMBER);
        return (hasMember ? deployment.processes() : local)
                .stream()
                        .filter(process -> process.kind().hasIdOption() || process.kind() == ProcessKind.BACKUP)
                        .map(process -> process.kind() == ProcessKind.BACKUP ? "member-0" : process.name())
                        .distinct()
                        .toList();
    }
}
