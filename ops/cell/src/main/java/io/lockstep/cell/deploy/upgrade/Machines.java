package io.lockstep.cell.deploy.upgrade;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.cell.deploy.up.LocalProcess;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.Unit;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of a deployment file, under systemd, {@code up}, or a supervisor for which the user supplies a command. */
final class Machines implements Platform {
    /** Sections that only their own processes read. A change in any other may concern every process. */
    private static final Set<String> PRIVATE_SECTIONS =
            Set.of("node", "feed", "gateway", "edge", "risk", "connect", "calc", "offsite", "operator");

    /** These follow the notifiers, because a notifier of an older release takes a planned restart for a failure. */
    private static final Set<ProcessKind> LAST = Set.of(ProcessKind.VENUE, ProcessKind.RUNNER);

    private final Deployment deployment;
    private final ProcessProbe client;
    private final Shell shell;
    private final @Nullable String restartCommand;
    private final Map<Unit, DeployedProcess> processes = new LinkedHashMap<>();
    private final Map<Unit, Optional<String>> previousInstances = new HashMap<>();

    /** @param restartCommand a shell command that reads {@code $HOST} and {@code $NAME}; null for systemd or {@code up} */
    Machines(
            Deployment deployment,
            ProcessProbe client,
            Shell shell,
            @Nullable String restartCommand,
            boolean restartsAll) {
        this.deployment = deployment;
        this.client = client;
        this.shell = shell;
        this.restartCommand = restartCommand;
        final Set<String> outdated = deployment.processes().stream()
                .filter(process -> restartsAll
                        || info(process)
                                .map(info -> isOutdated(deployment, process, info))
                                .orElse(true))
                .map(this::jvmOf)
                .collect(Collectors.toCollection(HashSet::new));
        // A shared JVM restarts once, with the precautions of its most important process.
        deployment.processes().stream()
                .sorted(Comparator.comparing((DeployedProcess process) -> Group.of(process.kind()))
                        .thenComparing(process -> LAST.contains(process.kind())))
                .forEachOrdered(process -> processes.put(
                        new Unit(process.name(), Group.of(process.kind()), outdated.remove(jvmOf(process))), process));
    }

    private String jvmOf(DeployedProcess process) {
        return (process.isLocal() ? "" : process.host()) + "/" + deployment.serviceOf(process);
    }

    private Optional<ProcessInfo> info(DeployedProcess process) {
        if (process.kind() != ProcessKind.EDGE) {
            return client.info(process);
        }
        if (deployment.isShared(process)) {
            final Optional<DeployedProcess> neighbour = deployment.processes().stream()
                    .filter(each -> !each.equals(process) && jvmOf(each).equals(jvmOf(process)))
                    .findFirst();
            if (neighbour.isPresent()) {
                return client.info(neighbour.get());
            }
        }
        try {
            return StatusJson.read(
                            Files.readString(deployment.dataDirOf(process).resolve(ProcessInfo.EDGE_FILE)),
                            ProcessInfo.class)
                    .filter(info -> process.isLocal() && info.isRunning());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static boolean isOutdated(Deployment deployment, DeployedProcess process, ProcessInfo running) {
        final ProcessKind kind = process.kind();
        if (!running.build().equals(Release.BUILD)) {
            return true;
        }
        if (kind.isFirmWide() && FirmFile.cellOf(deployment.file()) != null) {
            return true; // it reads all cells, but reports the checksums of only the first
        }
        final Map<String, String> wanted = SettingsFile.read(deployment.file()).checksums();
        return Stream.concat(wanted.keySet().stream(), running.settings().keySet().stream())
                .filter(section -> reads(kind, section))
                .anyMatch(section ->
                        !Objects.equals(wanted.get(section), running.settings().get(section)));
    }

    private static boolean reads(ProcessKind kind, String section) {
        return section.equals(kind.section())
                || section.equals(Deployment.SECTION)
                || kind.isFirmWide()
                || (kind != ProcessKind.MEMBER && !PRIVATE_SECTIONS.contains(section));
    }

    /** A supervisor restarts a process from its former path, which need not hold this version. */
    List<String> versionWarnings() {
        return processes.values().stream()
                .flatMap(process -> info(process).stream()
                        .filter(info -> !info.build().equals(Release.BUILD))
                        .map(info -> "warning: " + process.name() + " still runs " + info.build() + ", not "
                                + Release.BUILD + ". Install this version in the directory of the old one (switching"
                                + " a symbolic link is not enough), and run the upgrade again"))
                .toList();
    }

    private DeployedProcess process(Unit unit) {
        return Objects.requireNonNull(processes.get(unit));
    }

    @Override
    public List<Unit> units() {
        return List.copyOf(processes.keySet());
    }

    @Override
    public Optional<String> status(Unit unit) {
        return client.body(process(unit), "/status");
    }

    @Override
    public void restart(Unit unit) throws IOException {
        final DeployedProcess process = process(unit);
        previousInstances.put(unit, client.info(process).map(ProcessInfo::instance));
        final LocalProcess local = new LocalProcess(deployment, process, shell);
        if (restartCommand != null) {
            local.announceRestart();
            shell.require(
                    List.of("env", "HOST=" + process.host(), "NAME=" + process.name(), "sh", "-c", restartCommand));
            return;
        }
        try {
            if (process.isLocal()) {
                local.restart(client);
            } else {
                local.announceRestart();
                shell.require(ssh(process.host(), new Launcher(deployment).restart(process)));
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot restart " + process.name() + ": " + e.getMessage()
                            + ". Other machines need ssh without a password and the same paths, and systemd needs sudo."
                            + " For any other set-up, pass --restart-command",
                    e);
        }
    }

    static List<String> ssh(String host, List<String> command) {
        return List.of(
                "ssh",
                "-o",
                "BatchMode=yes",
                "--",
                host.replaceAll("[\\[\\]]", ""),
                command.stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" ")));
    }

    @Override
    public boolean isBack(Unit unit) {
        final Optional<String> instance = client.info(process(unit)).map(ProcessInfo::instance);
        return (instance.isEmpty() || !instance.equals(previousInstances.get(unit)))
                && !client.health(process(unit)).state().isFaulty();
    }
}
