package io.lockstep.clusternode.aeron;

import io.aeron.cluster.NodeStateFile;
import io.lockstep.codecs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * A member's newest votes, fsynced before they are sent. Aeron's file has them too, so each file repairs the other. The content is three
 * longs: the term of the newest vote for another member, its complement, and the term of the newest own candidacy.
 */
public final class VoteFile {
    /** Of a member that has never voted. */
    static final long NONE = -1;

    /** Each term needs an election, so a vote that is further ahead of the log is a damaged number. */
    private static final long MAX_TERMS_AHEAD = 1_000_000;

    private static final int VOTE = 0;
    private static final int COMPLEMENT = Long.BYTES;
    private static final int CANDIDACY = 2 * Long.BYTES;
    private static final int LENGTH = 3 * Long.BYTES;

    private final Path path;

    /** @param clusterDir where the member keeps what it knows of each term */
    public VoteFile(File clusterDir) {
        path = clusterDir.toPath().resolve("last-vote");
    }

    /** The newest vote in each readable file of a stopped member: this one, and Aeron's. */
    public static Map<Path, Long> readAll(File clusterDir) {
        final Map<Path, Long> votes = new HashMap<>();
        final VoteFile own = new VoteFile(clusterDir);
        try {
            votes.put(own.path, own.newestTerm());
            try (NodeStateFile state = new NodeStateFile(clusterDir, false, 0)) {
                votes.put(
                        clusterDir.toPath().resolve(NodeStateFile.FILENAME),
                        state.candidateTerm().candidateTermId());
            }
        } catch (IOException | RuntimeException _) {
            // a missing or unreadable file has no vote to keep
        }
        return votes;
    }

    public static boolean isPossible(long vote, long knownTerm) {
        return vote <= knownTerm + MAX_TERMS_AHEAD;
    }

    /** The term of the newest vote for another member. */
    public long read() throws IOException {
        return field(VOTE);
    }

    /** Includes the member's votes for itself. */
    long newestTerm() throws IOException {
        return Math.max(read(), field(CANDIDACY));
    }

    public void write(long term) throws IOException {
        store(term, field(CANDIDACY));
    }

    void writeCandidacy(long term) throws IOException {
        store(read(), term);
    }

    /** Rewrites a file that is damaged, missing or of an earlier release. Aeron's newest term is at least that of the lost vote. */
    void repairFrom(long aeronTerm) throws IOException {
        if (field(COMPLEMENT) != ~read() && aeronTerm != NONE) {
            store(aeronTerm, aeronTerm);
        }
    }

    private long field(int offset) throws IOException {
        final ByteBuffer content = ByteBuffer.wrap(Files.exists(path) ? Files.readAllBytes(path) : new byte[0]);
        return content.limit() < offset + Long.BYTES ? NONE : content.getLong(offset);
    }

    /** Overwrites one sector and no directory entry, so that a busy or full disk does not delay an election. */
    private void store(long vote, long candidacy) throws IOException {
        final ByteBuffer content = ByteBuffer.allocate(LENGTH)
                .putLong(VOTE, vote)
                .putLong(COMPLEMENT, ~vote)
                .putLong(CANDIDACY, candidacy);
        Files.write(path, content.array(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        DurableFiles.forceData(path);
    }
}
