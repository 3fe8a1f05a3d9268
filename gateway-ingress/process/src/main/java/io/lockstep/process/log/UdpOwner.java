package io.lockstep.process.log;

import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.LocalHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the process behind a UDP address, as far as Linux shows it to this user. */
final class UdpOwner {
    private static final int INODE_COLUMN = 9;

    private UdpOwner() {}

    static String describe(HostPort address) {
        final Set<String> sockets = LocalHost.owns(address.host()) ? sockets(address.port()) : Set.of();
        return ProcessHandle.allProcesses()
                .filter(process -> !sockets.isEmpty() && owns(process, sockets))
                .findFirst()
                .map(process -> "process " + process.pid() + " (" + command(process) + ")")
                .orElse("the process on " + address.host() + " that \"sudo ss -uapn sport = :" + address.port()
                        + "\" shows there");
    }

    private static Set<String> sockets(int port) {
        return Stream.of("udp", "udp6")
                .flatMap(table -> read(Path.of("/proc/net", table)).lines())
                .map(line -> line.strip().split(" +", -1))
                .filter(columns -> columns.length > INODE_COLUMN && columns[1].endsWith(":%04X".formatted(port)))
                .map(columns -> "socket:[" + columns[INODE_COLUMN] + "]")
                .collect(Collectors.toSet());
    }

    private static boolean owns(ProcessHandle process, Set<String> sockets) {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            return files.map(UdpOwner::target).anyMatch(sockets::contains);
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /** The main class and its arguments up to the first option, which could have a secret. */
    private static String command(ProcessHandle process) {
        return Stream.of(read(Path.of("/proc/" + process.pid() + "/cmdline")).split("\0", -1))
                .dropWhile(word -> !word.startsWith("io.lockstep."))
                .takeWhile(word -> !word.startsWith("-"))
                .collect(Collectors.joining(" "))
                .replaceFirst("^[a-z.]*", "")
                .strip();
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return "";
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "";
        }
    }
}
