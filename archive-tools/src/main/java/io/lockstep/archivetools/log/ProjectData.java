package io.lockstep.archivetools.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The defaults of {@code --data-dir}. The module that reads deployment files implements this. */
public interface ProjectData {
    /** The directory with the members' directories; empty without a deployment file. */
    Optional<Path> members();

    /** The directories of this machine's gateways. */
    List<Path> gateways();

    /** Outside a project's folder, a log in ./data has precedence over the machine's deployment. */
    static Path membersOr(@Nullable Path given) throws IOException {
        final Path usual = Path.of("data");
        if (given != null) {
            return given;
        } else if (Files.notExists(Path.of("lockstep.conf")) && MemberDirectories.isAny(usual)) {
            return usual;
        }
        try {
            return ServiceLoader.load(ProjectData.class)
                    .findFirst()
                    .flatMap(ProjectData::members)
                    .orElse(usual);
        } catch (RuntimeException e) {
            throw new IOException(e.getMessage() + ". Name the log with --data-dir", e);
        }
    }

    static Path gatewayOr(@Nullable Path given) throws IOException {
        final List<Path> found = given != null
                ? List.of(given)
                : ServiceLoader.load(ProjectData.class)
                        .findFirst()
                        .map(ProjectData::gateways)
                        .orElse(List.of());
        if (found.size() != 1) {
            throw new IOException("name a gateway's directory with --data-dir"
                    + (found.isEmpty() ? ", such as data/gateway-1" : ": one of " + found));
        }
        return found.getFirst();
    }
}
