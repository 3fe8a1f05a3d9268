package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Logout;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.tunnel.LocalTunnel;
import io.lockstep.process.Transition;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs and starts one systemd service for each process of this machine. */
public final class SystemdUnits {
    static final Path DIRECTORY = Path.of("/etc/systemd/system");
    static final String INSTALL_COMMAND = "sudo \"$(command -v lockstep)\" up --systemd";

    @SuppressWarnings("InlineFormatString") // it would hide the method that fills it in
    private static final String TEMPLATE = """
            # Written by lockstep up --systemd, which overwrites it. For your own changes: systemctl edit %s
            [Unit]
            Description=Lockstep %s
            # A process keeps the clock offset that it starts with. Units stop in reverse order, so gateways can cancel their orders.
            After=network-online.target time-sync.target%s
            Wants=network-online.target time-sync.target
            StartLimitIntervalSec=0
            # This file outlives the installation, and would otherwise be restarted forever after its removal.
            ConditionFileIsExecutable=%s

            [Service]
            %s
            # Optional: HTTPS_PROXY, NO_PROXY and SSL_CERT_FILE.
            EnvironmentFile=-/etc/default/lockstep
            Environment=%s
            Restart=always
            RestartSec=3
            # Exit code 2 means invalid settings, and 143 a stop by SIGTERM.
            RestartPreventExitStatus=2
            SuccessExitStatus=143
            NoNewPrivileges=yes
            ProtectSystem=strict
            PrivateTmp=yes
            ReadWritePaths=/dev/shm
            LimitNOFILE=65536

            [Install]
            WantedBy=multi-user.target
            """;

    private final Launcher launcher;
    private final Deployment deployment;
    private final String user;

    SystemdUnits(Launcher launcher, String user) {
        this.launcher = launcher;
        this.user = user;
        deployment = launcher.deployment();
    }

    public static String name(Deployment deployment, DeployedProcess process) {
        return "lockstep-" + new Launcher(deployment).nameOf(process) + ".service";
    }

    /** The user of the Debian package, or else the person who ran init. */
    static String defaultUser(Deployment deployment) throws IOException {
        try {
            return FileSystems.getDefault()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName("lockstep")
                    .getName();
        } catch (UserPrincipalNotFoundException _) {
            return Files.getOwner(deployment.file()).getName();
        }
    }

    /** The names of this machine's services for a deployment; empty unless they are enabled, and for this file. */
    public static List<String> enabled(Deployment deployment) throws IOException {
        return installed(deployment, DIRECTORY.resolve("multi-user.target.wants"));
    }

    /**
     * The same for the unit files of a directory, enabled or not. They are in the order of a shutdown, because systemctl begins to stop a unit
     * before it has queued the next.
     */
    static List<String> installed(Deployment deployment, Path directory) throws IOException {
        final List<String> names = deployment.local().stream()
                .sorted(Comparator.comparing(DeployedProcess::kind))
                .map(process -> name(deployment, process))
                .distinct()
                .filter(name -> Files.exists(directory.resolve(name)))
                .toList()
                .reversed();
        final String ownFolder = "WorkingDirectory="
                + new Launcher(deployment).workingDirectory().toString().replace("%", "%%") + "\n";
        boolean namesFile = false;
        for (final String name : names) {
            final String text =
                    Files.isReadable(directory.resolve(name)) ? Files.readString(directory.resolve(name)) : "";
            if (text.contains("WorkingDirectory=/") && !text.contains(ownFolder)) {
                return List.of(); // another folder's cell has taken over the names
            }
            namesFile |= text.contains(
                    commandLine(List.of("--config", deployment.file().toString())));
        }
        return namesFile ? names : List.of();
    }

    /** Whether systemd runs the deployment, or has run it since the last {@code up}. */
    static boolean ranLast(Deployment deployment, Path directory) throws IOException {
        final List<String> units = installed(deployment, directory);
        return !units.isEmpty()
                && (directory.resolve(units.getFirst()).toFile().lastModified()
                                > Supervisor.pidFile(deployment).path().toFile().lastModified()
                        || isAny("is-active", units, Shell.withTimeout(Duration.ofMinutes(1))));
    }

    static boolean isAny(String query, List<String> units, Shell shell) throws IOException {
        return !units.isEmpty()
                && shell.run(Stream.concat(Stream.of("systemctl", query), units.stream())
                                        .toList())
                                .exitCode()
                        == 0;
    }

    /** Stops services, also beyond a reboot. Returns false if none was active or enabled. */
    static boolean disable(List<String> units, Shell shell, Consumer<String> lines) throws IOException {
        if (!isAny("is-active", units, shell) && !isAny("is-enabled", units, shell)) {
            return false;
        }
        final List<String> command = LocalProcess.asRoot("systemctl", "disable", "--now");
        command.addAll(units);
        try {
            shell.require(command);
        } catch (IOException e) {
            throw new IOException("systemd runs this cell: repeat the command with sudo. " + e.getMessage(), e);
        }
        lines.accept("The services are stopped and disabled. To start them again: " + INSTALL_COMMAND);
        return true;
    }

