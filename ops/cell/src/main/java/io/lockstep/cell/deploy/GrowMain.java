package io.lockstep.cell.deploy;

import com.typesafe.config.Config;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.up.LocalProcess;
import io.lockstep.clusternode.backup.MemberCopy;
import io.lockstep.clusternode.peers.Incarnations;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep grow}. */
@Command(
        name = "lockstep grow",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Spreads a stopped cell of one member over three or five machines. It changes the deployment file, and creates the secrets and logs of the new processes here, for you to copy. With --wireguard, it also moves a stopped cell that already has these machines into a tunnel.",
        footer = {"", "Exit codes: 0 done, 1 failed, 2 invalid options or settings.", "More: ops/runbooks/grow.md"})
public final class GrowMain extends DeploymentCommand {
    @Option(
            names = "--hosts",
            split = ",",
            required = true,
            paramLabel = "HOST",
            description = "The machines' addresses, this one first.")
    private List<String> hosts = List.of();

    @Mixin
    private final TunnelOption tunnel = new TunnelOption();

    public static void main(String[] args) {
        System.exit(new CommandLine(new GrowMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Deployment old = deployment();
        final DeployedProcess member = old.all(ProcessKind.MEMBER).getFirst();
        final Layout outer = new Layout(hosts, member.address().port());
        final boolean onlyAddsTunnel =
                tunnel.isWanted() && old.all(ProcessKind.MEMBER).size() == hosts.size();
        if (FirmFile.cellOf(old.file()) != null
                || (!onlyAddsTunnel
                        && (old.all(ProcessKind.MEMBER).size() > 1
                                || old.all(ProcessKind.GATEWAY).size() > 1))) {
            throw new IllegalArgumentException("only a single cell with one member and one gateway can grow");
        } else if (LocalProcess.isUnderUp(old)) {
            throw new IOException("lockstep up is running: stop it first");
        }
        final Path secrets = old.secretsDirectory()
                .orElseThrow(() -> new IllegalArgumentException(
                        "deployment.secrets must be a directory, to create the new secrets in"));
        final Layout layout = new Layout(tunnel.resolve(outer, Prompt.standard(this::print)), outer.basePort());
        // Behind address translation, a machine has none of the tunnel's outer addresses.
        final boolean isFirst = LocalHost.owns(outer.hosts().getFirst())
                || (tunnel.isWanted() && outer.hosts().stream().noneMatch(LocalHost::owns));
        if (onlyAddsTunnel) {
            moveIntoTunnel(old, layout, secrets);
        } else if (hosts.size() == 1 || !isFirst) {
            throw new IllegalArgumentException(
                    "--hosts takes three or five machines, this one first, but got " + hosts);
        } else {
            grow(old, layout, secrets);
        }
        tunnel.printAdvice(this::print);
        return 0;
    }

    private void moveIntoTunnel(Deployment old, Layout layout, Path secrets) throws IOException {
        final List<String> present = Relocation.memberHosts(old);
        if (!old.hosts().equals(present)) {
            throw new IllegalArgumentException(
                    "the tunnel needs one member on each machine, but the cell has members on " + present
                            + " and processes on " + old.hosts());
        }
        final Map<String, String> moves = present.stream()
                .collect(Collectors.toMap(host -> host, host -> layout.hosts().get(present.indexOf(host))));
        final String text = Relocation.of(old, moves, Set.of()).text();
        tunnel.write(secrets);
        DeploymentEdit.replace(old.file(), text);
        print("With the cell stopped, copy " + old.file() + " and " + secrets
                + " to the other machines. Then run lockstep up on all.");
    }

    private void grow(Deployment old, Layout layout, Path secrets) throws IOException {
        final DeployedProcess member = old.all(ProcessKind.MEMBER).getFirst();
        final Path draft =
                DeploymentEdit.copyWith(old.file(), old.file().getFileName() + ".draft", spread(old, layout));
        try (DataDirectory source = new DataDirectory(old.dataDirOf(member))) {
            final Deployment next = Deployment.load(draft);
            for (final DeployedProcess process : next.processes()) {
                if (process.kind().hasIdOption() && Files.notExists(secrets.resolve(process.name()))) {
                    Principals.create(secrets.resolve(process.name()), List.of(process.name()));
                }
                if (process.kind() == ProcessKind.MEMBER && process.id() > 0) {
                    MemberCopy.make(source.path(), next.dataDirOf(process));
                    new LogEndMarkers(next.dataDirOf(process)).copyFrom(source.path());
                    Incarnations.markAsCopy(next.dataDirOf(process));
                    print(hosts.get(process.id()) + " needs " + next.dataDirOf(process));
                }
            }
            tunnel.write(secrets);
            DurableFiles.move(draft, old.file());
        } finally {
            Files.deleteIfExists(draft);
        }
        print("Move each log to its machine, with a copy of the .conf files and " + secrets
                + ". Then run lockstep up on all.");
    }

    /** Without create-before, a machine that lacks its copy refuses to start. */
    private static String spread(Deployment old, Layout layout) throws IOException {
        final DeploymentEdit edit = Relocation.of(
                        old, Map.of(old.hosts().getFirst(), layout.hosts().getFirst()), Set.of())
                .set("deployment.create-before", "\"\"");
        final Config present = ConfigFiles.load(Deployment.SECTION, old.file(), List.of());
        layout.withRunners().forEach((setting, value) -> {
            if (!List.of("", Map.of()).contains(present.getAnyRef(setting))) {
                edit.set("deployment." + setting, value);
            }
        });
        for (final DeployedProcess gateway : old.all(ProcessKind.GATEWAY)) {
            if (gateway.id() != 1) { // after shrink or a lost disk; its send journal stays in use
                edit.set("deployment.gateways", layout.gateways(gateway.id()));
            }
        }
        final List<DeployedProcess> connectors = old.all(ProcessKind.CONNECT);
        if (connectors.size() == 1 && onlyNotifies(old)) {
            edit.set(
                    "deployment.connectors",
                    layout.hosts().stream()
                            .limit(2)
                            .map(host -> "\"" + host + ":"
                                    + connectors.getFirst().address().port() + '"')
                            .toList()
                            .toString());
        }
        return edit.text();
    }

    /** Notifiers coordinate with each other. Other connectors may depend on servers of the first machine. */
    private static boolean onlyNotifies(Deployment deployment) {
        return SettingsFile.read(deployment.file()).content().root().get("connect") instanceof Map<?, ?> connect
                && connect.keySet().equals(Set.of("notify"));
    }
}
