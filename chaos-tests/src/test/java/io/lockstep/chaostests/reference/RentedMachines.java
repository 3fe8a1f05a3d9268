package io.lockstep.chaostests.reference;

import io.lockstep.cell.deploy.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Machines as network namespaces without a route to any other host. Two bridges connect them: the outer link, with documentation addresses
 * that count as public, and a second one to the exchange.
 */
final class RentedMachines implements AutoCloseable {
    static final int EXCHANGE = 4;

    private static final int SWITCH = 0;
    private static final Shell SHELL = Shell.withTimeout(Duration.ofMinutes(6));

    private final Path directory;
    private final Map<Integer, String> namespaces = new TreeMap<>();
    private final Map<Integer, String> addresses = new TreeMap<>();
    private final Map<Integer, List<String>> environments = new TreeMap<>();
    private final List<Path> mounts = new ArrayList<>();
    private int created;

    RentedMachines(Path directory) {
        this.directory = directory;
    }

    static boolean areAvailable() throws IOException {
        return SHELL.run(
                                List.of(
                                        "sh",
                                        "-ec",
                                        "unshare -n true; for t in wg-quick wireguard-go iptables tcpdump curl; do command -v $t; done"))
                        .exitCode()
                == 0;
    }

    /** Also starts the capture of the outer link. */
    void createNetwork() throws IOException {
        createNamespace(SWITCH);
        sh(SWITCH, "ip link add outer up type bridge; ip link add exchange up type bridge");
        spawn("tcpdump", in(SWITCH, "tcpdump -Z root -U -n -s 96 -i outer -w outer.pcap"));
    }

    /** With an empty disk, and an address that no machine has had. */
    void rent(int machine) throws IOException {
        createNamespace(machine);
        connect(machine, "exchange", "10.0.0." + (machine == EXCHANGE ? EXCHANGE : 10 + created));
        if (machine != EXCHANGE) {
            addresses.put(machine, "198.51.100." + created);
            connect(machine, "outer", address(machine));
        }
    }

    private void createNamespace(int machine) throws IOException {
        final String name = "lockstep-" + ProcessHandle.current().pid() + "-" + created++;
        SHELL.require(List.of("ip", "netns", "add", name));
        namespaces.put(machine, name);
        Files.createDirectories(folder(machine));
        Files.createDirectories(disk(machine).resolve("wireguard"));
        sh(machine, "ip link set lo up");
    }

    private void connect(int machine, String bridge, String address) throws IOException {
        sh(
                SWITCH,
                "ip link add %1$s%2$s up master %1$s type veth peer name %1$s netns %3$s"
                        .formatted(bridge, created, namespace(machine)));
        sh(machine, "ip address add %1$s/24 dev %2$s; ip link set %2$s up".formatted(address, bridge));
    }

    /** Gives the machine's directory {@code data} a file system of its own, which a test can fill. */
    void limitDisk(int machine) throws IOException {
        final Path data = Files.createDirectories(disk(machine).resolve("data"));
        SHELL.require(List.of("mount", "-t", "tmpfs", "-o", "size=1g", "disk", data.toString()));
        mounts.add(data);
    }

    /** @param variables NAME=VALUE, for the commands of Lockstep that start from now on */
    void setEnvironment(int machine, List<String> variables) {
        environments.put(machine, variables);
    }

    void setLinks(int machine, boolean areUp) throws IOException {
        sh(machine, "ip link set outer %1$s; ip link set exchange %1$s".formatted(areUp ? "up" : "down"));
    }

    void destroy(int machine) throws IOException {
        setLinks(machine, false);
        powerOff(machine);
        SHELL.require(List.of("rm", "-rf", disk(machine).toString()));
    }

    void killProcesses(int machine) throws IOException {
        SHELL.require(List.of(
                "sh",
                "-c",
                "while p=$(ip netns pids $0) && [ -n \"$p\" ]; do kill -KILL $p || true; done",
                namespace(machine)));
    }

    private void powerOff(int machine) throws IOException {
        killProcesses(machine);
        SHELL.require(List.of("ip", "netns", "delete", namespace(machine)));
        namespaces.remove(machine);
    }

    String address(int machine) {
        return Objects.requireNonNull(addresses.get(machine));
    }

    String hosts() {
        return String.join(",", addresses.values());
    }

    Path disk(int machine) {
        return directory.resolve("machine-" + machine);
    }

    Path folder(int machine) {
        return disk(machine).resolve("deployment");
    }

    Installation installation(int machine) {
        final List<String> words = new ArrayList<>(prefix(machine));
        words.add("env");
        words.addAll(environments.getOrDefault(machine, List.of()));
        return new Installation(Installation.current().home(), words);
    }

    /** Each command has its own mounts, so the host's /etc/wireguard is unchanged. */
    private List<String> prefix(int machine) {
        return List.of(
                "ip",
                "netns",
                "exec",
                namespace(machine),
                "sh",
                "-c",
                "mount --bind \"$0\" /etc/wireguard && exec \"$@\"",
                disk(machine).resolve("wireguard").toString());
    }

    String lockstep(int machine, String words) throws IOException {
        return installation(machine).run(folder(machine), words.split(" "));
    }

    Shell.Result attempt(int machine, String words) throws IOException {
        return SHELL.run(installation(machine).command(folder(machine), List.of(words.split(" "))));
    }

    Process start(int machine, String words) throws IOException {
        return spawn("machine-" + machine, installation(machine).command(folder(machine), List.of(words.split(" "))));
    }

    /** Of all that was started on a machine and its predecessors. */
    String output(int machine) throws IOException {
        return new String(Files.readAllBytes(directory.resolve("machine-" + machine + ".log")), StandardCharsets.UTF_8);
    }

    String sh(int machine, String script) throws IOException {
        return SHELL.require(in(machine, script));
    }

    /** The first packets on the outer link that match a pcap filter. */
    List<String> captured(String filter) throws IOException {
        return sh(
                        SWITCH,
                        "tcpdump -d '%1$s' >/dev/null; tcpdump -n -c 1000 -r - '%1$s' <outer.pcap | cat"
                                .formatted(filter))
                .lines()
                .toList();
    }

    List<String> in(int machine, String script) {
        return Stream.concat(
                        prefix(machine).stream(),
                        Stream.of("env", "-C", folder(machine).toString(), "sh", "-ec", script))
                .toList();
    }

    Process spawn(String log, List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(log + ".log").toFile()))
                .start();
    }

    private String namespace(int machine) {
        return Objects.requireNonNull(namespaces.get(machine));
    }

    @Override
    public void close() throws IOException {
        for (final int machine : List.copyOf(namespaces.keySet())) {
            powerOff(machine);
        }
        for (final Path mount : mounts) {
            SHELL.require(List.of("umount", "--lazy", mount.toString()));
        }
    }
}
