package io.lockstep.clusternode.storage;

import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.NodeConfig;
import java.io.File;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The start of each leadership term, served at {@code /log-terms} as lines of term, position and time. Aeron gives a copy only
 * the newest term. A leader with such a copy could not tell a follower from an earlier term what to truncate and fetch, and
 * that follower would never join.
 */
public final class LogTerms {
    public static final String ROUTE = "/log-terms";

    private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (-1|[0-8]?[0-9]{1,18})");

    private LogTerms() {}

    /** @param cluster the directory of a consensus module that runs */
    public static String text(File cluster) {
        try (RecordingLog log = new RecordingLog(cluster, false)) {
            return log.entries().stream()
                    .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM)
                    .map(term -> term.leadershipTermId + " " + term.termBaseLogPosition + " " + term.timestamp + "\n")
                    .collect(Collectors.joining());
        }
    }

    /** Whether a copy lacks any before its last one. */
    public static boolean areMissing(RecordingLog copy) {
        return LongStream.range(0, copy.findLastTerm().leadershipTermId).anyMatch(copy::isUnknown);
    }

    /**
     * Gives a copy those that it lacks before its last one.
     *
     * @throws IOException where the text is no member's answer
     */
    public static void addMissing(RecordingLog copy, String text) throws IOException {
        final RecordingLog.Entry last = copy.findLastTerm();
        for (String line : text.lines().toList()) {
            final Matcher term = LINE.matcher(line);
            if (!term.matches()) {
                throw new IOException("the server at " + ROUTE + " is not a Lockstep member");
            }
            final long id = Long.parseLong(term.group(1));
            if (id < last.leadershipTermId && copy.isUnknown(id)) {
                copy.appendTerm(last.recordingId, id, Long.parseLong(term.group(2)), Long.parseLong(term.group(3)));
            }
        }
        copy.force(NodeConfig.Durability.FORCED.fileSyncLevel());
    }
}
