package io.lockstep.process.deployment;

import com.typesafe.config.ConfigException;
import io.lockstep.codecs.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The deployment files that a user has created or started, so that a new cell also avoids the ports of stopped ones.
 *
 * @param directory has a symbolic link to each file
 */
public record KnownProjects(Path directory) {
    private static final int BLOCK = 200;

    /** Client sockets take their ports from here on. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    public static KnownProjects ofUser() {
        final String state = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        final String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return new KnownProjects(
                (state.isEmpty() ? Path.of(home, ".local", "state") : Path.of(state)).resolve("lockstep/projects"));
    }

    /** Only under the launcher, and not under sudo, which may keep the caller's home directory. */
    public static void remember(Deployment cell) {
        if (System.getProperty("lockstep.home") != null && System.getenv("SUDO_USER") == null) {
            ofUser().add(FirmFile.withoutCell(cell.file()));
        }
    }

    /** Also forgets the files that no longer exist. */
    public void add(Path file) {
        try {
            for (final Path link : links().filter(Files::notExists).toList()) {
                Files.deleteIfExists(link);
            }
            final UUID name = UUID.nameUUIDFromBytes(file.toString().getBytes(StandardCharsets.UTF_8));
            Files.createSymbolicLink(Files.createDirectories(directory).resolve(name.toString()), file);
        } catch (IOException _) {
            // It is known already, or the home directory is read-only. A running cell is still found by its open ports.
        }
    }

    /** The lowest multiple of 200 that moves all these ports to ones that are free, and that no known cell has. */
    public OptionalInt freeShift(List<Integer> ports) {
        final Set<Integer> taken = links().flatMap(KnownProjects::portsOf).collect(Collectors.toSet());
        final int highest = Collections.max(ports);
        return IntStream.iterate(0, shift -> highest + shift < FIRST_EPHEMERAL_PORT, shift -> shift + BLOCK)
                .filter(shift -> ports.stream().noneMatch(port -> taken.contains(port + shift)))
                .filter(shift -> ports.reversed().stream().allMatch(port -> FreePorts.isFree(port + shift)))
                .findFirst();
    }

    private Stream<Path> links() {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).map(directory::resolve);
    }

    private static Stream<Integer> portsOf(Path link) {
        try {
            return Firm.load(Files.readSymbolicLink(link)).cells().stream()
                    .flatMap(cell -> cell.processes().stream())
                    .flatMap(process -> process.ports().stream());
        } catch (IOException | ConfigException | IllegalArgumentException _) {
            return Stream.empty();
        }
    }
}
