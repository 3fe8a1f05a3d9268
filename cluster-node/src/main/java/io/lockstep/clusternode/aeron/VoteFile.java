package io.lockstep.clusternode.aeron;

import io.aeron.cluster.NodeStateFile;
import io.lockstep.codecs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/** The newest term for which a member has voted for another one, on its disk before anybody hears of the vote. */
public final class VoteFile {
    /** Of a member that has never voted. */
    static final long NONE = -1;

    /** Each term needs an election, so a vote that is further ahead of the log is a damaged number. */
    private static final long MAX_TERMS_AHEAD = 1_000_000;

    private final Path path;

    /** @param clusterDir where the member keeps what it knows of each term */
    public VoteFile(File clusterDir) {
        path = clusterDir.toPath().resolve("last-vote");
    }

    /** The newest vote in each readable file of a stopped member: this one, and Aeron's, which also has the votes for itself. */
    public static Map<Path, Long> readAll(File clusterDir) {
        final Map<Path, Long> votes = new HashMap<>();
        final VoteFile own = new VoteFile(clusterDir);
        try {
            votes.put(own.path, own.read());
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

    /** A file that is not whole is of a vote that nobody has heard of. */
    public long read() throws IOException {
        if (!path.toFile().exists()) {
            return NONE;
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            final ByteBuffer term = ByteBuffer.allocate(Long.BYTES);
            while (term.hasRemaining()) {
                if (channel.read(term) < 0) {
                    return NONE;
                }
            }
            return term.getLong(0);
        }
    }

    /** Where the file is there already, nothing but these bytes has to reach the disk: a busy one must not hold up an election. */
    public void write(long term) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(Long.BYTES).putLong(0, term), 0);
        }
        DurableFiles.forceData(path);
    }
}
