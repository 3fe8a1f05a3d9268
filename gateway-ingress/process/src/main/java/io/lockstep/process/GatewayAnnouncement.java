package io.lockstep.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file in a gateway's runtime directory by which {@code lockstep command kill} finds the gateway without the cluster. It has one
 * line for each component, in this order; {@code ops/launcher/kill-switch.sh} reads it too.
 *
 * @param members the cluster members, as the gateway's settings spell them
 * @param killDirectory where the gateway looks for the kill files of commands
 * @param principal the gateway's name in the principals file; empty for a gateway of an earlier release
 * @param cell two lines; unknown for a gateway of an earlier release
 */
public record GatewayAnnouncement(List<String> members, Path killDirectory, String principal, CellOrigin cell) {
    static final String FILE = "kill-switch";
    private static final String STATUS_FILE = "status-address";

    /** Creates the kill directory, and publishes the announcement in a runtime directory. */
    public void write(Path runtimeDirectory) throws IOException {
        Files.createDirectories(killDirectory);
        Files.write(
                runtimeDirectory.resolve(FILE),
                List.of(
                        String.join(",", members),
                        killDirectory.toAbsolutePath().toString(),
                        principal,
                        cell.identity(),
                        cell.file()));
    }

    /** @throws IOException if the announcement is missing, unreadable or incomplete */
    public static GatewayAnnouncement read(Path runtimeDirectory) throws IOException {
        final Path file = runtimeDirectory.resolve(FILE);
        final List<String> lines = Files.readAllLines(file);
        if (lines.size() < 2 || !lines.get(1).startsWith("/") || lines.get(1).indexOf(0) >= 0) {
            throw new IOException(file + " is incomplete");
        }
        return new GatewayAnnouncement(
                List.of(lines.get(0).split(",")),
                Path.of(lines.get(1)),
                lines.size() > 2 ? lines.get(2) : "",
                lines.size() == 5 ? new CellOrigin(lines.get(3), lines.get(4)) : CellOrigin.UNKNOWN);
    }

    /** The status port is known only later than the rest, so it has its own file. */
    public static void writeStatusAddress(Path runtimeDirectory, String host, int port) throws IOException {
        Files.write(
                runtimeDirectory.resolve(STATUS_FILE),
                List.of(List.of("0.0.0.0", "::").contains(host) ? "127.0.0.1" : host, Integer.toString(port)));
    }

    /** Empty for a gateway that is starting, or of an earlier release. */
    public static Optional<HostPort> statusAddress(Path runtimeDirectory) {
        try {
            return Optional.of(HostPort.parse(
                    STATUS_FILE, String.join(":", Files.readAllLines(runtimeDirectory.resolve(STATUS_FILE)))));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The status addresses of this user's running gateways that list exactly these members. */
    public static List<HostPort> statusAddresses(List<String> members) {
        final List<HostPort> addresses = new ArrayList<>();
        for (final Path parent : RuntimeDirectory.parents()) {
            final File[] directories =
                    parent.toFile().listFiles((_, name) -> name.matches("lockstep-[0-9]+-gateway-.*"));
            Stream.ofNullable(directories)
                    .flatMap(Stream::of)
                    .forEach(each -> statusAddressFor(members, each.toPath()).ifPresent(addresses::add));
        }
        return addresses;
    }

    private static Optional<HostPort> statusAddressFor(List<String> members, Path directory) {
        try {
            return RuntimeDirectory.isOfThisUser(directory)
                            && read(directory).members.equals(members)
                            && !RuntimeDirectory.isAbandoned(directory)
                    ? statusAddress(directory)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // it is starting or has just stopped
        }
    }
}
