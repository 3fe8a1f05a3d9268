package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.Logout;
import io.lockstep.process.deployment.DeployedProcess;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks of this machine's ports, disk and shared memory. */
final class MachineChecks {
    private static final String PORTS = "ports";
    private static final String DISK = "disk";
    private static final String SHARED_MEMORY = "shared memory";
    private static final long MB = 1 << 20;

    /** The default thresholds of node.conf, and their caps as fractions of a small disk. */
    private static final long WARN_BELOW = 4_096 * MB;

    private static final long REDUCE_BELOW = 1_024 * MB;
    private static final int WARN_FRACTION = 5;
    private static final int REDUCE_FRACTION = 10;

    /** With less, a process puts its buffers into the temporary directory, which is slower. */
    private static final long MIN_SHARED_MEMORY = 256 * MB;

    private final Findings findings;

    MachineChecks(Findings findings) {
        this.findings = findings;
    }

    /** @param stopped this machine's processes that do not run */
    void ports(List<DeployedProcess> stopped) {
        for (final DeployedProcess process : stopped) {
            process.ports().stream()
                    .filter(port -> !isFree(process.host(), port))
                    .findFirst()
                    .ifPresent(
                            port -> findings.fail(
                                    PORTS,
                                    process.name() + " needs port " + port + " at " + process.host()
                                            + ", which is in use",
                                    "stop the program that `ss -tulpn` shows there, or change the address in the deployment file"));
        }
        findings.otherwiseOk(PORTS, "no conflicts");
    }

    private static boolean isFree(String host, int port) {
        final InetSocketAddress address = new InetSocketAddress(host, port);
        try (ServerSocket tcp = new ServerSocket();
                DatagramSocket udp = new DatagramSocket(address)) {
            tcp.setReuseAddress(true);
            tcp.bind(address);
            return udp.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    void disk(Path dataDir) throws IOException {
        Path existing = dataDir;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            findings.fail(
                    DISK,
                    "cannot write to " + existing,
                    "create " + dataDir + " for this user, or change deployment.data-dir");
            return;
        }
        final FileStore store = Files.getFileStore(existing);
        disk(dataDir, store.type(), store.getUsableSpace(), store.getTotalSpace());
    }

    void disk(Path dataDir, String type, long free, long total) {
        final String space = dataDir + " has " + free / MB + " MB free";
        if (type.equals("tmpfs") || type.equals("ramfs")) {
            findings.warn(
                    DISK,
                    dataDir + " is in memory, and is lost at a reboot",
                    "set deployment.data-dir to a persistent disk");
        }
        if (free < Math.min(WARN_BELOW, total / WARN_FRACTION)) {
            final boolean isReducing = free < Math.min(REDUCE_BELOW, total / REDUCE_FRACTION);
            findings.warn(
                    DISK,
                    space
                            + (isReducing
                                    ? ", which allows only orders that reduce a position. Soon after disk.stop-below the cell drops all market data, and stops cannot trigger"
                                    : ""),
                    "enlarge the disk, or set node.retain.cold-dir to move old log segments away");
        }
        findings.otherwiseOk(DISK, space);
    }

    void sharedMemory(Path directory) throws IOException {
        final long free =
                Files.isDirectory(directory) ? Files.getFileStore(directory).getUsableSpace() : 0;
        if (free < MIN_SHARED_MEMORY) {
            findings.warn(
                    SHARED_MEMORY,
                    directory + " has " + free / MB + " MB free, but processes need " + MIN_SHARED_MEMORY / MB
                            + " MB to use it",
                    "mount -o remount,size=1G " + directory + "; for a container, --shm-size=1g");
        }

        findings.otherwiseOk(SHARED_MEMORY, directory + " has " + free / MB + " MB free");
    }

    /** The services run as the owner of the data, who need not be the user of this command. */
    void logout(Path dataDir) throws IOException {
        if (Files.exists(dataDir) && Logout.HERE.deletesSharedMemory(dataDir)) {
            final String user = Files.getOwner(dataDir).getName();
            findings.warn(
                    SHARED_MEMORY,
                    "systemd deletes the shared memory of " + user
                            + " at their last logout, which restarts the cell's services",
                    "sudo loginctl enable-linger " + user + "; lockstep up --systemd does that too");
        }
    }
}
