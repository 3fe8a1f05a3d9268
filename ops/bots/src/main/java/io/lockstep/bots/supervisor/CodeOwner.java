package io.lockstep.bots.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Chooses the user who imports a deployment's bot, so that a command under sudo does not run the bot's code as root. */
final class CodeOwner {
    private static final String UID = "unix:uid";
    private static final int ROOT = 0;

    private CodeOwner() {}

    /**
     * The first user other than root among the owners of the deployment and of the bot, and the caller of sudo. Empty if there is none, or
     * if this process is not root's.
     *
     * @param deploymentFile if it does not exist yet, its directory counts
     */
    static OptionalInt of(Path deploymentFile, Path source) throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return OptionalInt.empty();
        }
        for (final Path path : List.of(deploymentFile, source)) {
            final int uid = ownerOf(path.toAbsolutePath());
            if (uid != ROOT) {
                return OptionalInt.of(uid);
            }
        }
        final String caller = System.getenv().getOrDefault("SUDO_UID", "");
        return caller.matches("[1-9][0-9]{0,8}") ? OptionalInt.of(Integer.parseInt(caller)) : OptionalInt.empty();
    }

    private static int ownerOf(Path path) throws IOException {
        final Path parent = path.getParent();
        return parent != null && Files.notExists(path) ? ownerOf(parent) : (Integer) Files.getAttribute(path, UID);
    }

    /** The directory itself comes last, so that the user cannot change its entries meanwhile. */
    static void handOver(Path directory, int uid) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.toList().reversed()) {
                Files.setAttribute(file, UID, uid, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }
}
