package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whose log a command reads. */
public final class LogSource {
    @Option(
            names = "--data-dir",
            converter = RemoteLog.Converter.class,
            paramLabel = "DIR",
            description =
                    "A member's directory, the directory that contains node-0, node-1, …, or s3://BUCKET/PREFIX (default: that of lockstep.conf, or data).")
    private @Nullable Path dataDir;

    @Option(
            names = "--member",
            paramLabel = "N",
            description = "Id of the member whose log is read (default: the first that is up to date).")
    private @Nullable Integer member;

    Path dataDir() throws IOException {
        return ProjectData.membersOr(dataDir);
    }

    /** Null is the first that is not behind. */
    @Nullable
    Integer member() {
        return member;
    }

    /** The same for another build's commands. */
    List<String> options() throws IOException {
        final List<String> options =
                new ArrayList<>(List.of("--data-dir", dataDir().toAbsolutePath().toString()));
        if (member != null) {
            options.addAll(List.of("--member", member.toString()));
        }
        return options;
    }

    public History open() throws IOException {
        return Progress.of(History.open(dataDir(), member));
    }

    /**
     * Where a point is in a log: just behind an entry.
     *
     * @param point null is the end
     * @throws IllegalArgumentException where the log does not go so far, or begins later
     */
    static long position(@Nullable LogPoint point, History history) throws IOException {
        if (point == null) {
            return history.end();
        }
        if (point instanceof LogPoint.Position position && position.position() > history.end()) {
            throw new IllegalArgumentException("position " + position.position()
                    + " is not committed: the log can be read up to position " + history.end());
        }
        return LogRange.at(point, history.archive(), history.end());
    }
}
