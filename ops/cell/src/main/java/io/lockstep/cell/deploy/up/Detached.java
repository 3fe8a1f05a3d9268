package io.lockstep.cell.deploy.up;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the terminal's signals from a child process, so that Ctrl-C does not stop it before its turn. */
final class Detached {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private Detached() {}

    static List<String> command(List<String> command) {
        return command(command, Files.isExecutable(SETSID));
    }

    /** macOS has no setsid. A signal that is ignored stays so across exec, and the JVM then installs no handler for it. */
    static List<String> command(List<String> command, boolean hasSetsid) {
        final Stream<String> prefix = hasSetsid
                ? Stream.of(SETSID.toString())
                : Stream.of("/bin/sh", "-c", "trap '' HUP INT TSTP; exec \"$@\"", "sh");
        return Stream.concat(prefix, command.stream()).toList();
    }
}