    /** The services of all deployments have the same names, so a machine's systemd can run only one. */
    static void requireNoOther(Deployment deployment, Path unitDirectory) throws IOException {
        for (final DeployedProcess process : deployment.local()) {
            final Path link = unitDirectory.resolve("multi-user.target.wants").resolve(name(deployment, process));
            final Matcher line = Pattern.compile("(?m)^WorkingDirectory=(/.*)$")
                    .matcher(Files.isReadable(link) ? Files.readString(link) : "");
            final Path folder = line.find() ? Path.of(line.group(1).replace("%%", "%")) : null;
            if (folder != null
                    && Files.exists(folder)
                    && !Files.isSameFile(folder, new Launcher(deployment).workingDirectory())) {
                throw new IOException(name(deployment, process) + " belongs to the cell in " + folder
                        + ". Run this cell with lockstep up --detach, or first run lockstep down there");
            }
        }
    }

    String text(DeployedProcess process) throws IOException {
        final String earlier = launcher.services().stream()
                .filter(other -> other.kind().compareTo(process.kind()) < 0)
                .map(other -> " " + name(launcher.deployment(), other))
                .collect(Collectors.joining());
        final Map<String, String> environment = new TreeMap<>(launcher.environment());
        environment.put(Transition.VARIABLE, "");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        return TEMPLATE.formatted(
                name(deployment, process),
                deployment.serviceOf(process),
                earlier + LocalTunnel.unitBefore(deployment, process),
                launcher.of(process).getFirst().replace("%", "%%"),
                process.kind() == ProcessKind.RUNNER
                        ? new RunnerUnit(deployment, process).directives(Shell.withTimeout(Duration.ofMinutes(1)))
                        : directives(process),
                environment.entrySet().stream()
                        .map(each -> quote(each.toString()))
                        .collect(Collectors.joining(" ")));
    }

    private String directives(DeployedProcess process) {
        final String coldDir = ConfigFiles.loadFor(ProcessKind.BACKUP, deployment.file(), List.of())
                .getString("retain.cold-dir");
        return """
    User=%s
    WorkingDirectory=%s
    ExecStart=%s
    ProtectHome=read-only
    ReadWritePaths=%s""".formatted(
                user,
                launcher.workingDirectory().toString().replace("%", "%%"),
                commandLine(launcher.of(process)),
                quote(deployment.dataDir().toString())
                        + (coldDir.isEmpty()
                                ? ""
                                : " " + quote("-" + launcher.workingDirectory().resolve(coldDir))));
    }

    static String commandLine(List<String> words) {
        return words.stream().map(word -> quote(word).replace("$", "$$")).collect(Collectors.joining(" "));
    }

    static String quote(String word) {
        return word.matches("[\\w./=:-]+")
                ? word
                : "\"" + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + "\"";
    }

    /** A service that already runs keeps running, with its previous settings. */
    void install(Path unitDirectory, Shell shell, Consumer<String> lines) throws IOException {
        requireNoOther(deployment, unitDirectory);
        final UserPrincipal owner = owner();
        if (!Files.isWritable(unitDirectory)) {
            throw new IOException(
                    "cannot write to " + unitDirectory + ": run this command as root, on a machine with systemd");
        }
        final List<Path> owned = new ArrayList<>(List.of(Files.createDirectories(deployment.dataDir())));
        deployment.secretsDirectory().ifPresent(owned::add);
        for (final Path directory : owned) {
            if (!belongsTo(directory, owner)) {
                shell.require(List.of("chown", "-R", user, directory.toString()));
                lines.accept(directory + " now belongs to the user " + user);
            }
        }
        Logout.HERE.protect(deployment.dataDir(), shell, lines);
        final List<String> enable = new ArrayList<>(List.of("systemctl", "enable", "--now"));
        for (final DeployedProcess process : launcher.services()) {
            lines.accept("wrote "
                    + Files.writeString(unitDirectory.resolve(name(launcher.deployment(), process)), text(process)));
            enable.add(name(launcher.deployment(), process));
        }
        shell.require(List.of("systemctl", "daemon-reload"));
        shell.require(enable);
        lines.accept("the services are enabled and started. Their logs: lockstep logs, or journalctl -u 'lockstep-*'");
    }

    /** Also checks the entries, because root may have restored a member into the user's directory. */
    private static boolean belongsTo(Path directory, UserPrincipal owner) throws IOException {
        try (Stream<Path> files = Files.walk(directory, 1)) {
            for (final Path file : files.toList()) {
                if (!Files.getOwner(file).equals(owner)) {
                    return false;
                }
            }
            return true;
        }
    }

    private UserPrincipal owner() throws IOException {
        try {
            return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user);
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException(
                    "there is no user " + user + ": run useradd --system " + user + ", or name another with --user", e);
        }
    }
}
