package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.Layout;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.tunnel.LocalTunnel;
import io.lockstep.cell.deploy.tunnel.TunnelFiles;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.backup.MemberReplacement;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep rejoin}. */
@Command(
        name = "lockstep rejoin",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Brings back a lost machine while the cell trades. Run it on the new machine: it starts the tunnel, fetches the log, the applied settings and the dashboard's users from the other members, and continues as lockstep up. It can be repeated after a failure.",
        footer = {"", "Exit codes: those of lockstep up.", "More: ops/runbooks/lost-machine.md"})
public final class RejoinMain extends DeploymentCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(10);

    @Option(
            names = "--from",
            paramLabel = "[HOST:]DIR",
            description =
                    "First copy the cell's directory, without data, from a surviving machine (through ssh) or a backup into the current directory.")
    private @Nullable String from;

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description =
                    "With WireGuard, if any machine's address has changed: the current addresses of all, in the order of init or grow.")
    private List<String> hosts = List.of();

    @Option(
            names = "--machine",
            paramLabel = "N",
            description = "As for lockstep up. Behind address translation, it needs a host in --from.")
    private @Nullable Integer machine;

    @Option(names = "--systemd", description = "As for lockstep up.")
    private boolean usesSystemd;

    @Option(names = "--user", paramLabel = "NAME", description = "As for lockstep up.")
    private @Nullable String user;

    private boolean hasReachedMembers;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RejoinMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        if (user != null && !usesSystemd) {
            throw new IllegalArgumentException("--user applies only with --systemd");
        } else if (from != null) {
            DirectoryCopy.fetch(from, Path.of("").toAbsolutePath(), this::print);
            defaultTo(Path.of(DirectoryCopy.FILE));
        }
        final List<Deployment> cells = cells();
        final Deployment first = cells.getFirst();
        if (first.hosts().size() == 1) {
            throw new IllegalArgumentException(
                    "the cell has only one machine, so there is none to rejoin. Restore a backup: ops/docs/operations/backup.md");
        }
        requireNoRunningMember(first);
        final String survivor = from == null ? null : DirectoryCopy.host(from).orElse(null);
        if (LocalProcess.isUnderUp(first)) {
            throw new IOException(
                    "lockstep up is running: stop it first. If only a member's data is lost, keep it running, and use lockstep replace: ops/runbooks/damaged-log.md");
        }
        final List<String> formerHosts =
                hosts.isEmpty() ? List.of() : updateAddresses(first, machine != null && survivor != null);
        try {
            restoreThroughTunnel(cells, survivor);
        } catch (IOException | RuntimeException e) {
            if (!formerHosts.isEmpty() && !hasReachedMembers) {
                // The next attempt is checked against the files, so a wrong --hosts must not stay in them.
                setEndpoints(TunnelFiles.of(first).orElseThrow(), formerHosts);
                print("--hosts was not saved. If the other machines are running, check its addresses and their order");
            }
            throw e;
        }
        final List<String> options = new ArrayList<>(
                List.of("--config", FirmFile.withoutCell(first.file()).toString()));
        options.addAll(usesSystemd ? List.of("--systemd") : List.of());
        options.addAll(user == null ? List.of() : List.of("--user", user));
        return new CommandLine(new UpMain()).execute(options.toArray(String[]::new));
    }

    private void restoreThroughTunnel(List<Deployment> cells, @Nullable String survivor) throws IOException {
        final Deployment first = cells.getFirst();
        final LocalTunnel newTunnel =
                LocalTunnel.of(first, machine).filter(each -> !each.isRunning()).orElse(null);
        if (newTunnel != null && survivor != null) {
            new Survivor(survivor, Shell.withTimeout(TIMEOUT))
                    .requireMissing(newTunnel.machine(), first.all(ProcessKind.MEMBER));
        } else if (newTunnel != null && newTunnel.isBehindTranslation()) {
            throw new IllegalArgumentException(
                    "--machine is " + machine + ", but this machine does not have that machine's address, "
                            + newTunnel.files().endpoint(newTunnel.machine())
                            + ", so a survivor must confirm that it is missing. Add --from HOST:DIR, which overwrites no file here");
        }
        LocalTunnel.start(first, machine, usesSystemd, this::print);
        try {
            final Map<Path, UsersCopy> applied = new TreeMap<>();
            for (final Deployment cell : cells) {
                restoreMembers(cell, applied);
            }
            hasReachedMembers = true;
            AppliedRestore.restore(applied, this::print);
            for (final Deployment cell : cells) {
                requireReusableGateways(cell);
            }
        } catch (IOException | RuntimeException e) {
            if (newTunnel != null) {
                newTunnel.stop(usesSystemd, this::print);
            }
            throw e;
        }
    }

    /** With one machine lost, each survivor is needed for the majority. */
    private static void requireNoRunningMember(Deployment cell) {
        try (StatusClient http = new StatusClient(STATUS_TIMEOUT)) {
            for (final DeployedProcess member : cell.all(ProcessKind.MEMBER)) {
                if (member.isLocal() && http.tryGet(member.status(), "/health").isPresent()) {
                    throw new IllegalArgumentException("this machine (" + member.host() + ") is not lost: it runs "
                            + member.name() + ". Keep it running, and run lockstep rejoin on the new machine."
                            + " If only a member's data is lost, use lockstep replace: ops/runbooks/damaged-log.md");
                }
            }
        }
    }

    /**
     * @param mayReorder whether a survivor will confirm this machine's place
     * @return the addresses that the files had before
     */
    private List<String> updateAddresses(Deployment cell, boolean mayReorder) throws IOException {
        final TunnelFiles files = TunnelFiles.of(cell)
                .orElseThrow(() -> new IllegalArgumentException(
                        "--hosts applies only to a cell with a WireGuard tunnel. Give this machine the lost one's address or host name,"
                                + " or see ops/runbooks/lost-machine.md#a-new-address-without-wireguard"));
        final List<DeployedProcess> members = cell.all(ProcessKind.MEMBER);
        if (hosts.size() != members.size()) {
            throw new IllegalArgumentException(
                    "--hosts must list all " + members.size() + " machines, but is " + hosts);
        }
        final List<String> outer =
                new Layout(hosts, members.getFirst().address().port()).hosts();
        TunnelFiles.requireOutside(outer);
        final List<String> former = new ArrayList<>();
        for (int index = 0; index < outer.size(); index++) {
            former.add(files.endpoint(index + 1));
            final int place = outer.indexOf(former.getLast());
            if (!mayReorder && place >= 0 && place != index) {
                // Under a survivor's key, this machine would take that survivor's traffic.
                throw new IllegalArgumentException(
                        outer.get(place) + " was machine " + (index + 1) + ", but has place " + (place + 1)
                                + " in --hosts. Keep the order, or confirm the change with --machine and --from HOST:DIR");
            }
        }
        setEndpoints(files, outer);
        return former;
    }

    private static void setEndpoints(TunnelFiles files, List<String> addresses) throws IOException {
        files.setEndpoints(addresses);
        LocalTunnel.reconnect(files);
    }

    private void restoreMembers(Deployment cell, Map<Path, UsersCopy> applied) throws IOException {
        for (final DeployedProcess member : cell.all(ProcessKind.MEMBER)) {
            if (member.isLocal()) {
                final NodeConfig config = NodeConfig.load(cell.file(), List.of("id=" + member.id()));
                if (hasLog(config.dataDir())) {
                    print(cell.qualifiedName(member) + " keeps the log in " + config.dataDir());
                } else {
                    new MemberReplacement(config, TIMEOUT, this::print).carryOut(null, true);
                    print(cell.qualifiedName(member) + " has the cell's log again");
                }
                applied.put(
                        cell.file(), AppliedCopy.latest(config.members().seenFrom(member.id()), config.principal()));
            }
        }
    }

    private static boolean hasLog(Path directory) {
        try (DataDirectory data = new DataDirectory(directory)) {
            data.checkWhole();
            return data.log() != null;
        } catch (IOException _) {
            return false; // the replacement repairs or reports it
        }
    }

    /** Below that behaviour level, an empty send journal under a used id halts the cell. */
    private static void requireReusableGateways(Deployment cell) throws IOException {
        if (cell.all(ProcessKind.GATEWAY).stream()
                .noneMatch(gateway -> gateway.isLocal() && Files.notExists(cell.dataDirOf(gateway)))) {
            return;
        }
        final OperatorConfig operator = OperatorConfig.load(cell.file(), List.of());
        try (OperatorDesk desk = new OperatorDesk(operator)) {
            final int level = new Commands(desk, TIMEOUT.toNanos()).directory().level();
            if (level < Behaviour.REBUILT_GATEWAYS.level()
                    || cell.all(ProcessKind.GATEWAY).size() == 1) {
                throw new IOException(
                        "this machine's gateway would halt the cell: it keeps its id only beside a second gateway, and from behaviour level "
                                + Behaviour.REBUILT_GATEWAYS.level() + " (the cell is at " + level
                                + "). Give it a new id (ops/runbooks/lost-gateway.md), and run lockstep up");
            }
        }
    }
}
