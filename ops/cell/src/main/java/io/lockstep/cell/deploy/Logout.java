package io.lockstep.cell.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** At an ordinary user's last logout, systemd deletes their shared memory ({@code RemoveIPC}), unless the user lingers. */
public record Logout(Path root) {
    public static final Logout HERE = new Logout(Path.of("/"));

    private static final int FIRST_ORDINARY_UID = 1_000;

    /** @param owned a file of the services' user */
    public boolean deletesSharedMemory(Path owned) throws IOException {
        final Path settings = root.resolve("etc/systemd/logind.conf");
        return Files.isDirectory(root.resolve("run/systemd/system"))
                && (int) Files.getAttribute(owned, "unix:uid") >= FIRST_ORDINARY_UID
                && !Files.exists(root.resolve("var/lib/systemd/linger")
                        .resolve(Files.getOwner(owned).getName()))
                && !(Files.isReadable(settings)
                        && Files.readAllLines(settings).stream()
                                .anyMatch(line -> line.matches("RemoveIPC *= *(no|false)")));
    }

    /** Lets the owner of a file linger, if necessary. A failure is only a warning: a machine without logind has no logouts. */
    public void protect(Path owned, Shell shell, Consumer<String> lines) throws IOException {
        if (deletesSharedMemory(owned)) {
            final String user = Files.getOwner(owned).getName();
            try {
                shell.require(List.of("loginctl", "enable-linger", user));
                lines.accept("enabled lingering for " + user
                        + ", so that a logout does not delete the cell's shared memory");
            } catch (IOException e) {
                lines.accept("warning: a logout of " + user + " may restart the services: " + e.getMessage());
            }
        }
    }
}
