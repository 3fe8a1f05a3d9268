package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.GatewayAnnouncement;
import io.lockstep.process.HostPort;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stops the cell's gateways on this machine with kill files, which works without the cluster, and records which gateways it could not
 * stop. The launcher has already stopped those whose {@code members} are spelled as the command's are; this finds the others.
 */
final class LocalGateways {
    private static final Pattern RUNTIME_DIRECTORY = Pattern.compile("lockstep-([0-9]+)-gateway-([0-9]+)(\\.[0-9]+)?");

    private final MemberAddresses cluster;
    private final List<Path> killFiles = new ArrayList<>();
    private final List<String> stopped = new ArrayList<>();
    private final List<String> unreached = new ArrayList<>();
    private final List<HostPort> statusAddresses = new ArrayList<>();
    private final Set<String> foundPrincipals = new HashSet<>();

    private CellOrigin cell = CellOrigin.UNKNOWN;

    LocalGateways(MemberAddresses cluster) {
        this.cluster = cluster;
    }

    /** Spares the gateways that certainly belong to another cell, although they have the same members. */
    void restrictTo(CellOrigin own) {
        cell = own;
    }

    /**
     * Creates a kill file for each gateway of the cluster.
     *
     * @param parents the directories that contain runtime directories
     * @param killFileName what to stop: {@code everything}, {@code account-N} or {@code shard-NAME}
     */
    void stop(List<Path> parents, String killFileName) {
        for (Path parent : parents) {
            try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent, "lockstep-*")) {
                directories.forEach(directory -> stopGatewayOf(directory, killFileName));
            } catch (IOException e) {
                unreached.add("any gateway with files in " + parent + ": cannot list the directory (" + e + ")");
            }
        }
    }

    private void stopGatewayOf(Path directory, String killFileName) {
        final Matcher name = RUNTIME_DIRECTORY.matcher(directory.getFileName().toString());
        if (!name.matches() || !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        final String gateway = "gateway " + name.group(2) + " (pid " + name.group(1) + ")";
        try {
            // Another user could announce any directory, and so choose where this process creates a file.
            if (RuntimeDirectory.isOfThisUser(directory)) {
                stop(gateway, directory, GatewayAnnouncement.read(directory), killFileName);
            } else {
                unreached.add(
                        gateway + ": runs as user " + Files.getOwner(directory).getName()
                                + ". If it belongs to this cell, repeat the command as that user");
            }
        } catch (IOException | IllegalArgumentException e) {
            unreached.add(gateway + ": " + e + ". Create its kill-file by hand");
        }
    }

    private void stop(String gateway, Path directory, GatewayAnnouncement announcement, String killFileName)
            throws IOException {
        final boolean isRunning = !RuntimeDirectory.isAbandoned(directory);
        if (announcement.cell().isForeignTo(cell)) {
            if (isRunning) {
                unreached.add(gateway + ": belongs to " + announcement.cell().describe() + ", and keeps trading");
            }
            return;
        } else if (!cluster.isSameCluster(announcement.members())) {
            if (isRunning) {
                unreached.add(gateway + ": has other members. If this is the cell to stop, repeat the command with"
                        + " --set 'members=[\"" + String.join("\",\"", announcement.members()) + "\"]'");
            }
            return;
        }
        foundPrincipals.add(announcement.principal());
        // A dead gateway gets the file too: a supervisor may restart it at any moment.
        final Path file = announcement.killDirectory().resolve(killFileName);
        Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        killFiles.add(file);
        DurableFiles.forceCreated(file);
        if (isRunning) {
            stopped.add(gateway + ": " + file);
            GatewayAnnouncement.statusAddress(directory).ifPresent(statusAddresses::add);
        } else {
            unreached.add(
                    gateway + ": has died, so it cannot cancel its orders. " + file + " stops it after a restart");
        }
    }

    List<HostPort> statusAddresses() {
        return List.copyOf(statusAddresses);
    }

    /** The gateways that were stopped, each with its kill file. */
    List<String> stopped() {
        return List.copyOf(stopped);
    }

    /**
     * The gateways that were not stopped, each with the reason.
     *
     * @param gatewayPrincipals the names of all gateways that may connect to the cell
     */
    List<String> unreached(List<String> gatewayPrincipals) {
        final List<String> all = new ArrayList<>(unreached);
        gatewayPrincipals.stream()
                .filter(principal -> !foundPrincipals.contains(principal))
                .forEach(principal -> all.add(principal + ": is in the principals file, but was not found on this"
                        + " machine. If it runs on another one, repeat the command there"));
        return all;
    }

    /** Removes the kill files; to be called once the halt is in the log, where the engine enforces it. */
    void release() throws IOException {
        for (Path file : killFiles) {
            Files.deleteIfExists(file);
        }
    }
}
