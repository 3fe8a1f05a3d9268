package io.lockstep.process.supervision;

import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.ProcessKind;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * A member's {@code /restarts}: when an operator last restarted each kind of process. The announcement is an empty directory among the
 * member's data, not a request, because the status port has no authentication.
 *
 * @param epochMs by the label of the kind
 */
public record AnnouncedRestarts(Map<String, Long> epochMs) {
    public static final String ROUTE = "/restarts";
    public static final String MARKER_PREFIX = "restarted-";

    public AnnouncedRestarts {
        epochMs = Map.copyOf(epochMs);
    }

    public static Path marker(Path memberDir, ProcessKind kind) {
        return memberDir.resolve(MARKER_PREFIX + kind.label());
    }

    public static AnnouncedRestarts read(Path memberDir) {
        final Map<String, Long> times = new TreeMap<>();
        for (final ProcessKind kind : ProcessKind.values()) {
            final long modifiedMs = marker(memberDir, kind).toFile().lastModified();
            if (modifiedMs != 0) {
                times.put(kind.label(), ProcessClock.epochMs() - (System.currentTimeMillis() - modifiedMs));
            }
        }
        return new AnnouncedRestarts(times);
    }
}
