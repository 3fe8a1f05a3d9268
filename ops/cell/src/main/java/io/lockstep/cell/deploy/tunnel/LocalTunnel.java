package io.lockstep.cell.deploy.tunnel;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This machine's end of the tunnel. */
public record LocalTunnel(TunnelFiles files, int machine) {
    private static final Path SYSTEM_DIRECTORY = Path.of("/etc/wireguard");
    private static final Shell SHELL = Shell.withTimeout(Duration.ofMinutes(2));

    /** Starts the deployment's tunnel, if it has one. */
    public static void start(
            Deployment deployment, @Nullable Integer chosen, boolean usesSystemd, Consumer<String> lines)
            throws IOException {
        final Optional<LocalTunnel> tunnel = of(deployment, chosen);
        if (tunnel.isPresent()) {
            tunnel.get().start(usesSystemd && tunnel.get().machine <= machineCount(deployment), lines);
        }
    }

    /**
     * Empty if the deployment has no tunnel that Lockstep starts on this machine.
     *
     * @param chosen null finds this machine by its addresses
     */
    public static Optional<LocalTunnel> of(Deployment deployment, @Nullable Integer chosen) throws IOException {
        final TunnelFiles files = TunnelFiles.of(deployment).orElse(null);
        if (files == null && chosen != null) {
            throw new IllegalArgumentException("--machine applies only to a cell with a WireGuard tunnel");
        }
        final OptionalInt running = TunnelFiles.runningMachine();
        if (files == null || (running.isEmpty() && !deployment.local().isEmpty())) {
            return Optional.empty(); // a further machine, such as the backup's, has its user's own configuration
        }
        final int count = machineCount(deployment);
        if (chosen != null && (chosen < 1 || chosen > count)) {
            throw new IllegalArgumentException("--machine must be 1 to " + count + ", but is " + chosen);
        } else if (chosen != null && running.orElse(chosen) != chosen) {
            throw new IllegalArgumentException(
                    "--machine is " + chosen + ", but this machine runs the tunnel of machine " + running.getAsInt()
                            + ". Stop that with wg-quick down first");
        }
        return Optional.of(
                new LocalTunnel(files, running.isPresent() ? running.getAsInt() : find(files, count, chosen)));
    }

    private static int machineCount(Deployment deployment) {
        return deployment.all(ProcessKind.MEMBER).size();
    }

    private void start(boolean usesSystemd, Consumer<String> lines) throws IOException {
        if (usesSystemd) {
            install(SYSTEM_DIRECTORY, isRunning(), SHELL);
        } else if (!isRunning()) {
            startFromCopy(SYSTEM_DIRECTORY, SHELL);
        }
        lines.accept(
                "this is machine " + machine + ", at " + TunnelFiles.address(machine) + " in the WireGuard tunnel");
    }

    /** Ubuntu's AppArmor profile lets wg-quick read only the system's directory. A sudo rule that allows no copy keeps working. */
    void startFromCopy(Path directory, Shell shell) throws IOException {
        final Path source = files.file(machine);
        final String target = directory.resolve(source.getFileName()).toString();
        final Shell.Result copy = shell.run(asRoot("install", "-D", "-m", "600", source.toString(), target));
        require(shell, List.of("wg-quick", "up", copy.exitCode() == 0 ? target : source.toString()));
    }

    private static List<String> asRoot(String... command) {
        final List<String> words = new ArrayList<>(List.of(command));
        if (!"root".equals(System.getProperty("user.name"))) {
            words.addFirst("sudo");
        }
        return words;
    }

    /** Behind address translation, no address of this machine confirms its number. */
    public boolean isBehindTranslation() throws IOException {
        return !LocalHost.owns(files.endpoint(machine));
    }

    public boolean isRunning() {
        return TunnelFiles.runningMachine().isPresent();
    }

    public void stop(boolean usesSystemd, Consumer<String> lines) {
        try {
            if (usesSystemd) {
                SHELL.require(List.of("systemctl", "disable", "--now", unit(machine)));
            } else if (SHELL.run(List.of("wg-quick", "down", TunnelFiles.interfaceName(machine)))
                            .exitCode()
                    != 0) {
                SHELL.require(List.of("wg-quick", "down", files.file(machine).toString())); // it has no copy
            }
            lines.accept("stopped the tunnel again");
        } catch (IOException e) {
            lines.accept("cannot stop the tunnel: " + e.getMessage());
        }
    }

