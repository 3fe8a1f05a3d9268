package io.lockstep.chaostests.chaos.containers;

import io.lockstep.cell.CoreClassPath;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Of which build each process is at its next start. A container keeps its command, so its JVM reads the class path from a file. */
final class Builds {
    private final Path directory;
    private final ReleasedBuild released;
    private final Set<String> ofRelease = new HashSet<>();

    /** @param cell its directory */
    Builds(Path cell, ReleasedBuild released) {
        directory = cell.resolve("builds");
        this.released = released;
    }

    ReleasedBuild released() {
        return released;
    }

    /** What containers must see. */
    List<Path> folders() throws IOException {
        return List.of(Files.createDirectories(directory), released.home());
    }

    /**
     * A process begins as one of the released build.
     *
     * @return the JVM's argument
     */
    String begin(String process) throws IOException {
        change(process);
        return "@" + directory.resolve(process);
    }

    /** To the other one. */
    void change(String process) throws IOException {
        final boolean isOfRelease = !ofRelease.remove(process) && ofRelease.add(process);
        Files.writeString(
                Files.createDirectories(directory).resolve(process),
                "-cp \"" + (isOfRelease ? released.classPath() : ClassPath.text(CoreClassPath.CURRENT.entries()))
                        + "\"\n");
    }
}