    /** Makes a tunnel that already runs use corrected addresses. */
    public static void reconnect(TunnelFiles files) throws IOException {
        final OptionalInt running = TunnelFiles.runningMachine();
        if (running.isEmpty()) {
            return;
        }
        final List<String> command = asRoot("wg", "set", TunnelFiles.interfaceName(running.getAsInt()));
        Pattern.compile("PublicKey = (\\S+)[^\\[]*Endpoint = (\\S+)")
                .matcher(Files.readString(files.file(running.getAsInt())))
                .results()
                .forEach(peer -> command.addAll(List.of("peer", peer.group(1), "endpoint", peer.group(2))));
        require(SHELL, command);
    }

    private static int find(TunnelFiles files, int count, @Nullable Integer chosen) throws IOException {
        final List<String> endpoints = new ArrayList<>();
        for (int machine = 1; machine <= count; machine++) {
            endpoints.add(files.endpoint(machine));
        }
        final List<Integer> own = IntStream.rangeClosed(1, count)
                .filter(machine -> LocalHost.owns(endpoints.get(machine - 1)))
                .boxed()
                .toList();
        if (chosen != null && (own.isEmpty() || own.contains(chosen))) {
            return chosen;
        } else if (chosen != null) {
            throw new IllegalArgumentException(
                    "--machine is " + chosen + ", but this machine has the address of machine "
                            + own.getFirst() + ", " + endpoints.get(own.getFirst() - 1)
                            + ". Leave out --machine. Machines count from 1, and members from 0");
        } else if (!own.isEmpty()) {
            return own.getFirst();
        }
        throw new IllegalArgumentException(
                "the tunnel connects " + endpoints + ", and none of these is an address of this machine."
                        + " Behind address translation, pass its place in that list, as in --machine 2. For a new address, use lockstep rejoin --hosts");
    }

    /** The systemd unit that a process needs first, after a space; empty without a tunnel. */
    public static String unitBefore(Deployment deployment, DeployedProcess process) {
        final int index =
                TunnelFiles.addresses(deployment.all(ProcessKind.MEMBER).size()).indexOf(process.host());
        return index < 0 || TunnelFiles.of(deployment).isEmpty() ? "" : " " + unit(index + 1);
    }

    private static String unit(int machine) {
        return "wg-quick@" + TunnelFiles.interfaceName(machine) + ".service";
    }

    /** The services' user can write the source, so root accepts further commands only if its own copy already has them. */
    void install(Path directory, boolean isRunning, Shell shell) throws IOException {
        final Path source = files.file(machine);
        final Path target = directory.resolve(source.getFileName());
        if (!Files.isWritable(directory)) {
            throw new IOException(
                    "cannot write to " + directory + ": install wireguard-tools, and run this command as root");
        }
        final String text = Files.readString(source);
        final List<String> trusted = new ArrayList<>(TunnelFiles.hooks(machine));
        trusted.addAll(Files.exists(target) ? Files.readAllLines(target) : List.of());
        if (!Stream.of(text.split("\n", -1))
                .allMatch(
                        line -> trusted.contains(line)
                                || line.matches(
                                        "\\s*(#.*|\\[\\w+]|(Address|ListenPort|MTU|\\w+Key|AllowedIPs|Endpoint|PersistentKeepalive) *=.*)?"))) {
            throw new IOException(
                    source + " has added lines that could run commands as root. Review it, and copy it to " + target
                            + " yourself");
        }
        DurableFiles.replacePrivate(target, text.getBytes(StandardCharsets.UTF_8));
        require(shell, List.of("systemctl", "enable", unit(machine)));
        if (!isRunning) {
            require(shell, List.of("systemctl", "restart", unit(machine)));
        }
    }

    private static void require(Shell shell, List<String> command) throws IOException {
        try {
            shell.require(command);
        } catch (IOException e) {
            throw new IOException(
                    "cannot start the tunnel, which needs wireguard-tools, iptables and sudo: " + e.getMessage(), e);
        }
    }
}
